"""Rotation of the master key. Each shop's own key is rewrapped; its secrets are not touched."""

import os
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field, replace

from sqlalchemy import select, update

from ai_platform.embedded import credentials as stored
from ai_platform.embedded.data_dir import DataDir
from ai_platform.errors import CommandFailed
from ai_platform.targets import Target, key_ring
from shared.kernel.ids import TenantId
from shared.persistence.database import Database, SystemRole, system_transaction
from shared.persistence.tables import tenants
from shared.persistence.unit_of_work import Transaction
from shared.security.crypto import DecryptionFailed, KeyRing, new_secret_key


@dataclass(frozen=True, slots=True)
class ShopKeys:
    """The shops whose keys the current master key has not wrapped."""

    rewrapped: dict[TenantId, bytes] = field(default_factory=dict, repr=False)
    """The new value for each shop that still needs the previous key."""
    unreadable: list[str] = field(default_factory=list)
    """The slugs of the shops that neither key decrypts."""

    @property
    def problem(self) -> str | None:
        if not self.unreadable:
            return None
        more = len(self.unreadable) - 3
        names = ", ".join(self.unreadable[:3]) + (f" and {more} more" if more > 0 else "")
        return (
            f"MASTER_KEY does not decrypt the secrets of {names}. "
            "Set MASTER_KEY_PREVIOUS to the key that did"
        )


async def inspect_keys(database: Database, ring: KeyRing) -> ShopKeys:
    """Find the shops that need the previous master key, or an unknown one."""
    query = select(tenants.c.id, tenants.c.slug, tenants.c.wrapped_key).order_by(tenants.c.id)
    async with system_transaction(database, SystemRole.OPERATOR) as connection:
        shops = (await connection.execute(query)).all()
    found = ShopKeys()
    for shop in shops:
        try:
            if rewrapped := ring.rewrap(shop.id, shop.wrapped_key):
                found.rewrapped[shop.id] = rewrapped
        except DecryptionFailed:
            found.unreadable.append(shop.slug)
    return found


async def rewrap_keys(database: Database, ring: KeyRing) -> int:
    """Put every shop's key under the current master key. Return how many were changed.

    Raises:
        CommandFailed: a shop's key cannot be decrypted; nothing was changed.
    """
    found = await inspect_keys(database, ring)
    if found.problem:
        raise CommandFailed(f"{found.problem}. Nothing was changed")
    for tenant_id, wrapped_key in found.rewrapped.items():
        async with Transaction(database, tenant_id) as tx:
            await tx.connection.execute(
                update(tenants).where(tenants.c.id == tenant_id).values(wrapped_key=wrapped_key)
            )
            await tx.commit()
    return len(found.rewrapped)


async def rotate_stored_key(target: Target) -> tuple[int, bool]:
    """Replace the key in ``credentials.json``, or finish a rotation that was interrupted.

    Returns:
        The number of shops that were rewrapped, and whether a new key was generated.
    """
    with _rotation_lock(target.data_dir):
        known = stored.load(target.data_dir)
        assert known is not None
        previous = known.previous_master_key or target.previous_master_key
        async with target.open() as database:
            # a second new key would drop the one that these shops still need
            if finished := await rewrap_keys(database, key_ring(known.master_key, previous)):
                return finished, False
            new = replace(known, master_key=new_secret_key(), previous_master_key=known.master_key)
            stored.save(target.data_dir, new)
            _sync_folder(target.data_dir)
            return await rewrap_keys(database, key_ring(new.master_key, known.master_key)), True


@contextmanager
def _rotation_lock(data_dir: DataDir) -> Iterator[None]:
    import fcntl  # Windows has none, and no data directory either

    with (data_dir.path / "rotation.lock").open("w") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError as error:
            raise CommandFailed("Another rotation is running") from error
        yield


def _sync_folder(data_dir: DataDir) -> None:
    """Make the new file survive a power failure before any row depends on it."""
    descriptor = os.open(data_dir.path, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)
