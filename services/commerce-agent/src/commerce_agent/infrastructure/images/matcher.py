"""The `ImageMatcher` on OpenCV, and the task that keeps its features current."""

import asyncio
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta
from importlib import import_module
from types import ModuleType
from typing import TYPE_CHECKING, Final, TypeVar

from commerce_agent.application.queries.product_queries import for_sale
from commerce_agent.domain.value_objects.catalogue.shown import ShownProduct
from commerce_agent.infrastructure.persistence.catalogue.image_features import SqlImageFeatures
from commerce_agent.infrastructure.persistence.catalogue.queries import SqlProductQueries
from shared.kernel.ids import TenantId
from shared.media.folder import MediaStore
from shared.media.shop import ShopMedia
from shared.messaging.port import Claim, Postpone
from shared.persistence.database import Database

if TYPE_CHECKING:
    from commerce_agent.infrastructure.images.features import PhotoSearch

_T = TypeVar("_T")
_PHOTOS_PER_UPDATE: Final = 20
_MAX_PRODUCTS: Final = 9
_THREAD: Final = ThreadPoolExecutor(1, "images")
"""One computation at a time in a process, which bounds its memory and leaves replies a core."""


class OrbImageMatcher:
    """Finds a shop's photos in an image. OpenCV is loaded on first use."""

    def __init__(self, database: Database, store: MediaStore) -> None:
        self._features = SqlImageFeatures(database)
        self._products = SqlProductQueries(database)
        self._store = store

    async def match(self, tenant_id: TenantId, image: bytes) -> Sequence[ShownProduct]:
        await self.update(tenant_id)
        search: PhotoSearch | None = None
        async for batch in self._features.batches(tenant_id):
            if search is None:
                search = await _compute((await _opencv()).PhotoSearch, image)
            await _compute(search.add, batch)
        if search is None:
            return []
        paths = await _compute(search.paths)
        ids = await self._features.products_with(tenant_id, paths)
        products = for_sale(await self._products.get_many(tenant_id, ids))
        return [product.shown_in(*paths) for product in products[:_MAX_PRODUCTS]]

    async def handle(self, claim: Claim) -> None:
        """Handle ``catalogue.index_images``. Raises `Postpone` while photos remain."""
        if await self.update(claim.tenant_id):
            raise Postpone(timedelta(0))
        await self._features.remove_unused(claim)

    async def update(self, tenant_id: TenantId) -> bool:
        """Store the features of some photos that have none. Return whether more may remain."""
        paths = await self._features.missing(tenant_id, limit=_PHOTOS_PER_UPDATE)
        for path in paths:
            data = await ShopMedia(self._store, tenant_id).find(path)
            features = await _compute((await _opencv()).extract, data) if data else (b"", b"")
            await self._features.put(tenant_id, path, *features)
        return len(paths) == _PHOTOS_PER_UPDATE


async def _opencv() -> ModuleType:
    return await _compute(import_module, "commerce_agent.infrastructure.images.features")


async def _compute(function: Callable[..., _T], *arguments: object) -> _T:
    return await asyncio.get_running_loop().run_in_executor(_THREAD, function, *arguments)
