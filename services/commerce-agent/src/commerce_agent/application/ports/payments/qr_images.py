"""Port for the images of QRIS codes that are sent in the chat."""

from typing import Protocol
from uuid import uuid5

from commerce_agent.domain.value_objects.payment_code import PaymentCode
from shared.kernel.ids import TenantId
from shared.media.kinds import private_path


def qr_image_path(tenant_id: TenantId, code: PaymentCode) -> str:
    """Return the media store path of a code's image."""
    return private_path(tenant_id, uuid5(tenant_id, code.value), "image/png")


class QrImages(Protocol):
    async def save(self, tenant_id: TenantId, code: PaymentCode) -> None:
        """Draw the code and store it at `qr_image_path`. Raises `Unavailable`."""
        ...
