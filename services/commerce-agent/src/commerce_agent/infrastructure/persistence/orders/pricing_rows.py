"""JSON forms of charges, discounts and an order's terms, deal, adjustments and refunds."""

from collections.abc import Iterable, Mapping
from dataclasses import asdict
from datetime import datetime
from typing import Any, Final
from uuid import UUID

from pydantic import TypeAdapter

from commerce_agent.domain.services.pricing import NO_TERMS, Charge, ChargeKind, PriceTerms
from commerce_agent.domain.value_objects import pricing
from commerce_agent.domain.value_objects.ids import ProductId, VoucherId
from commerce_agent.domain.value_objects.orders.deals import Deal
from commerce_agent.infrastructure.persistence.base.identity_map import Row
from commerce_agent.infrastructure.persistence.catalogue.deposits import deposit_row, to_deposit
from shared.kernel.exact import exact
from shared.kernel.money import Money

_TERMS: Final = TypeAdapter(PriceTerms)
_DEAL: Final = TypeAdapter(Deal)
_CREDIT: Final = TypeAdapter(pricing.StaffCredit)
_DEPOSIT_DEAL: Final = TypeAdapter(pricing.DepositDeal)


def terms_row(terms: PriceTerms) -> Any:
    return _TERMS.dump_python(terms, mode="json", exclude_defaults=True) or None


def to_terms(row: Mapping[str, Any] | None) -> PriceTerms:
    return _TERMS.validate_python(row) if row else NO_TERMS


def deal_row(deal: Deal | None) -> Any:
    return deal and _DEAL.dump_python(deal, mode="json", exclude_none=True)


def to_deal(row: Mapping[str, Any] | None) -> Deal | None:
    return _DEAL.validate_python(row) if row else None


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
    return {
        "basis_points": discount.percent_off.basis_points if discount.percent_off else None,
        "amount_off": discount.amount_off,
        "free_shipping": discount.free_shipping,
        "max_discount": discount.max_discount,
        "min_spend": discount.min_spend,
        "product_ids": sorted(map(str, discount.product_ids)),
    }


def to_discount(row: Mapping[str, Any]) -> pricing.Discount:
    return pricing.Discount(
        percent_off=pricing.Percent(row["basis_points"]) if row["basis_points"] else None,
        amount_off=row["amount_off"],
        free_shipping=row["free_shipping"],
        max_discount=row["max_discount"],
        min_spend=row["min_spend"],
        product_ids=frozenset(ProductId(UUID(each)) for each in row["product_ids"]),
    )


def adjustments_row(adjustments: pricing.Adjustments) -> Row:
    row: Row = {}
    if voucher := adjustments.voucher:
        row["voucher"] = {"id": str(voucher.id), "code": voucher.code}
        row["voucher"] |= discount_row(voucher.discount)
    if given := adjustments.discount:
        row["discount"] = {"reason": given.reason, "actor": given.actor}
        row["discount"] |= discount_row(given.discount)
    if fee := adjustments.shipping_fee:
        row["shipping_fee"] = asdict(fee)
    if adjustments.lapsed_code:
        row["lapsed_code"] = adjustments.lapsed_code
    if adjustments.deposit:
        row["deposit"] = deposit_row(adjustments.deposit)
    if adjustments.credit:
        row["credit"] = _CREDIT.dump_python(adjustments.credit, mode="json")
    if adjustments.deposit_deal:
        row["deposit_deal"] = _DEPOSIT_DEAL.dump_python(adjustments.deposit_deal, mode="json")
    if adjustments.carried:
        row["carried"] = adjustments.carried
    if adjustments.exchange_of:
        row["exchange_of"] = adjustments.exchange_of
    return row


def to_adjustments(row: Mapping[str, Any]) -> pricing.Adjustments:
    voucher = row.get("voucher")
    given = row.get("discount")
    fee = row.get("shipping_fee")
    deposit_deal = row.get("deposit_deal")
    return pricing.Adjustments(
        voucher=voucher
        and pricing.AppliedVoucher(
            id=VoucherId(UUID(voucher["id"])), code=voucher["code"], discount=to_discount(voucher)
        ),
        discount=given
        and pricing.StaffDiscount(
            discount=to_discount(given), reason=given["reason"], actor=given["actor"]
        ),
        shipping_fee=fee and pricing.StaffShippingFee(**fee),
        lapsed_code=row.get("lapsed_code", ""),
        deposit=to_deposit(row.get("deposit")),
        credit=_CREDIT.validate_python(row["credit"]) if "credit" in row else None,
        deposit_deal=deposit_deal and _DEPOSIT_DEAL.validate_python(deposit_deal),
        carried=row.get("carried", 0),
        exchange_of=row.get("exchange_of", ""),
    )


def refunds_row(refunds: pricing.Refunds) -> Row:
    done = [
        {"at": each.at.isoformat(), "shares": [asdict(share) for share in each.shares]}
        | ({"is_exchange": True} if each.is_exchange else {})
        | ({"is_credit": True} if each.is_credit else {})
        | ({"return_id": str(each.return_id)} if each.return_id else {})
        | ({"id": str(each.id)} if each.id else {})
        | ({"is_outside_returns": True} if each.is_outside_returns else {})
        | ({"is_undone": True} if each in refunds.undone else {})
        for each in (*refunds.done, *refunds.undone)
    ]
    row: Row = {"done": done, "asked": refunds.asked, "owed": list(map(asdict, refunds.owed))}
    row["is_outside_returns"] = refunds.is_outside_returns
    restock: Row = {} if refunds.restock is None else {"restock": refunds.restock}
    return {name: value for name, value in row.items() if value} | restock


def to_refunds(row: Mapping[str, Any]) -> pricing.Refunds:
    entries = row.get("done", ())
    return pricing.Refunds(
        done=tuple(_to_refund(each) for each in entries if "is_undone" not in each),
        undone=tuple(_to_refund(each) for each in entries if "is_undone" in each),
        asked={item: exact(quantity) for item, quantity in row.get("asked", {}).items()},
        owed=tuple(_to_share(share) for share in row.get("owed", ())),
        restock=row.get("restock"),
        is_outside_returns=row.get("is_outside_returns", False),
    )


def _to_share(row: Mapping[str, Any]) -> pricing.Share:
    quantities = {name: exact(row[name]) for name in ("quantity", "restocked") if name in row}
    return pricing.Share(**{**row, **quantities})


def _to_refund(row: Mapping[str, Any]) -> pricing.Refund:
    return pricing.Refund(
        tuple(_to_share(share) for share in row["shares"]),
        datetime.fromisoformat(row["at"]),
        row.get("is_exchange", False),
        row.get("is_credit", False),
        UUID(row["return_id"]) if "return_id" in row else None,
        UUID(row["id"]) if "id" in row else None,
        row.get("is_outside_returns", False),
    )
