"""The list of a shop with ten thousand conversations reads a page, not the shop."""

from collections.abc import Iterator
from typing import Any

import pytest

from commerce_agent.application.queries.conversation_queries import ConversationFilter
from commerce_agent.domain.value_objects.conversation_state import ConversationStatus, Owner
from commerce_agent.domain.value_objects.ids import UserId
from commerce_agent.domain.value_objects.tenants.role import Viewer, Visibility
from commerce_agent.infrastructure.persistence.base.visibility import VisibilityFilter
from commerce_agent.infrastructure.persistence.conversations.queries import (
    FIRST_PAGE,
    list_statement,
)
from shared.kernel.ids import new_id
from shared.kernel.json_codec import decode_json
from shared.persistence.database import Database
from shared.persistence.driver.prepared import Prepared
from shared.persistence.unit_of_work import Transaction
from tests.support import rows
from tests.support.servers.postgres import TestDatabase

CONVERSATIONS = 10_000
_FILL = """
    WITH people AS (
        INSERT INTO customers (tenant_id, id, name)
        SELECT $1, gen_random_uuid(), 'C' || n FROM generate_series(1, $3::int) n
        RETURNING id
    )
    INSERT INTO conversations (tenant_id, id, channel_id, customer_id, address, last_message_at,
                               status, owner)
    SELECT $1, gen_random_uuid(), $2, id, 'x@c.us', now() - random() * interval '90 days',
           CASE WHEN random() < 0.9 THEN 'resolved' ELSE 'open' END,
           CASE WHEN random() < 0.05 THEN 'person' ELSE 'ai' END
    FROM people
"""


def nodes(plan: Any) -> Iterator[Any]:
    yield plan
    for part in plan.get("Plans", ()):
        yield from nodes(part)


@pytest.mark.parametrize(
    ("which", "most", "sees"),
    [
        (ConversationFilter(), 51, Visibility.ALL),
        (ConversationFilter(status=ConversationStatus.OPEN), 1_500, Visibility.ALL),
        (ConversationFilter(status=ConversationStatus.OPEN, owner=Owner.AI), 1_500, Visibility.ALL),
        (ConversationFilter(), 51, Visibility.TEAM),
    ],
    ids=["all", "open", "open and the AI's", "a team's and nobody's"],
)
@pytest.mark.private_database
async def test_a_page_is_read_from_the_index_in_its_order(
    database: Database,
    test_database: TestDatabase,
    which: ConversationFilter,
    most: int,
    sees: Visibility,
) -> None:
    tenant = await rows.a_tenant(test_database)
    channel = await rows.a_channel(test_database, tenant)
    await test_database.execute(_FILL, tenant, channel, CONVERSATIONS)
    await test_database.execute("ANALYZE")
    viewer = Viewer(tenant_id=tenant, id=UserId(new_id()), team="toko", sees=sees)
    statement, wanted = list_statement(which, VisibilityFilter.by(viewer))
    prepared = Prepared(statement)
    values = {"tenant": tenant, "limit": 51, **wanted, **FIRST_PAGE}

    async with Transaction(database, tenant) as tx:
        explain = f"EXPLAIN (ANALYZE, FORMAT JSON) {prepared.sql}"
        arguments = tuple(prepared.arguments(values))
        (found,) = (await tx.connection.exec_driver_sql(explain, arguments)).one()
    plan = (found if isinstance(found, list) else decode_json(found))[0]["Plan"]

    executed = [node for node in nodes(plan) if node["Actual Loops"]]
    (read,) = [node for node in executed if node.get("Relation Name") == "conversations"]
    others = [node for node in nodes(plan) if node.get("Relation Name") == "participants"]
    assert all(node["Actual Loops"] <= 1 for node in others)
    assert read["Index Name"] == "ix_conversations_latest"
    assert read["Actual Rows"] + read.get("Rows Removed by Filter", 0) <= most
