"""Comparison of the database after a conversation with a scenario's expectations."""

import json
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

import asyncpg

from ai_platform.scenarios.scenario import ExpectedCustomer, ExpectedOrder, ExpectedState
from shared.kernel.exact import exact
from shared.kernel.ids import TenantId


def missing(wanted: Iterable[str], texts: Sequence[str]) -> list[str]:
    """Return the ``wanted`` patterns that match none of the texts."""
    return [each for each in wanted if not any(_matches(each, text) for text in texts)]


def present(unwanted: Iterable[str], texts: Sequence[str]) -> list[str]:
    """Return the ``unwanted`` patterns that match any of the texts."""
    return [each for each in unwanted if any(_matches(each, text) for text in texts)]


def _matches(wanted: str, text: str) -> bool:
    if len(wanted) > 2 and wanted.startswith("/") and wanted.endswith("/"):
        return re.search(wanted[1:-1], text, re.IGNORECASE | re.MULTILINE) is not None
    return " ".join(wanted.lower().split()) in " ".join(text.lower().split())


_CUSTOMER = """
    SELECT customers.id, customers.name, customers.address, conversations.owner
    FROM conversations JOIN customers ON customers.tenant_id = conversations.tenant_id
        AND customers.id = conversations.customer_id
    WHERE conversations.tenant_id = $1 AND conversations.address = $2
"""
_ORDERS = """
    SELECT payment_method, fulfilment_status,
           orders.id, status, total, note, delivery ->> 'method' AS method,
           delivery ->> 'address' AS address,
           delivery ->> 'recipient_name' AS recipient, delivery ->> 'scheduled_for' AS time,
           (SELECT jsonb_object_agg(sku, units) FROM (
                SELECT sku, trim_scale(sum(quantity)) AS units FROM order_lines
                WHERE order_lines.tenant_id = orders.tenant_id AND order_id = orders.id
                GROUP BY sku) AS by_sku) AS lines,
           (SELECT string_agg(jsonb_path_query_array(options, '$.choice')::text || note, ' ')
            FROM order_lines
            WHERE order_lines.tenant_id = orders.tenant_id AND order_id = orders.id) AS details,
           (SELECT jsonb_agg(jsonb_build_array(payments.status, amount) ORDER BY created_at)
            FROM payments
            WHERE payments.tenant_id = orders.tenant_id AND order_id = orders.id) AS payments
    FROM orders
    WHERE tenant_id = $1 AND customer_id = $2 AND (status = 'draft' OR NOT is_correction)
    ORDER BY created_at, id
"""
_STOCK = "SELECT sku, on_hand, reserved FROM variants WHERE tenant_id = $1"


@dataclass(frozen=True, slots=True)
class ActualState:
    """The customer, order and stock rows that a scenario can assert on."""

    customer: Mapping[str, Any]
    orders: Sequence[Mapping[str, Any]]
    stock: Mapping[str, Mapping[str, Any]]

    @classmethod
    async def read(
        cls, owner: asyncpg.Connection, tenant_id: TenantId, address: str
    ) -> ActualState:
        customer = await owner.fetchrow(_CUSTOMER, tenant_id, address)
        orders = await owner.fetch(_ORDERS, tenant_id, customer["id"]) if customer else ()
        stock = await owner.fetch(_STOCK, tenant_id)
        return cls(
            customer=customer or {},
            orders=[
                {
                    **row,
                    "lines": json.loads(row["lines"] or "{}"),
                    "payments": json.loads(row["payments"] or "[]"),
                }
                for row in orders
            ],
            stock={
                sku: {"on_hand": exact(had), "reserved": exact(held)} for sku, had, held in stock
            },
        )


def differences(expected: ExpectedState, found: ActualState) -> Iterator[str]:
    """Yield a description of each unmet expectation."""
    if expected.orders is not None:
        yield from _orders(expected.orders, [row for row in found.orders if row["lines"]])
    if expected.reserved is not None:
        held = {sku: row["reserved"] for sku, row in found.stock.items() if row["reserved"]}
        yield from _unequal("reserved", dict(expected.reserved), held)
    for sku, units in expected.on_hand.items():
        yield from _unequal(f"on hand of {sku}", units, found.stock[sku]["on_hand"])
    if expected.owner is not None:
        yield from _unequal("the conversation's owner", expected.owner, found.customer.get("owner"))
    if expected.customer is not None:
        yield from _customer(expected.customer, found.customer)


def _orders(expected: Sequence[ExpectedOrder], found: Sequence[Mapping[str, Any]]) -> Iterator[str]:
    if len(expected) != len(found):
        summary = ", ".join(f"{row['status']} {row['lines']}" for row in found) or "none"
        yield f"{len(expected)} orders expected, there are {len(found)}: {summary}"
        return
    for number, (wanted, row) in enumerate(zip(expected, found, strict=True), start=1):
        for difference in _order(wanted, row):
            yield f"order {number}: {difference}"


def _order(expected: ExpectedOrder, row: Mapping[str, Any]) -> Iterator[str]:
    yield from _unequal("status", expected.status, row["status"])
    if expected.lines is not None:
        yield from _unequal("lines", dict(expected.lines), row["lines"])
    if expected.total is not None:
        yield from _unequal("total", expected.total, row["total"])
    if expected.delivery is not None:
        yield from _unequal("delivery", expected.delivery, row["method"])
    if expected.payment_method is not None:
        yield from _unequal("payment method", expected.payment_method, row["payment_method"])
    if expected.fulfilment is not None:
        yield from _unequal("fulfilment", expected.fulfilment, row["fulfilment_status"])
    if expected.payments is not None:
        wanted = [[each.status, each.amount] for each in expected.payments]
        known = zip(row["payments"], wanted, strict=False)
        found = [[status, amount if want[1] else None] for (status, amount), want in known]
        yield from _unequal("payments", wanted, found + row["payments"][len(wanted) :])
    for name in ("address", "recipient", "time"):
        for part in missing(getattr(expected, name), [row.get(name) or ""]):
            yield f"the {name} lacks {part!r}: {row.get(name)!r}"
    for part in missing(expected.note, [row["note"], row.get("details") or ""]):
        yield f"the note lacks {part!r}: {row['note']!r}"


def _customer(expected: ExpectedCustomer, row: Mapping[str, Any]) -> Iterator[str]:
    if expected.name is not None:
        yield from _unequal("the customer's name", expected.name, row.get("name"))
    for part in missing(expected.address, [row.get("address") or ""]):
        yield f"the customer's address lacks {part!r}: {row.get('address')!r}"


def _unequal(label: str, expected: object, found: object) -> Iterator[str]:
    if expected != found:
        yield f"{label}: {expected} expected, found {found}"
