"""SQL searches for the orders and the entries that a bank line may stand for."""

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any, Final
from uuid import UUID

from sqlalchemy import (
    ARRAY,
    BigInteger,
    Boolean,
    ColumnElement,
    DateTime,
    Grouping,
    RowMapping,
    Subquery,
    Text,
    TextClause,
    Uuid,
    bindparam,
    case,
    exists,
    func,
    literal,
    or_,
    select,
    text,
)

from commerce_agent.domain.entities.bank_line import BankLine, LinkKind
from commerce_agent.domain.entities.money_account import AccountKind
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.entities.proposals.content import (
    FURTHER_KINDS,
)
from commerce_agent.domain.services.bank_lines.candidates import (
    OpenOrder,
    PaidByLine,
)
from commerce_agent.domain.services.bank_lines.matching import RecordedEntry
from commerce_agent.domain.services.bank_lines.paying import Claimant
from commerce_agent.domain.services.bank_lines.proposals import CustomersProposal
from commerce_agent.domain.services.payments.near_amounts import NearRange
from commerce_agent.domain.services.payments.unique_codes import MAY_STILL_BE_PAID
from commerce_agent.domain.value_objects.ids import WALK_IN, OrderId
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.payments import PaymentMethod, PaymentStatus
from commerce_agent.infrastructure.persistence.bank_lines.repository import (
    is_among,
    lines_of,
    with_links,
)
from commerce_agent.infrastructure.persistence.bank_lines.tables import (
    IS_OPEN_CREDIT,
    bank_line_links,
    bank_lines,
)
from commerce_agent.infrastructure.persistence.base.repository import TenantStore
from commerce_agent.infrastructure.persistence.orders.repository import read_orders
from commerce_agent.infrastructure.persistence.orders.tables import IS_UNPAID, orders
from commerce_agent.infrastructure.persistence.payments.repository import to_payment
from commerce_agent.infrastructure.persistence.payments.tables import IS_NOT_SIMULATED, payments
from commerce_agent.infrastructure.persistence.proposals.repository import to_proposal
from commerce_agent.infrastructure.persistence.proposals.tables import IS_WORK, proposals
from commerce_agent.infrastructure.persistence.tables import conversations, customers
from shared.kernel.ids import TenantId
from shared.persistence.mapping import from_row
from shared.persistence.tables import channels

COUNTERPART_WITHIN: Final = timedelta(days=1)
_IS_UNPAID: Final[ColumnElement[bool]] = Grouping(text(IS_UNPAID))
_NEEDS_PROOF: Final = orders.c.payment_method.in_([m for m in PaymentMethod if m.needs_proof])

_RECEIPTS: Final = """
    SELECT array_agg(p.id ORDER BY p.id) AS ids, text 'receipt' AS kind,
           CAST(sum(p.captured) AS bigint) AS amount, min(coalesce(p.paid_at, p.created_at)) AS at,
           min(p.created_at) AS recorded_at, string_agg(o.number, ', ' ORDER BY o.number) AS label,
           bool_or(money_account_key(p.method, p.paid_into, NULL) IS NOT NULL) AS has_account,
           min(o.confirmed_at) AS placed_at,
           CAST(string_to_array(string_agg(concat_ws(
               ',', p.order_id, (SELECT string_agg(id, ',') FROM jsonb_object_keys(p.moved) id)
           ), ','), ',') AS uuid[]) AS order_ids,
           CASE WHEN count(DISTINCT o.payer_id) = 1 THEN (array_agg(o.payer_id))[1] END AS payer_id,
           CASE WHEN count(*) = 1 THEN coalesce(min(o.payer), '') ELSE '' END AS payer,
           CASE WHEN bool_and(o.is_remitted) THEN text 'courier' END AS source,
           bool_or(o.has_code) AS has_code
    FROM payments p, LATERAL (
        SELECT number, is_test, confirmed_at, is_remitted,
               charges @> '[{{"kind": "unique_amount"}}]' AS has_code,
               -- A parcel has no courier's account before its delivery. Such parcels share an id.
               CASE WHEN is_remitted THEN coalesce(courier_account_id, tenant_id)
                    ELSE nullif(customer_id, '{walk_in}') END AS payer_id,
               (SELECT name FROM customers
                WHERE tenant_id = :tenant AND id = customer_id AND NOT is_remitted) AS payer
        FROM orders, LATERAL (SELECT p.remitted <> '{{}}') debts (is_remitted)
        WHERE tenant_id = :tenant AND id = p.order_id OFFSET 0
    ) o, LATERAL (
        SELECT transaction_at FROM ledger_entries
        WHERE tenant_id = :tenant AND payment_id = p.id ORDER BY created_at, id LIMIT 1
    ) first
    WHERE p.tenant_id = :tenant AND {which} AND p.captured > 0 AND p.status <> 'reversed'
      AND p.courier_account_id IS NULL AND NOT o.is_test AND p.is_production
    GROUP BY p.created_at, first.transaction_at, p.paid_into, p.corrects
"""
"""One transfer for several customers has a receipt for each, which are booked together."""
_KEY: Final = "(SELECT key FROM money_accounts WHERE tenant_id = :tenant AND id = :account)"
_NO_PAYER: Final = "NULL, NULL, NULL, '', NULL, false"
_IN_SPAN: Final = "at BETWEEN :start AND :end"

_AWAITS_LINE: Final = f"""
    p.account_id IS NULL
    AND coalesce(money_account_key(p.method, p.paid_into, NULL), {_KEY}) = {_KEY}
    AND NOT EXISTS (SELECT FROM bank_line_links WHERE tenant_id = :tenant AND entry_id = p.id
                    OFFSET 0)
"""


def _receipts_sql(*conditions: str) -> str:
    return _RECEIPTS.format(which=" AND ".join(conditions), walk_in=WALK_IN)


def _in_span(entries: str) -> TextClause:
    return text(f"SELECT * FROM ({entries}) e WHERE {_IN_SPAN}")  # noqa: S608 - constants


_RECEIPTS_OF_AMOUNT: Final = _in_span(_receipts_sql("p.captured = :amount", _AWAITS_LINE))
_ALL_RECEIPTS: Final = _in_span(_receipts_sql("p.created_at >= :start"))
# Money moves before it is recorded, so the indexed time of recording bounds each search.
_ENTRIES: Final = text(
    f"""
    SELECT * FROM (
        {_receipts_sql("p.created_at >= :start", _AWAITS_LINE)}
        UNION ALL
        SELECT ARRAY[r.id], 'refund', -CAST(sum(r.amount) AS bigint), min(r.at), min(r.at),
               min(o.number), bool_or(paid.key IS NOT NULL), {_NO_PAYER}
        FROM payments p, jsonb_to_recordset(p.payouts) AS r (
            id uuid, amount bigint, at timestamptz, method text, paid_from text,
            reversed_at timestamptz
        ), LATERAL (
            SELECT number, is_test FROM orders
            WHERE tenant_id = :tenant AND id = p.order_id OFFSET 0
        ) o, money_account_key(
            coalesce(r.method, p.method), coalesce(r.paid_from, p.paid_into),
            CASE WHEN r.method IS NULL THEN p.account_id END
        ) paid (key)
        WHERE p.tenant_id = :tenant AND p.by_hand > 0 AND p.updated_at >= :start
          AND r.reversed_at IS NULL AND NOT o.is_test AND {_KEY} = coalesce(paid.key, {_KEY})
          AND {IS_NOT_SIMULATED}
        GROUP BY r.id
        UNION ALL
        SELECT ARRAY[e.id], 'expense', -e.amount, coalesce(e.paid_at, e.created_at), e.created_at,
               e.note, e.money_account_id IS NOT NULL
                       OR money_account_key(e.method, e.account, NULL) IS NOT NULL, {_NO_PAYER}
        FROM expenses e
        WHERE e.tenant_id = :tenant AND e.created_at >= :start AND e.source = 'manual'
          AND coalesce(e.money_account_id = :account,
                       money_account_key(e.method, e.account, NULL) = {_KEY}, true)
          AND NOT EXISTS (SELECT FROM expenses
                          WHERE tenant_id = :tenant AND source_id = e.source_id AND amount < 0)
        UNION ALL
        SELECT ARRAY[e.id], 'account_entry', e.amount, e.paid_at, e.created_at, e.note, true,
               NULL, NULL, other.id, '', other.kind, false
        FROM account_entries e
        LEFT JOIN money_accounts other ON other.tenant_id = :tenant
            AND other.id = e.other_account_id AND other.kind IN ('courier', 'qris') AND e.amount > 0
        WHERE e.tenant_id = :tenant AND e.account_id = :account AND e.paid_at >= :start
          AND e.reverses IS NULL
          AND NOT EXISTS (SELECT FROM account_entries WHERE tenant_id = :tenant AND reverses = e.id)
    ) e WHERE {_IN_SPAN} AND NOT EXISTS (
        SELECT FROM bank_line_links WHERE tenant_id = :tenant AND entry_id = e.ids[1] OFFSET 0)
    ORDER BY at, ids
    """  # noqa: S608 - constants
)


def select_unlinked_entries(
    tenant_id: TenantId, account_id: UUID, *, start: datetime, end: datetime
) -> Subquery:
    """Select the columns of `RecordedEntry`, and whether the entry names its account."""
    values = {"tenant": tenant_id, "account": account_id, "start": start, "end": end}
    bound: list[Any] = [bindparam(name, value, unique=True) for name, value in values.items()]
    moment = DateTime(timezone=True)
    entries = _ENTRIES.bindparams(*bound).columns(
        ids=ARRAY(Uuid),
        kind=Text,
        amount=BigInteger,
        at=moment,
        recorded_at=moment,
        label=Text,
        has_account=Boolean,
        placed_at=moment,
        order_ids=ARRAY(Uuid),
        payer_id=Uuid,
        payer=Text,
        source=Text,
        has_code=Boolean,
    )
    return entries.subquery()


class SqlBankMatchStore(TenantStore):
    """SQL implementation of `BankMatchStore`."""

    async def claimants(self, amounts: Collection[int]) -> Mapping[int, Sequence[Claimant]]:
        last_seen = func.greatest(orders.c.expires_at, orders.c.shown_at, orders.c.confirmed_at)
        has_ended = orders.c.status.in_(
            [OrderStatus.DRAFT, OrderStatus.EXPIRED, OrderStatus.CANCELLED]
        )
        may_be_paid = or_(
            orders.c.proof_at.is_not(None), last_seen > func.platform_now() - MAY_STILL_BE_PAID
        )
        columns = ("id", "customer_id", "status", "confirmed_at", "due_now", "outstanding")
        query = select(*orders.c[columns]).where(
            orders.c.tenant_id == self._tenant_id,
            _IS_UNPAID,
            or_(is_among(orders.c.due_now, amounts), is_among(orders.c.outstanding, amounts)),
            _NEEDS_PROOF,
            ~orders.c.is_test,
            or_(orders.c.status == OrderStatus.CONFIRMED, has_ended & may_be_paid),
        )
        found = defaultdict(list)
        for row in (await self._connection.execute(query)).mappings():
            for amount in {row["due_now"], row["outstanding"]}:
                found[amount].append(from_row(Claimant, row))
        return dict(found)

    async def unlinked_entries(
        self, account_id: UUID, *, start: datetime, end: datetime
    ) -> list[RecordedEntry]:
        return await self._entries(_ENTRIES, account=account_id, start=start, end=end)

    async def unlinked_receipts(
        self, account_id: UUID, amount: int, *, start: datetime, end: datetime
    ) -> list[RecordedEntry]:
        values = {"account": account_id, "amount": amount, "start": start, "end": end}
        return await self._entries(_RECEIPTS_OF_AMOUNT, **values)

    async def receipts(self, *, start: datetime, end: datetime) -> list[RecordedEntry]:
        return await self._entries(_ALL_RECEIPTS, start=start, end=end)

    async def receipts_without_order(self, amount: int, *, start: datetime) -> list[Payment]:
        is_on_money_holder = exists().where(
            orders.c.tenant_id == self._tenant_id,
            orders.c.id == payments.c.order_id,
            orders.c.is_opening_balance,
            orders.c.subtotal == 0,
            ~orders.c.is_test,
        )
        query = select(payments).where(
            payments.c.tenant_id == self._tenant_id,
            payments.c.account_id.is_(None),
            payments.c.captured == amount,
            payments.c.unapplied == amount,
            payments.c.created_at >= start,
            is_on_money_holder,
        )
        return [*map(to_payment, (await self._connection.execute(query)).mappings())]

    async def lock_receipts(self, entries: Sequence[RecordedEntry]) -> list[RecordedEntry]:
        ids = [key for entry in entries if entry.kind is LinkKind.RECEIPT for key in entry.ids]
        if not ids:
            return list(entries)
        query = (
            select(payments.c.id, payments.c.status)
            .filter_by(tenant_id=self._tenant_id)
            .where(is_among(payments.c.id, ids))
            .order_by(payments.c.id)
            .with_for_update(read=True)
        )
        rows = await self._connection.execute(query)
        gone = {row.id for row in rows if row.status == PaymentStatus.REVERSED}
        return [entry for entry in entries if gone.isdisjoint(entry.ids)]

    async def has_counterpart(self, line: BankLine) -> bool:
        other = bank_lines.c
        counterpart = exists().where(
            other.tenant_id == self._tenant_id,
            other.whole_amount == -line.whole_amount,
            other.account_id != line.account_id,
            other.paid_at.between(
                line.paid_at - COUNTERPART_WITHIN, line.paid_at + COUNTERPART_WITHIN
            ),
        )
        return bool(await self._connection.scalar(select(counterpart)))

    async def open_orders(self, *, start: datetime, end: datetime) -> list[OpenOrder]:
        change = orders.alias("change").c
        is_replaced = exists().where(
            change.tenant_id == self._tenant_id,
            change.customer_id == orders.c.customer_id,
            change.replaces == orders.c.id,
            change.number.is_not(None),
        )
        # A cancelled order is offered only alone.
        payer_id = case((orders.c.status != OrderStatus.CANCELLED, orders.c.customer_id))
        unpaid = select(
            *orders.c["id", "due_now", "outstanding", "earlier_dues", "collect_later"],
            _NEEDS_PROOF.is_(True).label("needs_proof"),
            orders.c.payment_method.is_not(None).label("has_payment_method"),
            func.nullif(payer_id, WALK_IN).label("payer_id"),
            self._name_of(orders.c.customer_id),
            orders.c.confirmed_at.label("placed_at"),
        ).where(
            orders.c.tenant_id == self._tenant_id,
            _IS_UNPAID,
            ~orders.c.is_test,
            ~orders.c.awaits_remittance,
            orders.c.confirmed_at <= end,
        )
        ended = unpaid.where(
            orders.c.status.in_([OrderStatus.EXPIRED, OrderStatus.CANCELLED]),
            orders.c.confirmed_at >= start,
            ~is_replaced,
        )
        query = unpaid.where(orders.c.status == OrderStatus.CONFIRMED).union_all(ended)
        rows = await self._connection.execute(query)
        return [from_row(OpenOrder, row) for row in rows.mappings()]

    async def open_proposals(self) -> list[CustomersProposal]:
        chat = conversations.c
        real_channels = select(channels.c.id).filter_by(tenant_id=self._tenant_id, is_test=False)
        query = select(proposals, chat.customer_id, self._name_of(chat.customer_id)).where(
            proposals.c.tenant_id == self._tenant_id,
            text(IS_WORK),
            proposals.c.kind.not_in(FURTHER_KINDS),
            chat.tenant_id == self._tenant_id,
            chat.id == proposals.c.conversation_id,
            chat.channel_id.in_(real_channels),
        )
        rows = await self._connection.execute(query.order_by(proposals.c.created_at))
        return [
            CustomersProposal(to_proposal(row), row["customer_id"], row["payer"])
            for row in rows.mappings()
        ]

    async def customer_name(self, customer_id: UUID) -> str:
        return await self._connection.scalar(select(self._name_of(customer_id))) or ""

    async def customer_names(self, words: Collection[str]) -> list[str]:
        name = customers.c.name
        own_words = func.regexp_split_to_array(func.lower(name), "[^[:alpha:]]+")
        query = select(name).where(
            customers.c.tenant_id == self._tenant_id,
            customers.c.id != WALK_IN,
            own_words.bool_op("&&")(literal(list(words), ARRAY(Text))),
        )
        return list(await self._connection.scalars(query.distinct()))

    async def paid_by_lines(
        self, amounts: Collection[int], *, distance: int, start: datetime
    ) -> list[PaidByLine]:
        if not amounts:
            return []
        line = bank_lines.c
        link = bank_line_links.c
        wanted = func.unnest(literal(list(amounts), ARRAY(BigInteger))).column_valued("wanted")
        customer_id = select(orders.c.customer_id).where(
            orders.c.tenant_id == self._tenant_id, orders.c.id == payments.c.order_id
        )
        query = select(
            payments.c.order_id,
            self._name_of(customer_id.correlate(payments).scalar_subquery()),
            line.id.label("line_id"),
            line.whole_amount.label("amount"),
            line.text,
        ).where(
            line.tenant_id == self._tenant_id,
            line.paid_at >= start,
            line.origin.is_(None),
            exists().where(func.abs(line.whole_amount - wanted) <= distance).correlate(bank_lines),
            link.line_id == line.id,
            payments.c.tenant_id == self._tenant_id,
            payments.c.id == link.entry_id,
        )
        rows = await self._connection.execute(query)
        return [from_row(PaidByLine, row) for row in rows.mappings()]

    async def linked_texts(self, *, limit: int) -> list[tuple[UUID, str]]:
        line = bank_lines.c
        link = bank_line_links.c
        query = select(orders.c.customer_id, line.text).where(
            line.tenant_id == self._tenant_id,
            line.is_explained,
            line.origin.is_(None),
            line.text != "",
            link.line_id == line.id,
            payments.c.tenant_id == self._tenant_id,
            payments.c.id == link.entry_id,
            orders.c.tenant_id == self._tenant_id,
            orders.c.id == payments.c.order_id,
        )
        rows = await self._connection.execute(query.order_by(line.paid_at.desc()).limit(limit))
        return [(row.customer_id, row.text) for row in rows]

    async def orders_paid_with(
        self, amounts: Collection[int], *, start: datetime
    ) -> set[tuple[int, OrderId]]:
        if not amounts:
            return set()
        query = select(payments.c.captured, payments.c.order_id).where(
            payments.c.tenant_id == self._tenant_id,
            is_among(payments.c.captured, amounts),
            payments.c.account_id.is_(None),
            payments.c.created_at >= start,
            payments.c.status != PaymentStatus.REVERSED,
        )
        return {(row.captured, row.order_id) for row in await self._connection.execute(query)}

    async def unexplained_amounts(self, *, start: datetime, end: datetime) -> set[int]:
        line = bank_lines.c
        query = select(line.whole_amount).where(
            line.tenant_id == self._tenant_id,
            line.paid_at.between(start, end),
            line.whole_amount > 0,
            ~line.is_explained,
            line.private_at.is_(None),
        )
        return set(await self._connection.scalars(query))

    async def unexplained_credits(self, near: NearRange, *, start: datetime) -> list[BankLine]:
        line = bank_lines.c
        query = lines_of(self._tenant_id).where(
            line.whole_amount.between(near.low, near.high),
            line.paid_at >= start,
            ~line.is_explained,
        )
        rows = await self._connection.execute(query.order_by(line.paid_at.desc()))
        return await with_links(self._connection, self._tenant_id, rows.mappings().all())

    async def has_open_credits(self) -> bool:
        query = lines_of(self._tenant_id).where(text(IS_OPEN_CREDIT))
        return bool(await self._connection.scalar(select(query.exists())))

    async def open_credits(self) -> list[BankLine]:
        rows = await self._connection.execute(lines_of(self._tenant_id).where(text(IS_OPEN_CREDIT)))
        return await with_links(self._connection, self._tenant_id, rows.mappings().all())

    async def read_orders(self, ids: Collection[OrderId]) -> list[Order]:
        if not ids:
            return []
        query = select(orders).where(
            orders.c.tenant_id == self._tenant_id, is_among(orders.c.id, ids)
        )
        return await read_orders(self._connection, self._tenant_id, query)

    async def read_receipts(self, ids: Collection[UUID]) -> list[Payment]:
        if not ids:
            return []
        query = select(payments).where(
            payments.c.tenant_id == self._tenant_id, is_among(payments.c.id, ids)
        )
        rows = await self._connection.execute(query)
        return [*map(to_payment, rows.mappings())]

    def _name_of(self, customer_id: ColumnElement[Any] | UUID) -> ColumnElement[str]:
        name = select(customers.c.name).where(
            customers.c.tenant_id == self._tenant_id, customers.c.id == customer_id
        )
        return func.coalesce(name.correlate_except(customers).scalar_subquery(), "").label("payer")

    async def _entries(self, query: Any, **values: object) -> list[RecordedEntry]:
        rows = await self._connection.execute(query, {"tenant": self._tenant_id} | values)
        return [*map(to_entry, rows.mappings())]


def to_entry(row: RowMapping) -> RecordedEntry:
    source = row["source"] and AccountKind(row["source"])
    return from_row(RecordedEntry, row, source=source, order_ids=tuple(row["order_ids"] or ()))
