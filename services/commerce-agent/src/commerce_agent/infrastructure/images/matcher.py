"""The `ImageMatcher`, on the stored features of the photos of active products."""

import asyncio
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta
from importlib import import_module
from typing import Any, Final

from sqlalchemy import Subquery, delete, func, select
from sqlalchemy.dialects.postgresql import insert

from commerce_agent.application.queries.product_queries import for_sale
from commerce_agent.domain.value_objects.catalogue.shown import ShownProduct
from commerce_agent.infrastructure.persistence.base.queries import SqlQueries
from commerce_agent.infrastructure.persistence.catalogue.queries import SqlProductQueries
from commerce_agent.infrastructure.persistence.tables import image_features as stored
from commerce_agent.infrastructure.persistence.tables import products
from shared.kernel.ids import TenantId
from shared.kernel.tasks import Claim
from shared.media.folder import MediaStore
from shared.media.shop import ShopMedia
from shared.messaging.port import Postpone
from shared.persistence.database import Database
from shared.persistence.unit_of_work import Transaction

_PHOTOS_PER_UPDATE = 20
_PHOTOS_PER_READ = 200
_MAX_PRODUCTS = 9
_FEATURES: Final = "commerce_agent.infrastructure.images.features"  # loads OpenCV, so on first use
_THREAD: Final = ThreadPoolExecutor(1, "images")  # bounds the memory and leaves replies a core


class OrbImageMatcher(SqlQueries):
    def __init__(self, database: Database, store: MediaStore) -> None:
        super().__init__(database)
        self._store = store

    async def match(self, tenant_id: TenantId, image: bytes) -> Sequence[ShownProduct]:
        await self.update(tenant_id)
        photos = (await self._execute(tenant_id, select(_photos(tenant_id)))).all()
        if not (paths := sorted({photo.path for photo in photos})):
            return []
        search = await _compute((await _compute(import_module, _FEATURES)).PhotoSearch, image)
        for start in range(0, len(paths), _PHOTOS_PER_READ):
            batch = stored.c.path.in_(paths[start : start + _PHOTOS_PER_READ])
            query = select(stored).where(stored.c.tenant_id == tenant_id, batch)
            rows = await self._execute(tenant_id, query)
            await _compute(search.add, {row.path: (row.keypoints, row.thumbnail) for row in rows})
        found = await _compute(search.paths)
        ids = dict.fromkeys(photo.id for path in found for photo in photos if photo.path == path)
        shown = for_sale(await SqlProductQueries(self._database).get_many(tenant_id, list(ids)))
        return [product.shown_in(*found) for product in shown[:_MAX_PRODUCTS]]

    async def handle(self, claim: Claim) -> None:
        """Add missing features, then delete those that are unused or due for another try."""
        if await self.update(tenant_id := claim.tenant_id):
            raise Postpone(timedelta(0))
        unused = stored.c.path.not_in(select(_photos(tenant_id).c.path))
        stale = unused | (stored.c.retry_at < func.platform_now())
        async with Transaction(self._database, tenant_id) as tx:
            await tx.connection.execute(
                delete(stored).where(stored.c.tenant_id == tenant_id, stale)
            )
            tx.finish_with_commit(claim)
            await tx.commit()

    async def update(self, tenant_id: TenantId) -> bool:
        """Store the features of the newest photos without any. Return whether more may remain."""
        photos = _photos(tenant_id).c
        done = select(stored.c.path).where(stored.c.tenant_id == tenant_id)
        query = select(photos.path).where(photos.path.not_in(done)).limit(_PHOTOS_PER_UPDATE)
        missing = (await self._execute(tenant_id, query.order_by(photos.updated_at.desc()))).all()
        for (path,) in missing:
            data = await ShopMedia(self._store, tenant_id).find(path) or b""
            features = await _compute((await _compute(import_module, _FEATURES)).extract, data)
            # a file that cannot be read now may be restored later
            retry_at = None if any(features) else func.platform_now() + timedelta(hours=1)
            row = insert(stored).values((tenant_id, path, *features, retry_at))
            async with Transaction(self._database, tenant_id) as tx:
                await tx.connection.execute(row.on_conflict_do_nothing())
                await tx.commit()
        return len(missing) == _PHOTOS_PER_UPDATE


def _photos(tenant_id: TenantId) -> Subquery:
    path = func.jsonb_array_elements_text(products.c.images).label("path")
    query = select(products.c.id, products.c.updated_at, path)
    return query.where(products.c.tenant_id == tenant_id, products.c.active).subquery()


async def _compute(function: Callable[..., Any], *arguments: object) -> Any:
    return await asyncio.get_running_loop().run_in_executor(_THREAD, function, *arguments)
