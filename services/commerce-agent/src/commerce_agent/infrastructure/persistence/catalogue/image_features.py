"""The stored features of the photos of active products."""

from collections.abc import AsyncIterator, Sequence
from datetime import timedelta
from typing import Final

from sqlalchemy import Subquery, delete, exists, func, select
from sqlalchemy.dialects.postgresql import insert

from commerce_agent.domain.value_objects.ids import ProductId
from commerce_agent.infrastructure.persistence.base.queries import SqlQueries
from commerce_agent.infrastructure.persistence.tables import image_features, products
from shared.kernel.ids import TenantId
from shared.messaging.port import Claim
from shared.persistence.unit_of_work import Transaction

_BATCH_SIZE: Final = 200
_RETRY_AT: Final = func.platform_now() + timedelta(hours=1)
"""A photo that could not be read is tried again, because its file may have been restored."""
_stored: Final = image_features.c


class SqlImageFeatures(SqlQueries):
    """Keypoints and thumbnails by path. Each call is its own transaction."""

    async def missing(self, tenant_id: TenantId, *, limit: int) -> Sequence[str]:
        """Return the photos without features, those of the last changed products first."""
        photos = _photos(tenant_id).c
        is_stored = exists().where(_stored.tenant_id == tenant_id, _stored.path == photos.path)
        query = select(photos.path).where(~is_stored).order_by(photos.updated_at.desc())
        return (await self._execute(tenant_id, query.limit(limit))).scalars().all()

    async def put(self, tenant_id: TenantId, path: str, keypoints: bytes, thumbnail: bytes) -> None:
        row = (tenant_id, path, keypoints, thumbnail, None if thumbnail else _RETRY_AT)
        async with Transaction(self._database, tenant_id) as tx:
            await tx.connection.execute(insert(image_features).values(row).on_conflict_do_nothing())
            await tx.commit()

    async def remove_unused(self, claim: Claim) -> None:
        """Delete the features that no product needs or that are due again, and finish the task."""
        unused = _stored.path.not_in(select(_photos(claim.tenant_id).c.path))
        query = delete(image_features).where(
            _stored.tenant_id == claim.tenant_id, unused | (_stored.retry_at < func.platform_now())
        )
        async with Transaction(self._database, claim.tenant_id) as tx:
            await tx.connection.execute(query)
            tx.finish_with_commit(claim)
            await tx.commit()

    async def batches(self, tenant_id: TenantId) -> AsyncIterator[dict[str, tuple[bytes, bytes]]]:
        """Yield the keypoints and thumbnail of every photo in use, by path."""
        in_use = select(_photos(tenant_id).c.path).distinct()
        paths = (await self._execute(tenant_id, in_use)).scalars().all()
        for start in range(0, len(paths), _BATCH_SIZE):
            query = select(image_features).where(
                _stored.tenant_id == tenant_id, _stored.path.in_(paths[start : start + _BATCH_SIZE])
            )
            rows = await self._execute(tenant_id, query)
            yield {row.path: (row.keypoints, row.thumbnail) for row in rows}

    async def products_with(self, tenant_id: TenantId, paths: Sequence[str]) -> list[ProductId]:
        """Return the products that have these photos, in the order of ``paths``."""
        photos = _photos(tenant_id)
        query = select(photos).where(photos.c.path.in_(paths)).order_by(photos.c.id)
        rows = sorted(await self._execute(tenant_id, query), key=lambda row: paths.index(row.path))
        return list(dict.fromkeys(row.id for row in rows))


def _photos(tenant_id: TenantId) -> Subquery:
    path = func.jsonb_array_elements_text(products.c.images).label("path")
    query = select(products.c.id, products.c.updated_at, path)
    return query.where(products.c.tenant_id == tenant_id, products.c.active).subquery()
