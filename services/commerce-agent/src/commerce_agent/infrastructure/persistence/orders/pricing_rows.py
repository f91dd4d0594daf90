"""JSON forms of charges, discounts and an order's adjustments and refunds."""

from collections.abc import Iterable, Mapping
from dataclasses import asdict
from typing import Any, Final

from commerce_agent.domain.services.pricing import Charge, ChargeKind
from commerce_agent.domain.value_objects import pricing
from commerce_agent.infrastructure.persistence.base.identity_map import Row
from shared.kernel.money import Money
from shared.persistence.mapping import from_stored, to_stored

_DISCOUNTS: Final = frozenset({"voucher", "discount"})


def charge_rows(charges: Iterable[Charge]) -> list[Row]:
    return [
        {"kind": each.kind.value, "amount": each.amount.amount, "label": each.label}
        for each in charges
    ]


def to_charges(rows: Iterable[Mapping[str, Any]], currency: str) -> tuple[Charge, ...]:
    return tuple(
        Charge(ChargeKind(each["kind"]), Money(each["amount"], currency), each["label"])
        for each in rows
    )


def discount_row(discount: pricing.Discount) -> Row:
    """Serialize a discount with the keys that the audit log shows."""
    row: Row = asdict(discount) | {"product_ids": sorted(map(str, discount.product_ids))}
    rate: Row = row.pop("percent_off") or {"basis_points": None}
    return row | rate


def to_discount(row: Mapping[str, Any]) -> pricing.Discount:
    rate = pricing.Percent(row["basis_points"]) if row["basis_points"] else None
    return from_stored(pricing.Discount, {**row, "percent_off": rate})


def adjustments_row(adjustments: pricing.Adjustments) -> Row:
    """Serialize what is set. A discount's keys stand beside those of its voucher or reason."""
    whole = to_stored(pricing.Adjustments, adjustments, with_defaults=True)
    row = {name: value for name, value in whole.items() if value}
    for name in row.keys() & _DISCOUNTS:
        del row[name]["discount"]
        row[name] |= discount_row(getattr(adjustments, name).discount)
    return row


def to_adjustments(row: Mapping[str, Any]) -> pricing.Adjustments:
    given = {n: row[n] | {"discount": to_discount(row[n])} for n in row.keys() & _DISCOUNTS}
    return from_stored(pricing.Adjustments, {**row, **given})


def refunds_row(refunds: pricing.Refunds) -> Row:
    """Serialize what is set. Reports read the undone refunds among the others."""
    undone = [asdict(each) | {"is_undone": True} for each in refunds.undone]
    row: Row = {"done": [*refunds.done, *undone], "asked": refunds.asked, "owed": refunds.owed}
    row["is_outside_returns"] = refunds.is_outside_returns
    restock: Row = {} if refunds.restock is None else {"restock": refunds.restock}
    return {name: value for name, value in row.items() if value} | restock


def to_refunds(row: Mapping[str, Any]) -> pricing.Refunds:
    entries = row.get("done", ())
    done = [each for each in entries if "is_undone" not in each]
    undone = [each for each in entries if "is_undone" in each]
    return from_stored(pricing.Refunds, {**row, "done": done, "undone": undone})
