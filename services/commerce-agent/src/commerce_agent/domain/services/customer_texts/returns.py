"""Messages that tell a customer how their return stands."""

from typing import Final

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.order_return import Return, ReturnAmounts, ReturnStatus
from commerce_agent.domain.services.text.money_format import format_money
from shared.kernel.money import Money

_WORDS: Final = {
    "id": {
        "approved": "✅ Retur untuk pesanan *{number}* disetujui:",
        "refused": "Maaf, retur untuk pesanan *{number}* tidak bisa kami setujui.",
        "cancelled": "Retur untuk pesanan *{number}* dibatalkan.",
        "received": "📦 Barang retur pesanan *{number}* sudah kami terima.",
        "completed": "🔁 Pengganti untuk pesanan *{number}* sudah dibuat: pesanan *{replacement}*.",
        "settled": "✅ Retur untuk pesanan *{number}* sudah selesai.",
        "closed": "Retur untuk pesanan *{number}* sudah kami tutup.",
        "deducted": "Dipotong dari tagihan: *{amount}*",
        "debt": "Sisa tagihan pesanan *{number}*: *{amount}*",
        "no_debt": "Tidak ada lagi tagihan untuk pesanan *{number}*.",
        "wanted": " (ditukar dengan {name})",
        "address": "Alamat toko: {address}",
        "shipping_fee": "Ongkir barang pengganti: {amount}",
        "due": "Kekurangan yang perlu dibayar: *{amount}*",
        "surplus": "Dana yang akan kami kembalikan: *{amount}*",
        "even": "Tidak ada biaya tambahan.",
    },
    "en": {
        "approved": "✅ Your return for order *{number}* is approved:",
        "refused": "Sorry, we cannot accept the return for order *{number}*.",
        "cancelled": "The return for order *{number}* is cancelled.",
        "received": "📦 We have received the items that you returned from order *{number}*.",
        "completed": "🔁 The replacement for order *{number}* is placed: order *{replacement}*.",
        "settled": "✅ The return for order *{number}* is completed.",
        "closed": "We have closed the return for order *{number}*.",
        "deducted": "Taken off your bill: *{amount}*",
        "debt": "Still due for order *{number}*: *{amount}*",
        "no_debt": "Nothing more is due for order *{number}*.",
        "wanted": " (in exchange for {name})",
        "address": "Our address: {address}",
        "shipping_fee": "Shipping of the replacement: {amount}",
        "due": "Left to pay: *{amount}*",
        "surplus": "We will refund: *{amount}*",
        "even": "There is nothing more to pay.",
    },
}


def return_text(
    order_return: Return,
    order: Order,
    language: str,
    *,
    replacement: str = "",
    address: str = "",
    names_debt: bool = False,
) -> str:
    """Format the message about a return's latest step. ``replacement`` is that order's number.

    An approval without an answer of staff names the shop's ``address``.
    """
    words = _WORDS[language]
    status = order_return.status
    step = "closed" if order_return.is_closed else status.value
    if status is ReturnStatus.COMPLETED and not replacement:
        step = "settled"
    lines = [words[step].format(number=order.number, replacement=replacement)]
    if step == "cancelled":
        lines += [
            f"{each.unit.format(each.quantity, language)} × {each.name}"
            for each in order_return.lines
        ]
    if status in (ReturnStatus.APPROVED, ReturnStatus.COMPLETED):
        lines += [
            f"{each.unit.format(each.quantity, language)} × {each.name}"
            + (
                words["wanted"].format(name=each.wanted.name)
                if each.wanted and step != "settled"
                else ""
            )
            for each in order_return.lines
        ]
        amounts = order_return.amounts or ReturnAmounts()
        lines += [
            words[name].format(amount=format_money(Money(amount, order.currency), language))
            for name in ("deducted", "shipping_fee", "due", "surplus")
            if (amount := getattr(amounts, name))
        ] or [words["even"]]
    if names_debt:
        debt = words["debt" if order.amount_due.amount else "no_debt"]
        lines.append(
            debt.format(number=order.number, amount=format_money(order.amount_due, language))
        )
    if status not in (ReturnStatus.RECEIVED, ReturnStatus.COMPLETED) and order_return.answer:
        lines += ["", order_return.answer]
    elif status is ReturnStatus.APPROVED and address:
        lines += ["", words["address"].format(address=address)]
    return "\n".join(lines)
