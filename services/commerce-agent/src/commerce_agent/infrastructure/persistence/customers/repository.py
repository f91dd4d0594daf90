"""SQL storage for customers and their WhatsApp addresses."""

from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime
from typing import Any

from sqlalchemy import bindparam, func, select, text
from sqlalchemy.dialects.postgresql import aggregate_order_by

from commerce_agent.domain.entities.customer import AddressTaken, Customer, CustomerNotFound
from commerce_agent.domain.value_objects.customers.contact import ConsentSource, MarketingConsent
from commerce_agent.domain.value_objects.customers.phone import Phone
from commerce_agent.domain.value_objects.ids import CustomerId
from commerce_agent.domain.value_objects.order_status import PAID_STATUSES
from commerce_agent.infrastructure.persistence.base.identity_map import Row
from commerce_agent.infrastructure.persistence.base.repository import (
    AggregateMapping,
    OneRowRepository,
)
from commerce_agent.infrastructure.persistence.customers.erasure import erase_customer_data
from commerce_agent.infrastructure.persistence.orders.sale_kinds import counts_as_sale_sql
from commerce_agent.infrastructure.persistence.tables import customer_aliases, customers
from shared.kernel.events import DomainEvent
from shared.kernel.ids import ConversationId, TenantId
from shared.persistence.driver.prepared import Prepared
from shared.persistence.locks import lock_names
from shared.persistence.mapping import from_row, to_row
from shared.persistence.metadata import sql_list

_ADDRESSES = (
    select(
        func.coalesce(
            func.array_agg(
                aggregate_order_by(
                    customer_aliases.c.address,
                    customer_aliases.c.created_at,
                    customer_aliases.c.address,
                )
            ),
            text("'{}'::text[]"),
        )
    )
    .where(
        customer_aliases.c.tenant_id == customers.c.tenant_id,
        customer_aliases.c.customer_id == customers.c.id,
    )
    .scalar_subquery()
    .label("addresses")
)
CUSTOMER_COLUMNS = (customers, _ADDRESSES)
"""A customer's columns and WhatsApp addresses, oldest address first."""

_BY_PHONE = Prepared(
    select(*CUSTOMER_COLUMNS)
    .where(customers.c.tenant_id == bindparam("tenant"), customers.c.phone == bindparam("phone"))
    .order_by(customers.c.id)
)
_HAS_ADDRESS = Prepared(
    "SELECT 1 FROM customer_aliases WHERE tenant_id = :tenant AND address = :address"
)
_INSERT = Prepared(
    """
    INSERT INTO customers (tenant_id, id, version, name, phone, address, language, note, opted_out,
                           blocked, marketing_consent_source, marketing_consent_at,
                           marketing_withdrawn_at, written_language, ai_mode, private_since,
                           is_from_chat, is_from_test_chat)
    VALUES (:tenant, :id, :version, :name, :phone, :address, :language, :note, :opted_out, :blocked,
            :marketing_consent_source, :marketing_consent_at, :marketing_withdrawn_at,
            :written_language, :ai_mode, :private_since, :is_from_chat, :is_from_test_chat)
    """
)
_CLAIM_ADDRESS = Prepared(
    """
    INSERT INTO customer_aliases AS a (tenant_id, address, customer_id)
    VALUES (:tenant, :address, :customer)
    ON CONFLICT (tenant_id, address) DO UPDATE SET customer_id = excluded.customer_id
    WHERE a.customer_id = excluded.customer_id RETURNING address
    """
)
_RELEASE_ADDRESSES = Prepared(
    "DELETE FROM customer_aliases WHERE tenant_id = :tenant AND customer_id = :customer"
    " AND address = ANY(CAST(:addresses AS text[]))"
)
_LOCK_CUSTOMER = text(
    "SELECT FROM customers WHERE tenant_id = :tenant AND id = :customer FOR NO KEY UPDATE"
)
_COUNT_ORDERS = text(
    f"""
    UPDATE customers SET (total_orders, total_spent) = (
        SELECT count(*) FILTER (WHERE is_sale), coalesce(sum(
            CASE WHEN (paid, write_offs, refunds) = (0, '[]', '{{}}') AND is_sale THEN total
                 ELSE paid + (SELECT coalesce(sum(amount), 0)
                              FROM jsonb_to_recordset(write_offs) w (kind text, amount int8)
                              WHERE kind <> 'waived') END), 0)
        FROM orders o, LATERAL (SELECT adjustments -> 'exchange_of' IS NULL) exchange (is_sale)
        WHERE tenant_id = :tenant AND customer_id = :customer AND NOT is_test
          AND {counts_as_sale_sql("o")}
          AND (status IN ({sql_list(PAID_STATUSES)}) OR (status = 'confirmed' AND NOT is_sale)))
    WHERE tenant_id = :tenant AND id = :customer
    """  # noqa: S608 - constants
)
"""A customer has spent what their paid orders hold, and what couriers kept of it. A replacement
counts before it is paid in full, because its money has left the original. An order that a program
marked as paid without a payment counts with its total."""
_TAKE_FORMER_ADDRESSES = text(
    """
    UPDATE customers t SET former_addresses = t.former_addresses || s.former_addresses,
                           moved_at = greatest(t.moved_at, s.moved_at)
    FROM customers s
    WHERE t.tenant_id = :tenant AND t.id = :target
      AND s.tenant_id = :tenant AND s.id = :source AND s.moved_at IS NOT NULL
    """
)


def address_lock_names(tenant_id: TenantId, addresses: Iterable[str]) -> list[str]:
    """Return the names of the locks on WhatsApp addresses, sorted to prevent deadlocks."""
    return [f"{tenant_id} {address}" for address in sorted(set(addresses))]


def _columns(row: Row) -> Row:
    return {name: value for name, value in row.items() if name != "addresses"}


def _to_row(customer: Customer) -> Row:
    consent = customer.marketing_consent
    return to_row(
        customer,
        customers,
        but=("total_orders", "total_spent", "former_addresses", "moved_at", "created_at"),
        addresses=customer.addresses,
        marketing_consent_source=consent and consent.source.value,
        marketing_consent_at=consent and consent.given_at,
    )


def _to_customer(row: Mapping[Any, Any]) -> Customer:
    return from_row(Customer, row, marketing_consent=to_marketing_consent(row))


def to_marketing_consent(row: Mapping[Any, Any]) -> MarketingConsent | None:
    """Read the consent columns of a customer's row."""
    if row["marketing_consent_at"] is None:
        return None
    return MarketingConsent(
        ConsentSource(row["marketing_consent_source"]), row["marketing_consent_at"]
    )


class SqlCustomerRepository(OneRowRepository[Customer]):
    """SQL repository for one tenant's customers, inside a transaction."""

    _mapping = AggregateMapping(
        table=customers, to_row=_to_row, from_row=_to_customer, missing=CustomerNotFound
    )

    async def find_by_addresses(self, addresses: Iterable[str]) -> tuple[Customer, ...]:
        wanted = sorted(set(addresses))
        await lock_names(self._connection, *address_lock_names(self._tenant_id, wanted))
        return tuple(map(self._identity_map.load, await self.owners_of(wanted)))

    async def owners_of(self, addresses: Sequence[str]) -> tuple[Customer, ...]:
        owners = select(customer_aliases.c.customer_id).where(
            customer_aliases.c.tenant_id == self._tenant_id,
            customer_aliases.c.address.in_(addresses),
        )
        return tuple(await self._read(customers.c.id.in_(owners)))

    async def record_move(self, customer: Customer, former: Sequence[str], *, at: datetime) -> None:
        await self._update_rows(
            customers, {"id": customer.id}, former_addresses=list(former), moved_at=at
        )

    async def find_former_owner(self, addresses: Sequence[str], *, at: datetime) -> Customer | None:
        had_one = customers.c.former_addresses.overlap(list(addresses))
        return await self._first((customers.c.moved_at > at) & had_one)

    async def has_address(self, address: str) -> bool:
        return bool(await self._fetch(_HAS_ADDRESS, address=address))

    async def find_by_phone(self, phone: Phone) -> Customer | None:
        found = await self._fetch(_BY_PHONE, phone=phone)
        return self.track(found[0]) if found else None

    def track(self, row: Mapping[Any, Any]) -> Customer:
        """Return the customer of a row of `CUSTOMER_COLUMNS`. Its changes are saved by `flush`."""
        return self._identity_map.load(_to_customer(row))

    async def move_addresses(self, *, source: Customer, target: Customer) -> None:
        await self._update_rows(customer_aliases, {"customer_id": source.id}, customer_id=target.id)
        await self._run(_TAKE_FORMER_ADDRESSES, source=source.id, target=target.id)
        target.take_addresses_of(source)

    async def remove(self, customer: Customer) -> None:
        await self._delete_rows(customers, id=customer.id)

    async def erase(
        self, customer: Customer, chats: Sequence[ConversationId]
    ) -> Sequence[str] | None:
        return await erase_customer_data(
            self._connection,
            self._tenant_id,
            customer.id,
            conversations=chats,
            addresses=customer.addresses,
        )

    async def count_orders(self, customer_ids: Iterable[CustomerId]) -> None:
        for customer_id in sorted(set(customer_ids)):
            params = {"tenant": self._tenant_id, "customer": customer_id}
            # lock first, so that the later count sees an order that is paid concurrently
            await self._connection.execute(_LOCK_CUSTOMER, params)
            await self._connection.execute(_COUNT_ORDERS, params)

    async def flush(self) -> list[DomainEvent]:
        for customer in self._identity_map.new():
            key = {"tenant": self._tenant_id, "id": customer.id, "version": customer.version}
            await _INSERT.fetch(self._connection, key | _to_row(customer))
            await self._save_addresses(customer, known=())
        for customer, changes, before in self._identity_map.changed():
            await self._write_changes(customers, customer, _columns(changes))
            if "addresses" in changes:
                await self._save_addresses(customer, known=before["addresses"])
        return self._identity_map.settle()

    async def _all(self, *where: Any) -> list[Customer]:
        return [self._identity_map.load(each) for each in await self._read(*where)]

    async def _read(self, *where: Any) -> Sequence[Customer]:
        query = (
            select(*CUSTOMER_COLUMNS)
            .where(customers.c.tenant_id == self._tenant_id, *where)
            .order_by(customers.c.id)
        )
        rows = (await self._connection.execute(query)).mappings()
        return [_to_customer(row) for row in rows]

    async def _save_addresses(self, customer: Customer, *, known: Sequence[str]) -> None:
        key = {"tenant": self._tenant_id, "customer": customer.id}
        if former := [address for address in known if address not in customer.addresses]:
            await _RELEASE_ADDRESSES.fetch(self._connection, key | {"addresses": former})
        for address in customer.addresses:
            if address in known:
                continue
            if not await _CLAIM_ADDRESS.fetch(self._connection, key | {"address": address}):
                raise AddressTaken
