"""Records a bucket's failures for the shop whose file was asked for."""

from contextlib import AbstractAsyncContextManager, nullcontext
from dataclasses import dataclass

from shared.health.service_calls import OutsideService, ServiceCall, ServiceWatch
from shared.kernel.ids import TenantId
from shared.media.folder import ListedMediaStore
from shared.media.shop import owner_of


@dataclass(frozen=True, slots=True)
class WatchedBucket:
    """Implements `ListedMediaStore`."""

    bucket: ListedMediaStore
    watch: ServiceWatch

    async def put(self, path: str, data: bytes) -> None:
        async with self._calling(path, is_minor=False):
            await self.bucket.put(path, data)

    async def find(self, path: str) -> bytes | None:
        async with self._calling(path, is_minor=True):
            return await self.bucket.find(path)

    async def remove(self, path: str) -> None:
        async with self._calling(path, is_minor=True):
            await self.bucket.remove(path)

    async def list_sizes(self, under: str = "") -> dict[str, int]:
        return await self.bucket.list_sizes(under)

    def _calling(self, path: str, *, is_minor: bool) -> AbstractAsyncContextManager[None]:
        owner = owner_of(path)
        if owner is None:
            return nullcontext()
        call = ServiceCall(TenantId(owner), OutsideService.MEDIA_BUCKET, is_minor=is_minor)
        return self.watch.calling(call)
