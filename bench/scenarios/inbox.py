"""The console's list of 10,000 conversations, with every filter and visibility level.

Measures the list's single statement from the call to its last row (planning, execution and
transfer), as the runtime role under row-level security.
"""

import time
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from uuid import UUID

from bench.report import Row, percentile, row
from bench.runner import Options
from commerce_agent.application.queries.conversation_queries import ConversationFilter
from commerce_agent.domain.value_objects.conversation_state import ConversationStatus, Owner
from commerce_agent.domain.value_objects.ids import LabelId, UserId
from commerce_agent.domain.value_objects.tenants.role import Viewer, Visibility
from commerce_agent.domain.value_objects.ticket_status import TicketPriority
from commerce_agent.infrastructure.persistence.base.visibility import VisibilityFilter
from commerce_agent.infrastructure.persistence.conversations.queries import (
    FIRST_PAGE,
    list_statement,
)
from shared.kernel.ids import TenantId, new_id
from shared.persistence.database import Database, open_database
from shared.persistence.unit_of_work import Transaction
from tests.support import rows
from tests.support.servers.postgres import PostgresForTests, TestDatabase

CONVERSATIONS = 10_000
EACH_SAYS = 8
"""Messages of the customer in a conversation; as many answers."""
TIMES = 20
"""That each filter is asked for in a round."""
GOAL = 100
PAGE = 51

_TEAMS = ("toko", "gudang", "keuangan")
_MEMBERS = """
    INSERT INTO memberships (tenant_id, id, name, email, role, team)
    SELECT $1, id, 'Staff ' || n, n || '@toko.example', 'agent',
           (ARRAY['toko', 'gudang', 'keuangan'])[1 + n % 3]
    FROM unnest($2::uuid[]) WITH ORDINALITY AS m (id, n)
"""
# Nine in ten are resolved, half belong to somebody, the newest are the open ones.
_CONVERSATIONS = """
    WITH made AS (
        SELECT n, gen_random_uuid() AS customer, now() - n * interval '13 minutes' AS at
        FROM generate_series(1, $3::int) n
    ), people AS (
        INSERT INTO customers (tenant_id, id, name, phone)
        SELECT $1, customer, (ARRAY['Budi', 'Siti', 'Dewi', 'Agus', 'Rina'])[1 + n % 5] || ' ' || n,
               '+62812' || 10000000 + n * 7919 % 89999999
        FROM made
    ), bought AS (
        INSERT INTO orders (tenant_id, id, customer_id, currency, number)
        SELECT $1, gen_random_uuid(), customer, 'IDR', 'KB-2612-' || lpad(n::text, 5, '0')
        FROM made WHERE n % 3 = 0
    )
    INSERT INTO conversations (tenant_id, id, channel_id, customer_id, address, last_message_at,
                               status, owner, priority, unread, assignee, team)
    SELECT $1, gen_random_uuid(), $2, customer, n || '@c.us', at,
           CASE WHEN n < 300 OR random() < 0.07 THEN 'open' ELSE 'resolved' END,
           CASE WHEN random() < 0.05 THEN 'person' ELSE 'ai' END,
           CASE WHEN random() < 0.02 THEN 'urgent' ELSE 'none' END,
           CASE WHEN random() < 0.01 THEN 2 ELSE 0 END,
           CASE WHEN random() < 0.5 THEN ($4::uuid[])[1 + n % cardinality($4::uuid[])] END,
           CASE WHEN random() < 0.6 THEN (ARRAY['toko', 'gudang', 'keuangan'])[1 + n % 3]
                ELSE '' END
    FROM made
"""
_MESSAGES = """
    INSERT INTO messages (tenant_id, id, channel_id, conversation_id, direction, native_id, sender,
                          seq, content_type, body, answered_how, sent_at, received_at)
    SELECT c.tenant_id, gen_random_uuid(), c.channel_id, c.id, 'in', gen_random_uuid()::text,
           c.address, n, 'text',
           'halo kak, ' || (ARRAY['kopi susu gula aren', 'croissant', 'teh tarik', 'biji arabika'])
               [1 + (random() * 3)::int] || ' masih ada? saya mau pesan ' || n
               || ' untuk diantar sore ini ya, nomor ' || left(md5(c.id::text || n), 8),
           'ai', c.last_message_at - (9 - n) * interval '1 minute',
           c.last_message_at - (9 - n) * interval '1 minute'
    FROM conversations c, generate_series(1, $2::int) n WHERE c.tenant_id = $1
"""
_ANSWERS = """
    INSERT INTO sends (tenant_id, id, channel_id, conversation_id, seq, kind, reply_id, body,
                       owner_epoch, state, created_at)
    SELECT c.tenant_id, gen_random_uuid(), c.channel_id, c.id, n, 'ai', gen_random_uuid(),
           'Masih ada kak, harganya Rp' || 10 + n || '.000. Mau saya siapkan berapa, dan diantar '
               || 'ke mana?',
           1, 'sent', c.last_message_at - (9 - n) * interval '1 minute' + interval '20 seconds'
    FROM conversations c, generate_series(1, $2::int) n WHERE c.tenant_id = $1
"""
_LABELLED = """
    INSERT INTO conversation_labels (tenant_id, id, conversation_id, label_id, applied_by, actor,
                                     batch_id)
    SELECT tenant_id, gen_random_uuid(), id, $2, 'ai', 'ai', gen_random_uuid()
    FROM conversations WHERE tenant_id = $1 AND random() < $3
"""
_TAKE_PART = """
    INSERT INTO participants (tenant_id, conversation_id, member_id, added_by)
    SELECT tenant_id, id, ($2::uuid[])[1 + (random() * 11)::int], 'Ani'
    FROM conversations WHERE tenant_id = $1 AND random() < 0.05
"""


@dataclass(frozen=True, kw_only=True)
class _Shop:
    tenant: TenantId
    members: Sequence[UUID]
    often: LabelId
    seldom: LabelId


class Inbox:
    name = "inbox"
    title = f"The list of {CONVERSATIONS:,} conversations: milliseconds of its statement"

    async def run(self, options: Options) -> list[Row]:
        async with PostgresForTests(private=True, embedded=True) as server:
            db = await server.database()
            shop = await _fill(db, options.count(CONVERSATIONS))
            async with open_database(db.settings) as database:
                return await _measure(database, shop, options)


async def _measure(database: Database, shop: _Shop, options: Options) -> list[Row]:
    filters, viewers = _filters(shop), _viewers(shop)
    p95s: dict[str, dict[str, list[float]]] = {
        sees: {name: [] for name in filters} for sees in viewers
    }
    for number in range(1 + options.rounds):  # the first warms caches and plans, for nothing
        for sees, viewer in viewers.items():
            for name, (which, position) in filters.items():
                statement, wanted = list_statement(which, VisibilityFilter.by(viewer))
                values = {"tenant": shop.tenant, "limit": PAGE, **wanted, **position}
                taken = []
                for _ in range(options.count(TIMES) if number else 2):
                    async with Transaction(database, shop.tenant) as tx:
                        began = time.perf_counter()
                        (await tx.connection.execute(statement, values)).all()
                        taken.append((time.perf_counter() - began) * 1000)
                if number:
                    p95s[sees][name].append(percentile(sorted(taken), 0.95))
        options.say(f"round {number}" if number else "warm")
    return [_row(sees, by_filter) for sees, by_filter in p95s.items()]


def _row(sees: str, p95s: Mapping[str, Sequence[float]]) -> Row:
    """The filter that takes longest stands for all."""
    ordered = sorted(p95s, key=lambda name: -max(p95s[name]))
    told = ", ".join(f"{name} {max(p95s[name]):.0f}" for name in ordered[1:4])
    return row(
        f"inbox.list.sees_{sees}.p95",
        p95s[ordered[0]],
        unit="ms",
        goal=GOAL,
        better="lower",
        note=f"slowest of {len(p95s)} filters: {ordered[0]}; then {told}",
    )


def _viewers(shop: _Shop) -> dict[str, Viewer | None]:
    """Owners and admins see everything, by the same statement as agents who do."""

    def agent(sees: Visibility) -> Viewer:
        return Viewer(tenant_id=shop.tenant, id=UserId(shop.members[0]), team="toko", sees=sees)

    return {"all": None, "team": agent(Visibility.TEAM), "own": agent(Visibility.OWN)}


def _filters(shop: _Shop) -> dict[str, tuple[ConversationFilter, Mapping[str, object]]]:
    """Each alone, in a value that is common and in one that is rare, and some together."""
    far = {"at": FIRST_PAGE["at"].replace(year=2000), "id": FIRST_PAGE["id"]}
    member = UserId(shop.members[1])
    asked = {
        "all": ConversationFilter(),
        "open": ConversationFilter(status=ConversationStatus.OPEN),
        "resolved": ConversationFilter(status=ConversationStatus.RESOLVED),
        "snoozed": ConversationFilter(status=ConversationStatus.SNOOZED),
        "staff's": ConversationFilter(owner=Owner.PERSON),
        "the AI's": ConversationFilter(owner=Owner.AI),
        "paused": ConversationFilter(owner=Owner.PAUSED),
        "urgent": ConversationFilter(priority=TicketPriority.URGENT),
        "unread": ConversationFilter(unread=True),
        "read": ConversationFilter(unread=False),
        "a member's": ConversationFilter(assignee=member),
        "a team's": ConversationFilter(team=_TEAMS[1]),
        "common label": ConversationFilter(label_id=shop.often),
        "rare label": ConversationFilter(label_id=shop.seldom),
        "open and staff's": ConversationFilter(status=ConversationStatus.OPEN, owner=Owner.PERSON),
        "common words": ConversationFilter(text="croissant"),
        "words nobody wrote": ConversationFilter(text="jerapah"),
        "a number": ConversationFilter(text="KB-2612-00333"),
        "a name": ConversationFilter(text="Dewi 7772"),
    }
    return {name: (which, FIRST_PAGE) for name, which in asked.items()} | {
        "past the end": (ConversationFilter(), far)
    }


async def _fill(db: TestDatabase, conversations: int) -> _Shop:
    tenant = await rows.a_tenant(db, name="Kopi Braga")
    channel = await rows.a_channel(db, tenant)
    members = [new_id() for _ in range(12)]
    often, seldom = LabelId(new_id()), LabelId(new_id())
    for name, label in (("VIP", often), ("Retur", seldom)):
        columns = {"tenant_id": tenant, "id": label, "name": name, "color": "#aa0000"}
        await rows.insert(db, "labels", columns)
    await db.execute(_MEMBERS, tenant, members)
    await db.execute(_CONVERSATIONS, tenant, channel, conversations, members)
    await db.execute(_MESSAGES, tenant, EACH_SAYS)
    await db.execute(_ANSWERS, tenant, EACH_SAYS)
    await db.execute(_LABELLED, tenant, often, 0.2)
    await db.execute(_LABELLED, tenant, seldom, 0.002)
    await db.execute(_TAKE_PART, tenant, members)
    await db.execute("VACUUM ANALYZE")
    return _Shop(tenant=tenant, members=members, often=often, seldom=seldom)
