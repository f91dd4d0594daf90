"""Port for a tenant's webhook signing secret."""

from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Final, Protocol

from shared.kernel.ids import TenantId

ROTATION_OVERLAP: Final = timedelta(days=1)
"""The time for which the previous secret also signs after a rotation."""


@dataclass(frozen=True, slots=True, kw_only=True)
class WebhookSecretStatus:
    """The non-secret metadata of a signing secret."""

    created_at: datetime | None
    """``None`` if there is no secret yet."""
    previous_valid_until: datetime | None
    """The previous secret also signs until this time."""


class WebhookSecrets(Protocol):
    async def status(self, tenant_id: TenantId) -> WebhookSecretStatus:
        """Return the secret's metadata, never the secret itself."""
        ...

    async def rotate(self, tenant_id: TenantId) -> tuple[str, WebhookSecretStatus]:
        """Create a new secret, returned only once. The old one signs for `ROTATION_OVERLAP`."""
        ...
