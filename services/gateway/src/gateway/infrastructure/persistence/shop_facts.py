"""The query of the facts that decide what the console shows. It runs for every page."""

import json
from dataclasses import asdict
from typing import Final

from sqlalchemy import text
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.application.services.tickets.ticket_service import AI
from commerce_agent.domain.value_objects.return_policy import ReturnPolicy
from commerce_agent.domain.value_objects.tenants.role import PRESETS_WITHOUT_CHATS
from commerce_agent.infrastructure.persistence.work.chats import IS_SHOP_ASSISTED
from commerce_agent.infrastructure.persistence.work.kinds.tickets import IS_AUTOMATIC
from gateway.domain.value_objects.features import Feature, ShopFacts
from shared.kernel.ids import TenantId
from shared.persistence.metadata import sql_list

_LATEST_ORDERS: Final = (
    "(SELECT tenant_id, delivery FROM orders WHERE tenant_id = t.id ORDER BY id DESC LIMIT 200)"
)
"""No index finds a dropshipper's order, so only these are read."""


def _has(table: str, condition: str = "true") -> str:
    return f"EXISTS (SELECT FROM {table} r WHERE r.tenant_id = t.id AND {condition})"


_IS_USED: Final = {
    Feature.AI_TESTS: _has("ai_tests"),
    Feature.BANK_FEED: _has("bank_feeds"),
    Feature.BROADCASTS: _has("broadcasts"),
    Feature.DROPSHIP: _has(_LATEST_ORDERS, "r.delivery->>'sender_name' <> ''"),
    Feature.LABELS: _has("labels"),
    Feature.NOTES: _has("notes", f"lower(r.author) <> '{AI}'"),
    Feature.PRICE_LISTS: _has("price_lists"),
    Feature.PROGRAMS: f"{_has('api_keys')} OR {_has('webhook_endpoints')} OR custom_tools <> '[]'",
    Feature.PROPOSALS: _has("proposals"),
    Feature.RETURNS: _has("returns"),
    Feature.RETURN_POLICY: f"NOT t.return_policy <@ '{json.dumps(asdict(ReturnPolicy()))}'",
    Feature.TICKETS: _has("tickets", f"NOT {IS_AUTOMATIC}"),
    Feature.VOUCHERS: _has("vouchers"),
}
_MEMBERS: Final = "SELECT count(*) FROM memberships m WHERE m.tenant_id = t.id AND m.active"
_FACTS: Final = text(
    f"""
    SELECT ({_MEMBERS}) AS members,
           ({_MEMBERS} AND coalesce(m.preset, '') NOT IN ({sql_list(PRESETS_WITHOUT_CHATS)}))
               AS members_with_chats,
           {_has("channels", "r.kind = 'whatsapp_cloud'")} AS has_meta_number,
           {_has("channels", "r.ai_mode IS NOT NULL")} AS has_ai_mode,
           {IS_SHOP_ASSISTED} AS is_assisted,
           ARRAY[{", ".join(_IS_USED.values())}] AS used
    FROM tenants t WHERE t.id = :tenant
    """  # noqa: S608 - constants
)


async def load_shop_facts(connection: AsyncConnection, tenant_id: TenantId) -> ShopFacts:
    row = dict((await connection.execute(_FACTS, {"tenant": tenant_id})).mappings().one())
    is_used = dict(zip(_IS_USED, row.pop("used"), strict=True))
    return ShopFacts(**row, used=frozenset(each for each in is_used if is_used[each]))
