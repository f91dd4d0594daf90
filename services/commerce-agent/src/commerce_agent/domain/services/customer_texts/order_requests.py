"""Texts that acknowledge a customer's request about a placed order. None promises it."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import Final, TypeAlias

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.order_return import Return
from commerce_agent.domain.entities.orders.line import OrderLine
from commerce_agent.domain.services.customer_texts.delivery import detail_lines
from commerce_agent.domain.services.delivery.regions import Level, find_region
from commerce_agent.domain.value_objects.catalogue.units import NO_UNIT, Unit
from commerce_agent.domain.value_objects.delivery import Delivery, DeliveryMethod
from commerce_agent.domain.value_objects.ids import VariantId
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus
from commerce_agent.domain.value_objects.orders.corrections import CorrectionRequest, ItemChange
from commerce_agent.domain.value_objects.return_policy import ReturnPolicy

VariantNames: TypeAlias = Mapping[VariantId, tuple[str, bool, Unit]]
"""Each variant's name, whether it is in stock, and its unit."""

_TEXTS: Final = {
    "id": {
        "change": "📝 Permintaan ubah pesanan *{number}* sudah diteruskan ke tim kami.",
        "address": "Alamat: {text}",
        "note": "Catatan: {text}",
        "removed": "dihapus",
        "no_note": "tanpa catatan",
        "sold_out": " (stoknya sedang habis)",
        "unchanged": "Pesanan belum berubah. Keputusannya kami kabari di sini, termasuk kalau "
        "ada selisih biaya.",
        "cancel": "📝 Permintaan pembatalan pesanan *{number}* sudah diteruskan ke tim kami. "
        "Pesanannya kami tahan dulu, dan keputusannya kami kabari di sini.",
        "change_withdrawn": "Permintaan ubah ini ditarik, jadi pesanan *{number}* tidak berubah.",
        "cancel_withdrawn": "Permintaan pembatalan ditarik. Pesanan *{number}* tetap berjalan:",
        "goes_ahead": "Permintaan pembatalan ditarik, jadi pesanannya tetap berjalan.",
        "void": "Pesanan *{number}* {cause}, jadi perubahan yang tadi menunggu tidak jadi. Kalau "
        "masih perlu, kabari kami di sini ya.",
        "paid": "sudah dibayar",
        "part_paid": "sudah dibayar sebagian",
        "prepared": "sudah kami siapkan",
        "corrected": "sudah diubah tim kami",
        "return": "📝 Permintaan retur pesanan *{number}* sudah diteruskan ke tim kami.",
        "revised": "📝 Permintaan retur pesanan *{number}* kami ubah jadi:",
        "undecided": "Permintaan ini belum disetujui. Keputusannya kami kabari di sini.",
        "photo": "📷 Fotonya sudah ditambahkan ke retur pesanan *{number}*.",
        "policy": "Ketentuan retur: {text}",
        "days": "Retur bisa diajukan dalam {days} hari setelah barang diterima.",
    },
    "en": {
        "change": "📝 Your request to change order *{number}* is with our team.",
        "address": "Address: {text}",
        "note": "Note: {text}",
        "removed": "removed",
        "no_note": "no note",
        "sold_out": " (sold out at present)",
        "unchanged": "The order is unchanged so far. We will tell you the decision and any "
        "difference in price here.",
        "cancel": "📝 Your request to cancel order *{number}* is with our team. We are holding "
        "the order, and will tell you the decision here.",
        "change_withdrawn": "This request is withdrawn, so order *{number}* stays as it is.",
        "cancel_withdrawn": "Your request to cancel is withdrawn. Order *{number}* goes ahead:",
        "goes_ahead": "Your request to cancel is withdrawn, so the order goes ahead.",
        "void": "Order *{number}* {cause}, so the change that was waiting has not been made. Tell "
        "us here if you still want it.",
        "paid": "has been paid",
        "part_paid": "has been partly paid",
        "prepared": "has been prepared",
        "corrected": "has been changed by our team",
        "return": "📝 Your return request for order *{number}* is with our team.",
        "revised": "📝 Your return request for order *{number}* is now for:",
        "undecided": "It is not approved yet. We will tell you the decision here.",
        "photo": "📷 The photo is added to your return for order *{number}*.",
        "policy": "Return policy: {text}",
        "days": "A return can be requested within {days} days of delivery.",
    },
}


def return_terms(policy: ReturnPolicy, language: str) -> Iterator[str]:
    """Yield the shop's return policy, if it has one. A period in its text is not repeated."""
    words = _words(language)
    if policy.text:
        yield words["policy"].format(text=policy.text)
    if policy.days and not re.search(rf"(?i)\b{policy.days} ?(?:hari|days?)\b", policy.text):
        yield words["days"].format(days=policy.days)


def change_requested_text(
    order: Order, names: VariantNames, language: str, *, is_withdrawn: bool = False
) -> str:
    """List all that the order's waiting request asks for, or asked for until it was withdrawn."""
    words = _words(language)
    request = order.waiting_request or CorrectionRequest()
    withdrawn = words["cancel_withdrawn" if request.cancels else "change_withdrawn"]
    heading = withdrawn if is_withdrawn else words["change"]
    lines = [heading.format(number=order.number)]
    if request.cancels:
        lines += [
            f"{line.unit.format(line.quantity, language)} × {line.name}" for line in order.lines
        ]
        return "\n".join(lines)

    lines += [_item_change_text(item, order, names, language) for item in request.items]
    if address := _wanted_address(request):
        lines.append(words["address"].format(text=address))
    if request.note:
        lines.append(words["note"].format(text=request.note))
    if order.delivery is not None:
        wanted = _wanted_details(order.delivery, request)
        lines += detail_lines(wanted, language)

    if not is_withdrawn:
        lines += ["", words["unchanged"]]
    return "\n".join(lines)


def cancellation_requested_text(order: Order, language: str) -> str:
    return _words(language)["cancel"].format(number=order.number)


def goes_ahead_text(language: str) -> str:
    return _words(language)["goes_ahead"]


def void_change_text(order: Order, language: str) -> str:
    """Say why the change that waited for staff was not made to this order."""
    words = _words(language)
    is_begun = order.fulfilment_status is not FulfilmentStatus.UNFULFILLED
    cause = "prepared" if is_begun else "part_paid" if order.paid else "corrected"
    cause = "paid" if order.status.is_paid else cause
    return words["void"].format(number=order.number, cause=words[cause])


def return_requested_text(
    requested: Return, order: Order, language: str, *, is_revised: bool = False
) -> str:
    """List the items and the status. What she does next depends on the shop, so a model says it."""
    words = _words(language)
    heading = words["revised" if is_revised else "return"].format(number=order.number)
    items = (
        f"{each.unit.format(each.quantity, language)} × {each.name}"
        + (f" → {each.wanted.name}" if each.wanted else "")
        for each in requested.lines
    )
    status = () if is_revised else ("", words["undecided"])
    return "\n".join((heading, *items, *status))


def photo_added_text(order: Order, language: str) -> str:
    return _words(language)["photo"].format(number=order.number)


def _words(language: str) -> dict[str, str]:
    return _TEXTS.get(language, _TEXTS["id"])


def _item_change_text(item: ItemChange, order: Order, names: VariantNames, language: str) -> str:
    """Write one change: "1 × Kopi → 2 × Kopi", or "+ 1 × Teh" for an added item."""
    words = _words(language)
    line = order.line(item.line_id) if item.line_id else None
    unit = line.unit if line else NO_UNIT
    if item.variant_id and item.variant_id in names:
        _, _, unit = names[item.variant_id]
    units = item.quantity
    if units is None:
        units = line.quantity if line else 1
    name = _wanted_name(item, line, names, words)

    before = f"{line.unit.format(line.quantity, language)} × {line.name} → " if line else "+ "
    after = f"{unit.format(units, language)} × {name}" if units else words["removed"]
    return before + after


def _wanted_name(
    item: ItemChange, line: OrderLine | None, names: VariantNames, words: Mapping[str, str]
) -> str:
    """Name the wanted variant, with its options and note in brackets."""
    name = line.name if line else "…"
    keeps_variant = line and line.variant_id == item.variant_id
    if item.variant_id and not keeps_variant:
        name, in_stock, _ = names.get(item.variant_id, ("…", True, NO_UNIT))
        if not in_stock:
            name += words["sold_out"]

    details = [option.label for option in item.options or ()]
    if item.note or (item.note is not None and line and line.note):
        details.append(item.note or words["no_note"])
    return f"{name} ({'; '.join(details)})" if details else name


def _wanted_details(delivery: Delivery, request: CorrectionRequest) -> Delivery:
    """Return the delivery with only the recipient and the time that the request names."""
    return replace(
        delivery,
        recipient_name=request.recipient_name or "",
        recipient_phone=request.recipient_phone or "",
        scheduled_for=request.scheduled_for,
        sender_name="",
        sender_phone="",
    )


def _wanted_address(request: CorrectionRequest) -> str | None:
    region = request.region_code and find_region(request.region_code)
    if not (region and request.address):
        return request.address
    label = region.ancestor(Level.DISTRICT).label
    wanted = Delivery(method=DeliveryMethod.SHIPPING, address=request.address, region=label)
    return wanted.full_address
