"""Stores when an address was erased, so that its messages are not loaded from WhatsApp again.

Only a checksum of 20 bits is kept. Thousands of phone numbers share each, so the number cannot be
read from it. A customer who shares one with an erased customer only lacks earlier messages.
"""

from collections.abc import Sequence
from datetime import datetime
from hashlib import sha256

from sqlalchemy import Column, Integer, func, select
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.ext.asyncio import AsyncConnection

from shared.kernel.ids import TenantId
from shared.persistence.metadata import (
    belongs_to,
    tenant_table,
    timestamp_column,
)

erased_addresses = tenant_table(
    "erased_addresses",
    Column("checksum", Integer, primary_key=True),
    timestamp_column("erased_at", now=True),
    belongs_to("tenants", ondelete="CASCADE"),
)


async def record_erasure(
    connection: AsyncConnection,
    tenant: TenantId,
    addresses: Sequence[str],
    *,
    until: datetime | None = None,
) -> None:
    """Record that the messages up to a time are erased, by default up to now."""
    erased_at = until or func.platform_now()
    latest = func.greatest(erased_addresses.c.erased_at, erased_at)
    for checksum in sorted(_checksums(addresses)):
        await connection.execute(
            insert(erased_addresses)
            .values(tenant_id=tenant, checksum=checksum, erased_at=erased_at)
            .on_conflict_do_update("pk_erased_addresses", set_={"erased_at": latest})
        )


async def last_erasure(
    connection: AsyncConnection, tenant: TenantId, addresses: Sequence[str]
) -> datetime | None:
    query = select(func.max(erased_addresses.c.erased_at)).where(
        erased_addresses.c.tenant_id == tenant,
        erased_addresses.c.checksum.in_(_checksums(addresses)),
    )
    erased_at: datetime | None = await connection.scalar(query)
    return erased_at


def _checksums(addresses: Sequence[str]) -> set[int]:
    """Compute the checksums of addresses, which may lack their ``@`` part."""
    numbers = (address.partition("@")[0] for address in addresses)
    return {int(sha256(number.encode()).hexdigest()[:5], 16) for number in numbers}
