"""The contact that VAPID gives a push service (the ``sub`` claim, RFC 8292).

Apple refuses a push whose contact names a host that cannot exist on the internet.
"""

import re
from typing import Final
from urllib.parse import urlsplit

from sqlalchemy import text

from shared.persistence.unit_of_work import Transaction

NO_CONTACT: Final = "mailto:postmaster@localhost"
"""The last resort, which other push services accept."""
NO_CONTACT_ADVICE: Final = (
    "The push service may need a real contact: set PUBLIC_BASE_URL to a public https address,"
    " or give the shop an owner with a real e-mail address."
)

_DOMAIN: Final = re.compile(r"(?:[a-z0-9-]+\.)+(?P<ending>[a-z][a-z0-9-]+)")
_PRIVATE_ENDINGS: Final = frozenset(
    {"localhost", "local", "localdomain", "internal", "lan", "home", "arpa"}
    | {"test", "example", "invalid"}
)
_OWNERS: Final = text(
    "SELECT email FROM memberships WHERE tenant_id = :tenant AND role = 'owner' AND active"
    " ORDER BY id"
)


async def find_contact(tx: Transaction, base_url: str) -> str:
    """Return the installation's public address, else an owner's e-mail, else `NO_CONTACT`."""
    if _is_public(host := urlsplit(base_url).hostname or ""):
        return f"https://{host}"
    emails = await tx.connection.scalars(_OWNERS, {"tenant": tx.tenant_id})
    real = (f"mailto:{each}" for each in emails if _is_public(each.rpartition("@")[2]))
    return next(real, NO_CONTACT)


def _is_public(host: str) -> bool:
    match = _DOMAIN.fullmatch(host.lower())
    return match is not None and match["ending"] not in _PRIVATE_ENDINGS
