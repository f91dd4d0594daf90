"""The one-time link with which an owner creates her shop."""

import hashlib
import secrets
import string
from dataclasses import dataclass
from datetime import timedelta
from typing import Final

from gateway.application.ports.setup import SetupStore

SETUP_PATH: Final = "/console/setup"
LINK_LIFETIME: Final = timedelta(days=7)
_TOKEN_LENGTH: Final = 32
"""Letters only, which chat apps and the log's redaction leave whole. 182 bits."""


@dataclass(frozen=True, slots=True)
class SetupLinks:
    """Issues set-up links. Only the newest one is valid."""

    store: SetupStore
    base_url: str

    async def issue(self) -> str:
        """Return the URL of a new link."""
        token = "".join(secrets.choice(string.ascii_letters) for _ in range(_TOKEN_LENGTH))
        await self.store.replace_link(digest_of(token), LINK_LIFETIME)
        return f"{self.base_url.rstrip('/')}{SETUP_PATH}?token={token}"

    async def issue_first(self, *, demo_slug: str | None = None) -> str | None:
        """Return a new link if the installation has no shop other than the demo."""
        return None if await self.store.has_shop(besides=demo_slug) else await self.issue()


def digest_of(token: str) -> bytes:
    return hashlib.sha256(token.encode(errors="replace")).digest()
