"""Localized description of a shop's shipping fees, for customers who ask before ordering.

An order's actual fee is calculated only by `pricing`.
"""

from collections.abc import Iterator, Mapping
from typing import Final

from babel.dates import format_timedelta

from commerce_agent.domain.services.pricing import ShippingRule
from commerce_agent.domain.services.shipping.couriers import COURIERS
from commerce_agent.domain.services.shipping.rules import DeliveryRules
from commerce_agent.domain.services.text.money_format import format_money
from shared.kernel.money import Money

_TEXTS: Final[Mapping[str, Mapping[str, str]]] = {
    "id": {
        "flat": "Ongkir {fee} per pesanan",
        "tier": "sampai {reach:g} km {fee}",
        "tiers": "Ongkir menurut jarak dari toko: {tiers}",
        "free_from": "tanpa ongkir mulai belanja {amount}",
        "no_pick_up": "Pesanan hanya dikirim, tidak bisa diambil sendiri.",
        "by_place": "Ongkir tergantung tujuan dan berat pesanan",
        "area": "Pengiriman hanya ke: {places}.",
        "couriers": "Kurir yang tersedia: {names}.",
        "times": "Pelanggan bisa memilih jam ambil atau antar.",
        "lead_time": "Pesan setidaknya {lead} sebelumnya.",
    },
    "en": {
        "flat": "Shipping costs {fee} per order",
        "tier": "up to {reach:g} km {fee}",
        "tiers": "Shipping costs depend on the distance from the shop: {tiers}",
        "free_from": "nothing for orders from {amount}",
        "no_pick_up": "Orders are only delivered and cannot be picked up.",
        "by_place": "Shipping costs depend on the destination and the weight",
        "area": "Delivery only to: {places}.",
        "couriers": "Available couriers: {names}.",
        "times": "Customers can choose a pick-up or delivery time.",
        "lead_time": "Orders need {lead} of notice.",
    },
}


def delivery_terms(
    rule: ShippingRule, currency: str, language: str, rules: DeliveryRules | None = None
) -> Iterator[str]:
    """Yield sentences on the fees, places and times, and on pick-up if it is not offered."""
    words = _TEXTS["en" if language == "en" else "id"]

    def money(amount: int) -> str:
        return format_money(Money(amount, currency), language)

    phrases: list[str] = []
    if rules and rules.has_fees:
        phrases.append(words["by_place"])
    elif rule.tiers:
        tiers = [words["tier"].format(reach=t.kilometres, fee=money(t.fee)) for t in rule.tiers]
        phrases.append(words["tiers"].format(tiers=", ".join(tiers)))
    elif rule.flat_fee:
        phrases.append(words["flat"].format(fee=money(rule.flat_fee)))
    if phrases and rule.free_from is not None:
        phrases.append(words["free_from"].format(amount=money(rule.free_from)))
    if phrases:
        yield f"{'; '.join(phrases)}."
    if not rule.pick_up:
        yield words["no_pick_up"]
    if rules:
        yield from _places_and_times(rules, words, language)


def _places_and_times(
    rules: DeliveryRules, words: Mapping[str, str], language: str
) -> Iterator[str]:
    if rules.area:
        yield words["area"].format(places="; ".join(rules.area.entries))
    if rules.account:
        yield words["couriers"].format(names=", ".join(COURIERS[e] for e in rules.account.couriers))
    if rules.takes_times:
        yield words["times"]
    if rules.takes_times and rules.lead_time:
        lead = format_timedelta(rules.lead_time, threshold=3, locale=language)
        yield words["lead_time"].format(lead=lead)
