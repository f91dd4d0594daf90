"""A prepared statement, and the rows that it wrote."""

from shared.kernel.ids import TenantId, new_id
from shared.persistence.database import Database
from shared.persistence.driver.prepared import Prepared
from shared.persistence.unit_of_work import Transaction

SHOP = TenantId(new_id())

INSERT = """
    INSERT INTO queue_messages (id, tenant_id, queue, kind, key)
    VALUES (gen_random_uuid(), :tenant, 'crm_tasks', 'test', :key)
"""


async def written(database: Database, tenant: TenantId = SHOP) -> set[str]:
    async with Transaction(database, tenant) as tx:
        rows = await Prepared("SELECT key FROM queue_messages").fetch(tx.connection, {})
    return {row["key"] for row in rows}
