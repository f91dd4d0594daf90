"""Port for finding a shop's products in a customer's image."""

from collections.abc import Sequence
from typing import Protocol

from commerce_agent.domain.value_objects.catalogue.shown import ShownProduct
from shared.kernel.ids import TenantId


class ImageMatcher(Protocol):
    """Compares an image with the photos of one shop's catalogue."""

    async def match(self, tenant_id: TenantId, image: bytes) -> Sequence[ShownProduct]:
        """Return the products whose photo the image contains, best first; none if it is damaged.

        Raises `Unavailable` if the media store is.
        """
        ...
