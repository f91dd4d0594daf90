"""Localized texts about payment methods: their names, the choice, and how to pay."""

from collections.abc import Iterator, Sequence
from typing import Final

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.payments.rules import Obstacle, PaymentOffer
from commerce_agent.domain.services.payments.unique_codes import coded_amounts
from commerce_agent.domain.services.text.money_format import format_money
from commerce_agent.domain.value_objects.payment_settings import PaymentSettings
from commerce_agent.domain.value_objects.payments import PaymentMethod
from shared.kernel.money import Money

_NAMES: Final = {
    "id": {
        PaymentMethod.LINK: "link pembayaran",
        PaymentMethod.BANK_TRANSFER: "transfer bank",
        PaymentMethod.QRIS: "QRIS",
        PaymentMethod.CASH: "tunai saat ambil",
        PaymentMethod.DYNAMIC_QRIS: "QRIS otomatis",
        PaymentMethod.COD: "COD",
    },
    "en": {
        PaymentMethod.LINK: "payment link",
        PaymentMethod.BANK_TRANSFER: "bank transfer",
        PaymentMethod.QRIS: "QRIS",
        PaymentMethod.CASH: "cash at pick-up",
        PaymentMethod.DYNAMIC_QRIS: "instant QRIS",
        PaymentMethod.COD: "COD",
    },
}
_TEXTS: Final[dict[str, dict[str, str]]] = {
    "id": {
        "method": "Cara bayar: {method}",
        "others": "Bisa juga {methods}; tinggal sebut saja.",
        "or": " atau ",
        "either_qris": "QRIS (biasa atau otomatis)",
        "refused": "⚠️ Pesanan ini tidak bisa dibayar dengan {method}{why}.",
        Obstacle.OVER_LIMIT: ", karena batasnya {limit}",
        Obstacle.OUTSIDE_AREA: ", karena hanya untuk wilayah {area}",
        Obstacle.UNCLEAR_ADDRESS: " sebelum kami tahu kecamatan dan kota tujuannya",
        Obstacle.COURIER_TAKES_NO_CASH: ", karena layanan kurir ini tidak menerima COD",
        Obstacle.NEEDS_DEPOSIT: ", karena perlu pembayaran di muka",
        "deposit": "💳 DP pesanan *{number}*: *{amount}*",
        "rest": "💳 Pelunasan pesanan *{number}*: *{amount}*",
        "on_delivery": "saat pesanan diterima",
        "at_pick_up": "saat pesanan diambil",
        "rest_then": "Sisanya {amount} dibayar tunai {when}.",
        "at_shop": "Bayar tunai di toko.",
        "deposit_terms": "{orders}{scope} cukup dibayar DP {deposit} dulu, sisanya menyusul.",
        "any_order": "Pesanan",
        "made_to_order": "Pesanan pre-order",
        "deposit_from": " mulai {minimum}",
        "down": "⚠️ Maaf, {method} sedang gangguan.",
        "no_code": "⚠️ Maaf, {method} tidak bisa dipakai untuk pembayaran ini.",
        "later": "Begitu pulih, cara bayarnya kami kirim di sini.",
        "staff": "Tim kami sudah diberi tahu dan akan membantu pembayarannya.",
        "head": "💳 Pembayaran pesanan *{number}*: *{amount}*",
        PaymentMethod.BANK_TRANSFER: "Transfer ke:",
        PaymentMethod.QRIS: "Pindai kode QRIS kami, lalu masukkan nominalnya.",
        PaymentMethod.CASH: "Bayar tunai di toko saat mengambil pesanan.",
        PaymentMethod.COD: "Bayar tunai ke kurir saat pesanan tiba.",
        "account": "{bank} *{number}* a.n. {holder}",
        "exact": "Nominalnya harus persis, sampai angka terakhir.",
        "until": "Bayar sebelum {until}.",
        "proof": "Setelah itu kirim foto buktinya di sini ya.",
        "on_request": "Untuk membayar lewat {methods}, balas pesan ini ya.",
        "terms": "Pembayaran bisa lewat {methods}.",
        "cod_fee": "Biaya COD {fee}.",
        "cod_rate": "{rate} dari total",
        "cod_limit": "COD untuk pesanan sampai {limit}.",
        "cod_area": "COD hanya untuk wilayah {area}.",
    },
    "en": {
        "method": "Payment: {method}",
        "others": "You can also pay by {methods}; just say so.",
        "or": " or ",
        "either_qris": "QRIS (regular or instant)",
        "refused": "⚠️ This order cannot be paid by {method}{why}.",
        Obstacle.OVER_LIMIT: ", as the limit is {limit}",
        Obstacle.OUTSIDE_AREA: ", which is only for {area}",
        Obstacle.UNCLEAR_ADDRESS: " until we know the district and city of the address",
        Obstacle.COURIER_TAKES_NO_CASH: ", as this courier service collects no cash",
        Obstacle.NEEDS_DEPOSIT: ", as it needs a payment in advance",
        "deposit": "💳 Deposit for order *{number}*: *{amount}*",
        "rest": "💳 Rest of order *{number}*: *{amount}*",
        "on_delivery": "on delivery",
        "at_pick_up": "on pick-up",
        "rest_then": "Pay the rest, {amount}, in cash {when}.",
        "at_shop": "Pay in cash at the shop.",
        "deposit_terms": "{orders}{scope} need a deposit of {deposit}, and the rest is paid later.",
        "any_order": "Orders",
        "made_to_order": "Orders of made-to-order items",
        "deposit_from": " from {minimum}",
        "down": "⚠️ Sorry, we cannot take payment by {method} right now.",
        "no_code": "⚠️ Sorry, {method} cannot be used for this payment.",
        "later": "We will send the details here as soon as it works again.",
        "staff": "Our team has been told and will help you pay.",
        "head": "💳 Payment of order *{number}*: *{amount}*",
        PaymentMethod.BANK_TRANSFER: "Transfer to:",
        PaymentMethod.QRIS: "Scan our QRIS code and enter the amount.",
        PaymentMethod.CASH: "Pay in cash at the shop when you pick it up.",
        PaymentMethod.COD: "Pay the courier in cash when it arrives.",
        "account": "{bank} *{number}*, account name {holder}",
        "exact": "Please pay this exact amount, down to the last digit.",
        "until": "Please pay before {until}.",
        "proof": "Then send a photo of the receipt here.",
        "on_request": "To pay by {methods}, reply to this message.",
        "terms": "You can pay by {methods}.",
        "cod_fee": "The COD fee is {fee}.",
        "cod_rate": "{rate} of the total",
        "cod_limit": "COD is for orders up to {limit}.",
        "cod_area": "COD is only for {area}.",
    },
}
_MAX_AREA_NAMES: Final = 8


def method_name(method: PaymentMethod, language: str) -> str:
    if method.bank:
        return f"virtual account {method.bank}"
    return _NAMES.get(language, _NAMES["id"])[method]


def method_line(method: PaymentMethod, language: str) -> str:
    """Format the line of a bill that names the payment method."""
    return _words(language)["method"].format(method=method_name(method, language))


def offer_text(offer: PaymentOffer, currency: str, language: str) -> str:
    """Format why the wanted method was not used, and the other methods that the order can have."""
    lines = (refusal_text(offer, currency, language), other_methods_text(offer, currency, language))
    return "\n".join(filter(None, lines))


def refusal_text(offer: PaymentOffer, currency: str, language: str) -> str:
    """Format why the wanted method was not used. Empty if it was."""
    if offer.refused is None:
        return ""
    words = _words(language)
    method, obstacle = offer.refused
    reason = words.get(obstacle, "").format(**_cod_values(offer.settings, currency, language))
    return words["refused"].format(method=method_name(method, language), why=reason)


def other_methods_text(offer: PaymentOffer, currency: str, language: str) -> str:
    """Format the other methods that the order can have. Empty if there are none."""
    fee = _cod_values(offer.settings, currency, language)["fee"]
    names = [
        name + (f" (+{fee})" if offer.settings.fee(method) else "")
        for method, name in _names(offer.alternatives, language).items()
    ]
    return _words(language)["others"].format(methods=_either(names, language)) if names else ""


def offers_other_methods(message: str) -> bool:
    """Check whether a message of the shop contains `other_methods_text`."""
    endings = (words["others"].partition("{methods}")[2] for words in _TEXTS.values())
    return any(ending in message for ending in endings)


def unavailable_line(method: PaymentMethod | None, language: str) -> str:
    """Format the line that says that an order's method does not work now."""
    name = method_name(method or PaymentMethod.LINK, language)
    return _words(language)["down"].format(method=name)


def no_code_line(method: PaymentMethod, language: str) -> str:
    """Format the line above a link that replaces a code: its bank is down or refuses the amount."""
    return _words(language)["no_code"].format(method=method_name(method, language))


def fallback_text(order: Order, offer: PaymentOffer, language: str, *, is_outage: bool) -> str:
    """Format what a customer can do whose order got no link or code."""
    words = _words(language)
    first = unavailable_line(order.payment_method, language)
    rest = offer_text(offer, order.currency, language) or words["staff"]
    return f"{first} {words['later']}\n{rest}" if is_outage else f"{first}\n{rest}"


def staff_will_help_line(language: str) -> str:
    """Format the line that says that staff will tell the customer how to pay."""
    return _words(language)["staff"]


def payment_head(order: Order, amount: Money, language: str) -> str:
    """Format the line that asks for an amount: the deposit, the rest or the total."""
    key = (
        "deposit" if amount.amount < order.outstanding.amount else "rest" if order.paid else "head"
    )
    words = _words(language)
    head = words[key].format(number=order.number, amount=format_money(amount, language))
    if key != "deposit" or not order.pays_rest_on_delivery:
        return head
    rest = format_money(Money(order.outstanding.amount - amount.amount, order.currency), language)
    when = agreed_delivery_time(order, language)
    return f"{head}. {words['rest_then'].format(amount=rest, when=when)}"


def agreed_delivery_time(order: Order, language: str) -> str:
    """Format "on delivery" or "on pick-up"."""
    return _words(language)["at_pick_up" if order.is_pick_up else "on_delivery"]


def instructions_text(order: Order, settings: PaymentSettings, language: str, *, until: str) -> str:
    """Format how to pay an order whose method needs no provider. ``until`` may be empty."""
    method = order.payment_method
    words = _words(language)
    assert method is not None
    is_apart = method.is_paid_at_hand_over and (order.is_deposit_due or order.adjustments.credit)
    lines = [payment_head(order, order.due_now, language), words["at_shop" if is_apart else method]]
    if method is PaymentMethod.BANK_TRANSFER:
        lines += account_lines(settings, language)
    if order.due_now.amount in coded_amounts(order):
        lines.append(words["exact"])
    if method.needs_proof:
        lines.append(f"{until and words['until'].format(until=until)} {words['proof']}".strip())
    return "\n".join(lines)


def either_method(methods: Sequence[PaymentMethod], language: str) -> str:
    """Name methods as alternatives."""
    return _either(list(_names(methods, language).values()), language)


def ways_to_pay(settings: PaymentSettings, language: str) -> Iterator[str]:
    """Yield how to pay the shop for any order, with its account numbers."""
    words = _words(language)
    if PaymentMethod.BANK_TRANSFER in settings.methods:
        yield words[PaymentMethod.BANK_TRANSFER]
        yield from account_lines(settings, language)
    if PaymentMethod.QRIS in settings.methods:
        yield words[PaymentMethod.QRIS]
    if any(method.needs_proof for method in settings.methods):
        yield words["proof"]
    if PaymentMethod.CASH in settings.methods:
        yield words["at_shop"]
    if by_provider := [method for method in settings.methods if method.needs_provider]:
        yield words["on_request"].format(methods=either_method(by_provider, language))


def account_lines(settings: PaymentSettings, language: str) -> list[str]:
    line = _words(language)["account"]
    return [
        line.format(bank=account.bank, number=account.number, holder=account.holder)
        for account in settings.bank_accounts
    ]


def payment_terms(settings: PaymentSettings, currency: str, language: str) -> Iterator[str]:
    """Yield the shop's methods as a policy, for customers who ask before ordering.

    Account numbers are left out: only code sends them, with an order.
    """
    words = _words(language)
    cod = settings.cod
    deposits = settings.deposits
    takes_advance = not all(each.is_paid_at_hand_over for each in settings.methods)
    if (rule := deposits.rule) and rule.percent != 100 and takes_advance:
        minimum = format_money(Money(deposits.min_total, currency), language)
        fixed = format_money(Money(rule.amount or 0, currency), language)
        yield words["deposit_terms"].format(
            orders=words["made_to_order" if deposits.made_to_order_only else "any_order"],
            scope=words["deposit_from"].format(minimum=minimum) if deposits.min_total else "",
            deposit=f"{rule.percent}%" if rule.percent else fixed,
        )
    if settings.is_link_only:
        return
    names = list(_names(settings.methods, language).values())
    keys = ["terms"]
    if PaymentMethod.COD in settings.methods:
        terms = {"cod_fee": cod.fee or cod.rate, "cod_limit": cod.limit, "cod_area": cod.area}
        keys += [key for key, value in terms.items() if value]
    values = _cod_values(settings, currency, language) | {"methods": _either(names, language)}
    yield " ".join(words[key].format(**values) for key in keys)


def _names(methods: Sequence[PaymentMethod], language: str) -> dict[PaymentMethod, str]:
    """Name the methods, with one entry for QRIS, and one such as "virtual account BCA/BNI"."""
    accounts = [each for each in methods if each.bank]
    names = {each: method_name(each, language) for each in methods if each not in accounts[1:]}
    for other in accounts[1:]:
        names[accounts[0]] += f"/{other.bank}"
    if PaymentMethod.QRIS in names and PaymentMethod.DYNAMIC_QRIS in names:
        names[PaymentMethod.QRIS] = _words(language)["either_qris"]
        del names[PaymentMethod.DYNAMIC_QRIS]
    return names


def _cod_values(settings: PaymentSettings, currency: str, language: str) -> dict[str, str]:
    cod = settings.cod
    more = ", …" if len(cod.area.entries) > _MAX_AREA_NAMES else ""
    fixed = format_money(Money(cod.fee, currency), language)
    rate = _words(language)["cod_rate"].format(rate=cod.rate)
    return {
        "fee": " + ".join(text for text, value in ((fixed, cod.fee), (rate, cod.rate)) if value),
        "limit": format_money(Money(cod.limit or 0, currency), language),
        "area": ", ".join(cod.area.entries[:_MAX_AREA_NAMES]) + more,
    }


def _either(names: list[str], language: str) -> str:
    return _words(language)["or"].join(filter(None, (", ".join(names[:-1]), names[-1])))


def _words(language: str) -> dict[str, str]:
    return _TEXTS.get(language, _TEXTS["id"])
