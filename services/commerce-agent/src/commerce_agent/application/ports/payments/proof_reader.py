"""Port for reading an image that may be a payment proof."""

from typing import Protocol

from commerce_agent.domain.entities.payments.proof import ProofReading
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.value_objects.ids import CustomerId


class ProofReader(Protocol):
    async def read(self, tenant: Tenant, sender: CustomerId, image: bytes) -> ProofReading | None:
        """Ask the shop's model. ``None`` if it cannot look now, or gives no usable result."""
        ...
