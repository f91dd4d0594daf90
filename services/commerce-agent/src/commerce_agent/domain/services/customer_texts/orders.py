"""Localized order texts: basket, recap with its buttons, confirmation and status.

Only this code words them, so an amount in a chat always matches the order.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import datetime
from typing import Final
from zoneinfo import ZoneInfo

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.line import OrderLine, PriceChange
from commerce_agent.domain.entities.payments.proof import Proof
from commerce_agent.domain.services.customer_texts.delivery import (
    date_text,
    detail_lines,
    people_lines,
    time_lines,
)
from commerce_agent.domain.services.customer_texts.open_lines import open_lines_text
from commerce_agent.domain.services.customer_texts.payment_methods import (
    agreed_delivery_time,
    method_line,
    method_name,
    other_methods_text,
    payment_head,
    refusal_text,
)
from commerce_agent.domain.services.customer_texts.prices import lower_price_text, ready_lines
from commerce_agent.domain.services.customer_texts.proofs import placed_line
from commerce_agent.domain.services.customer_texts.system import language_of
from commerce_agent.domain.services.customer_texts.vouchers import voucher_notice
from commerce_agent.domain.services.orders.recap_content import recap_content
from commerce_agent.domain.services.payments.deposits import dues_of
from commerce_agent.domain.services.payments.rules import PaymentOffer
from commerce_agent.domain.services.pricing import Charge, ChargeKind, sum_of
from commerce_agent.domain.services.text.money_format import format_money
from commerce_agent.domain.value_objects.catalogue.options import options_text
from commerce_agent.domain.value_objects.delivery import Delivery, DeliveryMethod
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus, OrderStatus
from commerce_agent.domain.value_objects.orders.recap_content import RecapContent
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.domain.value_objects.replies import Question
from shared.channels.choices import Choice, Choices
from shared.kernel.money import Money

_MAX_RECEIPT_LINES_LENGTH: Final = 2500
_MAX_CHANGED_ITEMS: Final = 4
_SENT: Final = (FulfilmentStatus.SHIPPED, FulfilmentStatus.DELIVERED)
_TEXTS: Final = {
    "id": {
        "basket": "🛒 *Keranjang*",
        "basket_empty": "🛒 Keranjang kosong.",
        "recap": "🧾 *Ringkasan pesanan*",
        "changed": "🧾 *Perubahan:* {changes}",
        "removed": "tanpa {name}",
        "not_found": "⚠️ {count} barang di daftar tidak kami temukan",
        "subtotal": "Subtotal: {amount}",
        "total": "*Total: {amount}*",
        "included": "Sudah termasuk {charge}",
        "shipping": "Dikirim ke: {address}",
        "courier": "Kurir: {name}",
        "free_shipping": "Ongkir: gratis",
        "pin": "📍 Memakai titik peta yang dikirim",
        "pick_up": "Diambil di toko",
        "point": "Titik di peta",
        "note": "Catatan: {note}",
        "repriced": "⚠️ Harga {name} berubah dari {was} menjadi {now}.",
        "same_as": "⚠️ Barang yang sama sudah dipesan di {number}. Ini pesanan tambahan.",
        "ask": "Balas *YA* untuk memesan.",
        "placed": "✅ Pesanan *{number}* sudah kami catat.\nTotal: {total}",
        "hold": "Barangnya kami simpan sampai {until}.",
        "pay_on": "Dibayar paling lambat {day}",
        "how": "💳 *Cara bayar*",
        "nothing_due": "Tidak ada yang perlu dibayar. Pesanannya segera kami siapkan.",
        "order": "📦 Pesanan *{number}*: {status}",
        "order_short": "*{number}* – {total} – {status}",
        "tracking": "Nomor resi: {tracking}",
        "cancelled": "Pesanan *{number}* dibatalkan.",
        "called_off": "Permintaan batal untuk pesanan *{number}* sudah kami catat. Mohon jangan "
        "dibayar lagi; kami masih memastikan ke penyedia pembayaran.",
        "replaces": "Menggantikan pesanan {number}.",
        "corrects": "Perubahan untuk pesanan *{number}*",
        "ask_to_correct": "Balas *YA* untuk mengubah pesanan.",
        "corrected": "✅ Pesanan *{number}* sudah kami ubah:",
        "change_dropped": "Perubahannya dibatalkan. Pesanan *{number}* tidak kami ubah.",
        "receipt": "*Struk {number}*",
        "items": "{count} barang",
        "paid_with": "Lunas: {method}",
        "basket_cancelled": "Keranjangnya sudah dikosongkan.",
        "no_orders": "Belum ada pesanan.",
        "proof_waits": "bukti pembayarannya sedang kami cek",
        "cash_due": "{status}, dibayar saat diterima",
        "noted": "sudah kami catat",
        "ready": "siap diambil",
        "reversed": "batal, karena pembayarannya ditarik lagi",
        "reversed_sent": "{status}, tetapi pembayarannya tidak jadi kami terima",
        "pay": "{head}\n{url}\nBayar sebelum {until}.",
        "received": "Sudah dibayar: {amount}",
        "deposit": "*DP sekarang: {amount}*",
        "later": "Sisa, dibayar nanti: {amount}",
        "on_delivery": "Sisa, dibayar tunai {when}: {amount}",
        "by_day": "Sisa, dibayar paling lambat {day}: {amount}",
        "rest": "Sisa yang perlu dibayar: {amount}",
        "owes": "{status}, sisa pembayaran {amount}",
    },
    "en": {
        "basket": "🛒 *Your basket*",
        "basket_empty": "🛒 Your basket is empty.",
        "recap": "🧾 *Your order*",
        "changed": "🧾 *Changed:* {changes}",
        "removed": "without {name}",
        "not_found": "⚠️ We could not find {count} of the listed items",
        "subtotal": "Subtotal: {amount}",
        "total": "*Total: {amount}*",
        "included": "Includes {charge}",
        "shipping": "Ship to: {address}",
        "courier": "Courier: {name}",
        "free_shipping": "Shipping: free",
        "pin": "📍 Using the map pin that you sent",
        "pick_up": "You pick it up at the shop",
        "point": "Point on the map",
        "note": "Note: {note}",
        "repriced": "⚠️ The price of {name} has changed from {was} to {now}.",
        "same_as": "⚠️ Order {number} already has the same goods. This would be another order.",
        "ask": "Reply *YES* to order.",
        "placed": "✅ We have your order *{number}*.\nTotal: {total}",
        "hold": "We keep it for you until {until}.",
        "pay_on": "To be paid by {day}",
        "how": "💳 *How to pay*",
        "nothing_due": "There is nothing to pay. We are getting it ready.",
        "order": "📦 Order *{number}*: {status}",
        "order_short": "*{number}* – {total} – {status}",
        "tracking": "Tracking number: {tracking}",
        "cancelled": "Order *{number}* is cancelled.",
        "called_off": "We have noted that order *{number}* is to be cancelled. Please do not pay "
        "it any more; we are still checking with the payment provider.",
        "replaces": "Replaces order {number}.",
        "corrects": "Change to order *{number}*",
        "ask_to_correct": "Reply *YES* to change the order.",
        "corrected": "✅ We have changed order *{number}*:",
        "change_dropped": "The change is cancelled. We have left order *{number}* as it was.",
        "receipt": "*Receipt {number}*",
        "items": "{count} items",
        "paid_with": "Paid in full: {method}",
        "basket_cancelled": "Your basket is empty again.",
        "no_orders": "There are no orders yet.",
        "proof_waits": "we are checking your proof of payment",
        "cash_due": "{status}, to be paid when you get it",
        "noted": "placed",
        "ready": "ready for pick-up",
        "reversed": "called off, as its payment was taken back",
        "reversed_sent": "{status}, but we do not have its payment",
        "pay": "{head}\n{url}\nPlease pay before {until}.",
        "received": "Paid so far: {amount}",
        "deposit": "*Deposit now: {amount}*",
        "later": "Rest, to pay later: {amount}",
        "on_delivery": "Rest, in cash {when}: {amount}",
        "by_day": "Rest, to pay by {day}: {amount}",
        "rest": "Still to pay: {amount}",
        "owes": "{status}, {amount} still to pay",
    },
}
_STATUS: Final = {
    "id": {
        OrderStatus.DRAFT: "masih di keranjang",
        OrderStatus.CONFIRMED: "menunggu pembayaran",
        OrderStatus.PAID: "sudah dibayar",
        OrderStatus.PROCESSING: "sedang disiapkan",
        OrderStatus.SHIPPED: "dalam pengiriman",
        OrderStatus.DELIVERED: "sudah diterima",
        OrderStatus.CANCELLED: "dibatalkan",
        OrderStatus.EXPIRED: "kedaluwarsa karena belum dibayar",
        OrderStatus.REFUNDED: "dananya sudah dikembalikan",
    },
    "en": {
        OrderStatus.DRAFT: "still in the basket",
        OrderStatus.CONFIRMED: "waiting for payment",
        OrderStatus.PAID: "paid",
        OrderStatus.PROCESSING: "being prepared",
        OrderStatus.SHIPPED: "on its way",
        OrderStatus.DELIVERED: "delivered",
        OrderStatus.CANCELLED: "cancelled",
        OrderStatus.EXPIRED: "expired, as it was not paid in time",
        OrderStatus.REFUNDED: "refunded",
    },
}
_FEES: Final = {
    "id": {
        ChargeKind.SHIPPING: "Ongkir",
        ChargeKind.SERVICE: "Biaya layanan",
        ChargeKind.DISCOUNT: "Potongan",
        ChargeKind.SHIPPING_DISCOUNT: "Potongan ongkir",
        ChargeKind.TAX: "Pajak",
        ChargeKind.PAYMENT_FEE: "Biaya pembayaran",
        ChargeKind.UNIQUE_AMOUNT: "Kode unik",
        ChargeKind.ROUNDING: "Pembulatan",
    },
    "en": {
        ChargeKind.SHIPPING: "Shipping",
        ChargeKind.SERVICE: "Service fee",
        ChargeKind.DISCOUNT: "Discount",
        ChargeKind.SHIPPING_DISCOUNT: "Shipping discount",
        ChargeKind.TAX: "Tax",
        ChargeKind.PAYMENT_FEE: "Payment fee",
        ChargeKind.UNIQUE_AMOUNT: "Unique code",
        ChargeKind.ROUNDING: "Rounding",
    },
}


def basket_text(order: Order, language: str) -> str:
    """Format the basket with its discounts, but without fees, which are not calculated yet."""
    words = _words(language)
    if not order.lines:
        return words["basket_empty"]
    subtotal = words["subtotal"].format(amount=format_money(order.subtotal, language))
    discounts = [each for each in order.charges if each.kind is ChargeKind.DISCOUNT]
    off = _charges(order, discounts, language)
    head = (words["basket"], *_replaces(order, language))
    lacking = [open_lines_text(order.open_lines, language)] if order.open_lines else []
    return "\n".join((*head, *_lines(order.lines, language), subtotal, *off, *lacking))


def recap_text(
    order: Order,
    repriced: Sequence[PriceChange],
    language: str,
    payment: PaymentOffer | None = None,
    *,
    since: RecapContent | None = None,
    same_as: str | None = None,
) -> str:
    """Format the recap and the request to confirm it. Call it after `Order.show`.

    It has at most seven lines beside its items. Only warnings about this showing come on top.
    ``since`` is the recap that the customer has read. A small change to it takes one line.
    ``same_as`` is the number of her recent order with the same goods.
    """
    assert order.shown is not None
    words = _words(language)
    warnings = [
        words["repriced"].format(
            name=change.line.label,
            was=change.line.unit.format_price(change.line.unit_price, language),
            now=change.line.unit.format_price(change.price, language),
        )
        for change in repriced
    ]
    warnings.append(voucher_notice(order, language))
    if same_as:
        warnings.append(words["same_as"].format(number=same_as))
    others = ""
    if payment is not None:
        warnings.append(refusal_text(payment, order.currency, language))
        others = other_methods_text(payment, order.currency, language)

    ask = words["ask_to_correct" if order.is_correction else "ask"]
    changes = changes_text(order, since, language) if since else ""
    if changes:
        head = words["changed"].format(changes=changes)
        recap = _one_line(head, _total(order, language), others, ask)
    else:
        head = _one_line(words["recap"], *_replaces(order, language))
        recap = "\n".join((head, *_bill(order, language, others), ask))
    return "\n\n".join(filter(None, ("\n".join(filter(None, warnings)), recap)))


def changes_text(order: Order, before: RecapContent, language: str) -> str:
    """Format what differs from an earlier recap. Empty if nothing does, or a line cannot say it."""
    now = recap_content(order)
    changed = [line for line in now.lines if line not in before.lines]
    kept_ids = {line.id for line in now.lines}
    removed = [line.name for line in before.lines if line.id not in kept_ids]
    if len(changed) + len(removed) > _MAX_CHANGED_ITEMS:
        return ""
    # Only options or a note tell lines of one name apart.
    names = [*removed, *(line.name for line in now.lines)]
    named = [*removed, *(line.name for line in changed)]
    if not all(removed) or any(names.count(name) > 1 for name in named):
        return ""

    parts = [_words(language)["removed"].format(name=name) for name in removed]
    parts += [_item(order.line(line.id), language) for line in changed]
    if now.delivery != before.delivery:
        parts += [_place_and_time(order, language), *_replaces(order, language)]
    if now.details != before.details:
        parts.append(_details(order, language))
    if now.payment_method != before.payment_method:
        parts.append(_payment(order, language))
    if not all(parts):  # a detail was taken out
        return ""
    return _one_line(*parts, _fees(order, language) if now.charges != before.charges else "")


def corrected_text(order: Order, before: Order | None, language: str) -> str:
    """Format what a correction has changed since ``before``, or else the whole order."""
    head = _words(language)["corrected"].format(number=order.number)
    changes = changes_text(order, recap_content(before), language) if before else ""
    if before and changes:
        total = "" if order.total == before.total else _total(order, language)
        return f"{head} {_one_line(changes, total)}"
    return "\n".join((head, *_bill(order, language)))


def not_found_text(count: int, names: Sequence[str], language: str) -> str:
    """Format the warning that so many lines of a list are missing, with those that have a name."""
    warning = _words(language)["not_found"].format(count=count)
    quoted = ", ".join(f"“{name}”" for name in names)
    return f"{warning}: {quoted}." if names else f"{warning}."


def placed_text(
    order: Order,
    language: str,
    *,
    timezone: str,
    now: datetime,
    steps: str = "",
    proofs: Sequence[Proof] = (),
    shop_address: str = "",
) -> str:
    """Format an order confirmation: number, total, deadline and, with ``steps``, how to pay.

    The steps of a payment in advance state the deadline themselves. While staff check a proof that
    may pay the order, which ``proofs`` lists, nothing is asked for.
    """
    words = _words(language)
    is_checking = order.status is OrderStatus.CONFIRMED and bool(order.proof_at or proofs)
    lines = [
        words["placed"].format(number=order.number, total=format_money(order.total, language)),
        *(() if is_checking else _dues(order, language)),
        *_replaces(order, language),
        *ready_lines(order, language),
        *(detail_lines(order.delivery, language) if order.delivery else ()),
    ]
    if shop_address and order.is_pick_up and order.is_in_shop:
        lines.append(f"{words['pick_up']}: {shop_address}")
    if order.note:
        lines.append(words["note"].format(note=order.note))
    if is_checking:
        return "\n".join((*lines, "", placed_line(proofs, language)))
    if order.status.is_paid:
        lines.append(words["nothing_due"])
    elif (deadline := order.deadline_ahead(now)) and order.payment_method is not PaymentMethod.COD:
        until = deadline_text(deadline, language, timezone=timezone, now=now)
        if not steps or order.is_paid_at_hand_over:
            lines.append(words["hold"].format(until=until))
    return "\n".join((*lines, "", words["how"], steps) if steps else lines)


def order_text(order: Order, language: str, *, is_brief: bool = False) -> str:
    """Format one order with its status and bill. If ``is_brief``, a parcel gets no bill."""
    words = _words(language)
    head = words["order"].format(number=order.number, status=status_text(order, language))
    tracking = words["tracking"].format(tracking=order.tracking) if order.tracking else ""
    bill = list(_bill(order, language))
    if is_brief and order.fulfilment_status in _SENT and not order.is_pick_up:
        total = words["total"].format(amount=format_money(order.total, language))
        bill = [total] if order.awaits_cash and not order.is_paid_by_customer else []
    return "\n".join(filter(None, (head, tracking, *bill)))


def receipt_text(order: Order, language: str, *, method: str, paid_at: str) -> str:
    """Format a paid order's receipt. Lines that would not fit in one message are only counted."""
    words = _words(language)
    lines = "\n".join(_lines(order.lines, language))
    if len(lines) > _MAX_RECEIPT_LINES_LENGTH:
        count = sum(line.item_count for line in order.lines)
        lines = words["items"].format(count=count)
    paid = words["paid_with"].format(method=", ".join(filter(None, (method, paid_at))))
    head = words["receipt"].format(number=order.number)
    return "\n".join((head, lines, *_totals(order, language), paid))


def line_text(line: OrderLine, language: str) -> str:
    """Format a line without its price: ``0,25 kg × Telur``."""
    return f"{line.unit.format(line.quantity, language)} × {line.label}"


def orders_text(orders: Sequence[Order], language: str) -> str:
    """Format a list of orders, one per line."""
    words = _words(language)
    lines = (
        words["order_short"].format(
            number=order.number,
            total=format_money(order.total, language),
            status=status_text(order, language),
        )
        for order in orders
    )
    return "\n".join(lines) or words["no_orders"]


def cancelled_text(order: Order, language: str) -> str:
    """Format the message for a completed or pending cancellation."""
    if order.replaces_number and not order.number:
        return _words(language)["change_dropped"].format(number=order.replaces_number)
    key = "cancelled" if order.number else "basket_cancelled"
    if order.status is not OrderStatus.CANCELLED:
        key = "called_off"
    return _words(language)[key].format(number=order.number)


def pay_text(order: Order, language: str, *, amount: Money, url: str, until: str) -> str:
    """Format the payment link with the amount and the deadline."""
    return _words(language)["pay"].format(
        head=payment_head(order, amount, language), url=url, until=until
    )


def status_text(order: Order, language: str) -> str:
    words = _words(language)
    statuses = _STATUS.get(language, _STATUS["id"])
    if order.is_reversed and order.fulfilment_status in _SENT:
        progress = OrderStatus(order.fulfilment_status.value)
        return words["reversed_sent"].format(status=statuses[progress])
    if order.is_reversed:
        return words["reversed"]
    is_waiting = order.status in (OrderStatus.CONFIRMED, OrderStatus.EXPIRED)
    if order.proof_at is not None and is_waiting and order.unpaid_progress is None:
        return words["proof_waits"]
    if order.owes_rest:
        stage = order.unpaid_progress
        status = statuses[stage] if stage else words["noted"]
        if stage is OrderStatus.SHIPPED and order.is_pick_up:
            status = words["ready"]
        return words["owes"].format(status=status, amount=format_money(order.amount_due, language))
    if order.unpaid_progress is OrderStatus.SHIPPED and order.payment_method is PaymentMethod.CASH:
        return words["cash_due"].format(status=words["ready"])
    if order.unpaid_progress is OrderStatus.DELIVERED or order.is_covered:
        return statuses[OrderStatus(order.fulfilment_status.value)]
    if order.awaits_cash:
        step = order.unpaid_progress
        return words["cash_due"].format(status=statuses[step] if step else words["noted"])
    return statuses[order.status]


def point_text(language: str) -> str:
    """Return the label for an address that has only coordinates."""
    return _words(language)["point"]


def fee_text(charge: Charge, language: str) -> str:
    """Return a charge's name with its label: ``Ongkir (JNE REG)``."""
    name = _FEES.get(language, _FEES["id"])[charge.kind]
    return f"{name} ({charge.label})" if charge.label else name


def without_zone_name(order: Order, charge: Charge) -> Charge:
    """Keep a shipping fee's label only if it is a courier's. A zone's name is for staff."""
    is_internal = charge.kind is ChargeKind.SHIPPING and charge.label != _courier(order)
    return replace(charge, label="") if is_internal else charge


def clock_text(moment: datetime, *, timezone: str, now: datetime) -> str:
    """Format a local time as ``15.30``, or as ``18/12 09.00`` if it is not today."""
    local, today = (each.astimezone(ZoneInfo(timezone)) for each in (moment, now))
    return local.strftime("%H.%M" if local.date() == today.date() else "%d/%m %H.%M")


def deadline_text(moment: datetime, language: str, *, timezone: str, now: datetime) -> str:
    """Format a deadline as ``pukul 15.30`` or ``15:30 WIB``, after its day if that is not today.

    A bare ``12.09`` looks like a date, and who writes in English may be in another time zone.
    """
    day, _, time = clock_text(moment, timezone=timezone, now=now).rpartition(" ")
    if language == "en":
        return f"{day} {moment.astimezone(ZoneInfo(timezone)):%H:%M %Z}".lstrip()
    return f"{day} pukul {time}".lstrip()


def _bill(order: Order, language: str, other_methods: str = "") -> Iterator[str]:
    """Yield the items, then one line each for fees, total, place, people and payment."""
    summary = (
        _fees(order, language),
        _total(order, language),
        _place_and_time(order, language),
        _details(order, language),
        ". ".join(filter(None, (_payment(order, language), other_methods))),
    )
    yield from _lines(order.lines, language)
    yield from filter(None, summary)


def _fees(order: Order, language: str) -> str:
    agreed = order.adjustments.shipping_fee
    is_waived = agreed and not (agreed.amount or order.is_pick_up)
    waived = _words(language)["free_shipping"] if is_waived else ""
    return _one_line(*_charges(order, order.charges, language), waived)


def _total(order: Order, language: str) -> str:
    total = _words(language)["total"].format(amount=format_money(order.total, language))
    return _one_line(total, *_included(order, language), *_dues(order, language))


def _place_and_time(order: Order, language: str) -> str:
    return _one_line(*_delivery_lines(order, language), *ready_lines(order, language))


def _details(order: Order, language: str) -> str:
    people = people_lines(order.delivery, language) if order.delivery else ()
    return _one_line(*people, order.note and _words(language)["note"].format(note=order.note))


def _payment(order: Order, language: str) -> str:
    return method_line(order.payment_method, language) if order.payment_method else ""


def _totals(order: Order, language: str) -> Iterator[str]:
    words = _words(language)
    if order.charges:
        yield words["subtotal"].format(amount=format_money(order.subtotal, language))
    yield from _charges(order, order.charges, language)
    yield words["total"].format(amount=format_money(order.total, language))
    yield from _included(order, language)


def _included(order: Order, language: str) -> Iterator[str]:
    for charge in _charges(order, order.included_charges, language):
        yield _words(language)["included"].format(charge=charge)


def _dues(order: Order, language: str) -> Iterator[str]:
    """Yield what is paid, due now and due later, unless simply the total is due."""
    if not order.is_open and order.status is not OrderStatus.CONFIRMED:
        return
    credit = order.agreed_credit
    day = date_text(credit.pay_on, language) if credit else ""
    when = agreed_delivery_time(order, language)
    on_delivery = "on_delivery" if order.pays_rest_on_delivery else ""
    paid, now, rest = dues_of(order)
    amounts = {"received": paid}
    if 0 < now < rest:
        amounts |= {"deposit": now, "by_day" if day else on_delivery or "later": rest - now}
    elif paid:
        amounts[on_delivery or "rest"] = rest
    if day and "by_day" not in amounts:
        yield _words(language)["pay_on"].format(day=day)
    for key, amount in amounts.items():
        if amount > 0:
            money = format_money(Money(amount, order.currency), language)
            yield _words(language)[key].format(amount=money, day=day, when=when)


def _replaces(order: Order, language: str) -> Iterator[str]:
    if order.replaces_number:
        key = "corrects" if order.is_correction else "replaces"
        yield _words(language)[key].format(number=order.replaces_number)


def _charges(order: Order, charges: Iterable[Charge], language: str) -> Iterator[str]:
    for charge in charges:
        name = fee_text(without_zone_name(order, charge), language)
        yield f"{name}: {format_money(charge.amount, language)}"


def _lines(lines: Sequence[OrderLine], language: str) -> Iterator[str]:
    for position, line in enumerate(lines, start=1):
        yield f"{position}. {_item(line, language)}"


def _item(line: OrderLine, language: str) -> str:
    unit = line.unit
    quantity = unit.format(line.quantity, language)
    parts = [f"{line.name} × {quantity} – {format_money(line.amount, language)}"]
    if line.saving:
        parts.append(lower_price_text(line, language))
    elif line.is_weighed:
        parts.append(unit.format_price(line.list_price, language))
    if line.options:
        parts.append(f"{options_text(line.options)}{_extras(line, language)}")
    if line.note:
        parts.append(_words(language)["note"].format(note=line.note))
    return _one_line(*parts)


def _extras(line: OrderLine, language: str) -> str:
    """Format what the options add to each unit, and to the line: `` (+Rp4.000/kg, +Rp6.000)``."""
    extras = []
    if line.surcharge.amount:
        extras.append(line.unit.format_price(line.surcharge, language))
    if line.counted_extras.amount:
        extras.append(format_money(line.counted_extras, language))
    return f" (+{', +'.join(extras)})" if extras else ""


def _delivery_lines(order: Order, language: str) -> Iterator[str]:
    """Yield where and when the customer gets the goods, and a courier that no fee names."""
    words = _words(language)
    delivery = order.delivery
    if delivery is None:
        return
    if delivery.method is DeliveryMethod.PICK_UP:
        yield words["pick_up"]
    else:
        yield words["shipping"].format(address=_address(delivery))
        if delivery.location:
            yield words["pin"]
        if _courier(order) and not sum_of(order.charges, ChargeKind.SHIPPING):
            yield words["courier"].format(name=_courier(order))
    yield from time_lines(delivery, language)


def _address(delivery: Delivery) -> str:
    """Add the region that was priced, unless the address has its whole name."""
    is_named = delivery.region.casefold() in delivery.address.casefold()
    return delivery.address if is_named else f"{delivery.address} ({delivery.region})"


def _courier(order: Order) -> str:
    quote = order.delivery.quote if order.delivery else None
    return quote.name if quote and quote.courier else ""


def _one_line(*parts: str) -> str:
    """Join the parts that are not empty. Line breaks in an address or a note become spaces."""
    return " · ".join(" ".join(part.split()) for part in parts if part)


def _words(language: str) -> dict[str, str]:
    return _TEXTS.get(language, _TEXTS["id"])


_LEFT_OUT: Final = {
    "id": {
        "unknown": "⚠️ {name} tidak ada di katalog kami.",
        "unavailable": "⚠️ {name} sedang tidak tersedia.",
        "fewer": "⚠️ Jumlah {name} kami kurangi sesuai yang tersedia.",
        "needs_choice": "⚠️ {name} belum masuk keranjang: varian atau opsinya perlu dipilih dulu.",
        "unclear": "⚠️ {name} belum masuk keranjang: tulisannya tidak cocok dengan katalog kami."
        " Mau yang mana, dan berapa?",
        "not_in_steps": "⚠️ {name} belum masuk keranjang: kami tidak menjual pecahan itu."
        " Mau dibulatkan jadi berapa?",
        "not_offered": "⚠️ {name}, seperti di pesanan sebelumnya, sudah tidak tersedia.",
        "other_shop": "⚠️ Pesanan ini dari katalog toko lain, jadi tidak kami masukkan keranjang.",
    },
    "en": {
        "unknown": "⚠️ {name} is not in our catalogue.",
        "unavailable": "⚠️ {name} is not available at the moment.",
        "fewer": "⚠️ We reduced {name} to the quantity that is available.",
        "needs_choice": "⚠️ {name} is not in the basket yet: please choose its variant or options.",
        "unclear": "⚠️ {name} is not in the basket yet: its line does not match our catalogue."
        " Which one would you like, and how many?",
        "not_in_steps": "⚠️ {name} is not in the basket yet: we do not sell that fraction."
        " How much would you like instead?",
        "not_offered": "⚠️ {name}, as in your earlier order, is no longer offered.",
        "other_shop": "⚠️ This order is from another shop's catalogue, so we have not added it.",
    },
}


def left_out_text(items: Iterable[tuple[str, str]], language: str) -> str:
    """Format pairs of a name and the reason why it is missing, one per line."""
    words = _LEFT_OUT.get(language, _LEFT_OUT["id"])
    return "\n".join(words[reason].format(name=name) for name, reason in items)


def not_offered_text(method: PaymentMethod | None, language: str, *, is_pick_up: bool) -> str:
    """Format that a repeated order cannot have its way to pay, or be picked up."""
    names = [_PICK_UP[language_of(language, None)]] if is_pick_up else []
    names += [method_name(method, language)] if method else []
    return left_out_text([(name, "not_offered") for name in names], language)


_PICK_UP: Final = {"id": "Ambil di toko", "en": "Pick-up"}
_CONFIRM: Final = "recap:confirm:"
_CHANGE: Final = "recap:change:"
_WORDS: Final = {
    "id": {
        "confirm": "Konfirmasi",
        "change": "Ubah",
        "what": "Baik, Kak. Apa yang mau diubah?",
        "outdated": "Tombol itu dari ringkasan yang sudah tidak berlaku, jadi tidak ada pesanan"
        " baru yang dibuat.",
        "newest": "Silakan cek ringkasan terbaru, lalu tekan Konfirmasi di sana.",
    },
    "en": {
        "confirm": "Confirm",
        "change": "Change",
        "what": "Sure. What would you like to change?",
        "outdated": "That button belongs to a summary that is no longer open, so no new order was"
        " placed.",
        "newest": "Please check the latest summary and tap Confirm there.",
    },
}


def confirm_button_id(question: Question) -> str:
    """Return the id that confirms this order with exactly this content, and nothing else."""
    return f"{_CONFIRM}{question.order_id}:{question.recap.digest}"


def recap_buttons(question: Question, language: str) -> Choices:
    """Build the buttons. A channel without buttons omits them: the recap asks for a yes."""
    words = _WORDS[language_of(language, None)]
    confirm = Choice(confirm_button_id(question), words["confirm"])
    change = Choice(f"{_CHANGE}{question.order_id}:{question.recap.digest}", words["change"])
    return Choices((confirm, change), numbered=False)


def is_recap_button(choice_id: str | None) -> bool:
    return choice_id is not None and choice_id.startswith((_CONFIRM, _CHANGE))


def reply_to_tap(choice_id: str, current: Question | None, language: str) -> str:
    """Answer a tap on Change, or on the Confirm of a recap other than the ``current`` one."""
    words = _WORDS[language_of(language, None)]
    if choice_id.startswith(_CHANGE):
        return words["what"]
    return f"{words['outdated']} {words['newest']}" if current else words["outdated"]
