"""Localized texts about delivery: its details, fees and rates, questions and tracking.

An order's actual fee is calculated only by `pricing`.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from datetime import date, datetime
from typing import Final
from zoneinfo import ZoneInfo

from babel.dates import format_date, format_datetime, format_timedelta

from commerce_agent.domain.services.delivery.couriers import COURIERS, Rate, ShippingOffer, Tracking
from commerce_agent.domain.services.delivery.regions import Region
from commerce_agent.domain.services.delivery.rules import DeliveryRules
from commerce_agent.domain.services.text.money_format import format_money
from commerce_agent.domain.value_objects.delivery import Delivery, DeliveryMethod, has_hour
from commerce_agent.domain.value_objects.orders.shipping_rule import ShippingRule
from commerce_agent.domain.value_objects.questions import RegionQuestion
from shared.channels.choices import MAX_DESCRIPTION_LENGTH, MAX_TITLE_LENGTH, Choice, Choices
from shared.kernel.money import Money

_MAX_EVENTS: Final = 3
_TEXTS: Final = {
    "id": {
        "recipient": "Penerima: {who}",
        "collector": "Diambil oleh: {who}",
        "sender": "Pengirim: {who}",
        "time": "Waktu: {time}",
        "clock": "EEEE d MMM, HH.mm",
        "last_address": "📍 Alamat terakhir: {address}\nBalas *alamat sama* untuk kirim ke sana.",
        "rates": "🚚 *Ongkir{place}*",
        "from": " mulai dari",
        "to": " ke {place}",
        "free": "tanpa ongkir",
        "days": "{span} hari",
        "hours": "{span} jam",
        "no_cod": "tanpa COD",
        "which_method": "Mau diambil di toko atau dikirim? Kalau dikirim, ke alamat mana?",
        "which_address": "Mau dikirim ke alamat mana?",
        "will_pick_up": "Pesanannya diambil di toko, ya?",
        "which_service": "Mau pakai kurir yang mana?",
        "which_phone": "📞 Boleh minta nomor HP penerimanya? Kurir perlu untuk menghubungi.",
        "which_place": "📍 Alamatnya di kecamatan dan kota mana?",
        "which_destination": "📍 Tujuannya kecamatan dan kota mana?",
        "or_postal_code": "Kode pos juga bisa.",
        "one_region": "Kalau di *{region}*, cukup balas *ya*.",
        "regions": "Atau balas dengan nomornya:",
        "yes": "Ya",
        "choose_region": "Pilih wilayah",
        "outside": "📍 Maaf, alamat itu di luar area pengiriman kami.",
        "area": "Kami mengirim ke: {area}.",
        "pick_up": "Pesanan juga bisa diambil di toko.",
        "staff_asked": "🚚 Ongkir ke alamat itu perlu dicek dulu. Sudah kami tanyakan ke staf.",
        "too_soon": "🕒 Maaf, waktunya terlalu dekat. Paling cepat {time}.",
        "closed": "🕒 Maaf, toko tutup pada waktu itu. Buka lagi {time}.",
        "too_far_ahead": "🕒 Maaf, waktunya terlalu jauh. Pesanan bisa siap mulai {time}.",
        "time_unclear": "🕒 Kami perlu jam yang pasti, misalnya besok jam 10.",
        "which_time": "Mau jam berapa? Bisa juga balas *secepatnya*.",
        "not_sent": "📦 Maaf, pesanan *{number}* belum dibawa kurir karena penjemputannya batal."
        " Nomor resi sebelumnya tidak berlaku. Staf kami sudah diberi tahu.",
        "no_tracking": "Posisi paket belum bisa dilacak sekarang.",
        "waiting": "menunggu dijemput kurir",
        "in_transit": "dalam perjalanan",
        "delivered": "sudah sampai",
        "on_hold": "tertahan",
        "returning": "dikembalikan ke toko",
        "failed": "pengiriman gagal",
        "unknown": "kabar terakhir",
    },
    "en": {
        "recipient": "Recipient: {who}",
        "collector": "Picked up by: {who}",
        "sender": "Sender: {who}",
        "time": "Time: {time}",
        "clock": "EEEE d MMM, HH:mm",
        "last_address": "📍 Last address: {address}\nReply *same address* to ship there.",
        "rates": "🚚 *Shipping{place}*",
        "from": " from",
        "to": " to {place}",
        "free": "free",
        "days": "{span} days",
        "hours": "{span} hours",
        "no_cod": "no COD",
        "which_method": "Will you pick it up, or shall we send it? For delivery, to which address?",
        "which_address": "Which address shall we send it to?",
        "will_pick_up": "Will you pick it up at the shop?",
        "which_service": "Which courier would you like?",
        "which_phone": "📞 What is the recipient's phone number? The courier needs it.",
        "which_place": "📍 Which district and city is the address in?",
        "which_destination": "📍 Which district and city would it go to?",
        "or_postal_code": "A postal code works too.",
        "one_region": "If it is in *{region}*, just reply *yes*.",
        "regions": "Or reply with its number:",
        "yes": "Yes",
        "choose_region": "Choose the area",
        "outside": "📍 Sorry, that address is outside our delivery area.",
        "area": "We deliver to: {area}.",
        "pick_up": "You can also pick your order up at the shop.",
        "staff_asked": "🚚 We need to check the fee for that address, and have asked our staff.",
        "too_soon": "🕒 Sorry, that is too soon. The earliest is {time}.",
        "closed": "🕒 Sorry, the shop is closed then. It opens again {time}.",
        "too_far_ahead": "🕒 Sorry, that is too far ahead. It can be ready from {time}.",
        "time_unclear": "🕒 We need an exact time, such as tomorrow at 10.",
        "which_time": "What time would you like? You can also reply *asap*.",
        "not_sent": "📦 Sorry, no courier has taken order *{number}* yet, as its booking fell"
        " through. Any earlier tracking number is not valid. Our staff have been told.",
        "no_tracking": "The parcel cannot be tracked right now.",
        "waiting": "waiting for the courier",
        "in_transit": "on its way",
        "delivered": "delivered",
        "on_hold": "on hold",
        "returning": "going back to the shop",
        "failed": "delivery failed",
        "unknown": "latest news",
    },
}


def detail_lines(delivery: Delivery, language: str) -> Iterator[str]:
    """Yield the recipient, the sender and the time, if the order has them."""
    yield from people_lines(delivery, language)
    yield from time_lines(delivery, language)


def people_lines(delivery: Delivery, language: str) -> Iterator[str]:
    words = _words(language)
    if recipient := ", ".join(filter(None, (delivery.recipient_name, delivery.recipient_phone))):
        key = "collector" if delivery.method is DeliveryMethod.PICK_UP else "recipient"
        yield words[key].format(who=recipient)
    if sender := ", ".join(filter(None, (delivery.sender_name, delivery.sender_phone))):
        yield words["sender"].format(who=sender)


def time_lines(delivery: Delivery, language: str) -> Iterator[str]:
    if delivery.scheduled_for is not None:
        yield _words(language)["time"].format(time=time_text(delivery.scheduled_for, language))


def time_text(moment: datetime, language: str) -> str:
    """Format a time in its own time zone, such as "Sabtu 26 Des, 15.00", or only its day."""
    if not has_hour(moment):
        return day_text(moment.date(), language)
    locale = language if language in _TEXTS else "id"
    return format_datetime(moment.replace(tzinfo=None), _words(language)["clock"], locale=locale)


def day_text(day: date, language: str) -> str:
    """Format a day, such as "Sabtu 26 Des"."""
    return format_date(day, "EEEE d MMM", locale=language if language in _TEXTS else "id")


def date_text(day: date, language: str) -> str:
    """Format a date, such as "31 Desember 2026"."""
    return format_date(day, "d MMMM y", locale=language if language in _TEXTS else "id")


def last_address_text(delivery: Delivery, language: str) -> str:
    address = " ".join(delivery.full_address.split())
    return _words(language)["last_address"].format(address=address)


def offer_text(offer: ShippingOffer, language: str, *, asks: bool) -> str:
    """Format the rates, and with ``asks`` the question which to take.

    It names no weight, which may be a default, and no zone, whose name is for staff.
    """
    words = _words(language)
    place = words["to"].format(place=offer.place) if offer.place else ""
    head = words["rates"].format(place=place)
    if offer.is_minimum and not offer.is_free:
        head += words["from"]
    rates = [_rate_text(offer, rate, language) for rate in offer.rates]
    if len(rates) == 1:
        lines = [f"{head}: {rates[0]}"]
    else:
        lines = [f"{head}:", *(f"{number}. {rate}" for number, rate in enumerate(rates, start=1))]
    return "\n".join((*lines, words["which_service"]) if asks else lines)


def phone_question(language: str) -> str:
    return _words(language)["which_phone"]


def place_question(choices: Sequence[str], language: str, *, is_estimate: bool) -> str:
    """Ask where an address is. One choice is confirmed with a yes, and several by number."""
    words = _words(language)
    question = words["which_destination" if is_estimate else "which_place"]
    lines = [f"{question} {words['or_postal_code']}"]
    if len(choices) == 1:
        lines.append(words["one_region"].format(region=choices[0]))
    elif choices:
        lines.append(words["regions"])
        lines += [f"{number}. {each}" for number, each in enumerate(choices, start=1)]
    return "\n".join(lines)


def region_choices(regions: Sequence[Region], language: str) -> Choices | None:
    """Build the button or the list rows of `place_question`."""
    words = _words(language)
    rows = [
        Choice(
            RegionQuestion.choice_id(each.code),
            f"{number}. {each.name}"[:MAX_TITLE_LENGTH],
            each.label[:MAX_DESCRIPTION_LENGTH],
        )
        for number, each in enumerate(regions, start=1)
    ]
    if len(rows) == 1:
        rows = [Choice(rows[0].id, words["yes"])]
    return Choices(tuple(rows), words["choose_region"], numbered=False) if rows else None


def outside_text(area: Sequence[str], language: str, *, has_pick_up: bool) -> str:
    words = _words(language)
    served = words["area"].format(area="; ".join(area)) if area else ""
    pick_up = words["pick_up"] if has_pick_up else ""
    return " ".join(filter(None, (words["outside"], served, pick_up)))


def method_question(rule: ShippingRule, language: str) -> str:
    """Ask how the customer gets the goods, among the ways that the shop offers."""
    if not rule.delivers:
        return _words(language)["will_pick_up"]
    return _words(language)["which_method" if rule.pick_up else "which_address"]


def only_pick_up_text(language: str) -> str:
    return f"📍 {_FEE_TEXTS['en' if language == 'en' else 'id']['only_pick_up']}"


def staff_asked_text(language: str, *, offers_pick_up: bool = False) -> str:
    words = _words(language)
    return f"{words['staff_asked']} {words['pick_up']}" if offers_pick_up else words["staff_asked"]


def time_question(reason: str, earliest: datetime | None, language: str) -> str:
    """Explain why a time was not taken, and ask for another."""
    words = _words(language)
    problem = words[reason].format(time=earliest and time_text(earliest, language))
    return f"{problem} {words['which_time']}"


def tracking_text(tracking: Tracking | None, language: str, timezone: str) -> str:
    """Format the courier's status and its latest events; for ``None``, that there are none."""
    words = _words(language)
    if tracking is None:
        return f"🚚 {words['no_tracking']}"
    events = (
        f"• {time_text(each.at.astimezone(ZoneInfo(timezone)), language)}: {each.note}"
        for each in tracking.events[:_MAX_EVENTS]
    )
    courier = COURIERS.get(tracking.courier, tracking.courier)
    return "\n".join((f"🚚 *{courier}*: {words[tracking.status]}", *events))


def not_sent_text(number: str, language: str) -> str:
    return _words(language)["not_sent"].format(number=number)


def _rate_text(offer: ShippingOffer, rate: Rate, language: str) -> str:
    words = _words(language)
    amount = offer.fee(rate)
    fee = format_money(amount, language) if amount.amount else words["free"]
    text = f"{rate.name} – {fee}{_duration(rate, language)}" if rate.courier else fee
    return f"{text} – {words['no_cod']}" if offer.is_cod and rate.cod_fee is None else text


def _duration(rate: Rate, language: str) -> str:
    if rate.hours is None:
        return ""
    in_days = all(each % 24 == 0 for each in rate.hours)
    span = "–".join(dict.fromkeys(str(each // 24 if in_days else each) for each in rate.hours))
    text = _words(language)["days" if in_days else "hours"].format(span=span)
    return f" ({text.removesuffix('s') if span == '1' else text})"


def _words(language: str) -> dict[str, str]:
    return _TEXTS.get(language, _TEXTS["id"])


_FEE_TEXTS: Final[Mapping[str, Mapping[str, str]]] = {
    "id": {
        "flat": "Ongkir {fee} per pesanan",
        "tier": "sampai {reach:g} km {fee}",
        "tiers": "Ongkir menurut jarak dari toko: {tiers}",
        "by_staff": "Ongkir ditentukan staf untuk tiap alamat",
        "always_free": "Tanpa ongkir",
        "free_from": "tanpa ongkir{threshold}",
        "threshold": " mulai belanja {amount}",
        "free_in_zone": "Tanpa ongkir{threshold}, khusus ke: {places}.",
        "free_in_tier": "Tanpa ongkir{threshold}, khusus jarak {start:g}–{reach:g} km.",
        "free_elsewhere": "Ke tempat lain, tanpa ongkir{threshold}.",
        "no_pick_up": "Pesanan hanya dikirim, tidak bisa diambil sendiri.",
        "only_pick_up": "Pesanan hanya bisa diambil di toko, tidak dikirim.",
        "by_place": "Ongkir tergantung tujuan",
        "by_weight": "Ongkir tergantung tujuan dan berat pesanan",
        "area": "Pengiriman hanya ke: {places}.",
        "couriers": "Kurir yang tersedia: {names}.",
        "times": "Pelanggan bisa memilih jam ambil atau antar.",
        "lead_time": "Pesan setidaknya {lead} sebelumnya.",
    },
    "en": {
        "flat": "Shipping costs {fee} per order",
        "tier": "up to {reach:g} km {fee}",
        "tiers": "Shipping costs depend on the distance from the shop: {tiers}",
        "by_staff": "Staff set the shipping fee for each address",
        "always_free": "Shipping is free",
        "free_from": "nothing for orders{threshold}",
        "threshold": " from {amount}",
        "free_in_zone": "Shipping is free{threshold}, only to: {places}.",
        "free_in_tier": "Shipping is free{threshold}, only for {start:g}–{reach:g} km.",
        "free_elsewhere": "Elsewhere, shipping is free{threshold}.",
        "no_pick_up": "Orders are only delivered and cannot be picked up.",
        "only_pick_up": "Orders can only be picked up at the shop and are not delivered.",
        "by_place": "Shipping costs depend on the destination",
        "by_weight": "Shipping costs depend on the destination and the weight",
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
    words = _FEE_TEXTS["en" if language == "en" else "id"]

    def money(amount: int) -> str:
        return format_money(Money(amount, currency), language)

    def threshold(amount: int) -> str:
        return words["threshold"].format(amount=money(amount)) if amount else ""

    phrases: list[str] = []
    if not rule.delivers:
        yield words["only_pick_up"]
        rules = rules and DeliveryRules(takes_times=rules.takes_times, lead_time=rules.lead_time)
    elif rules and rules.has_fees:
        is_by_weight = rules.account or any(zone.fee_per_kg for zone in rules.zones)
        phrases.append(words["by_weight" if is_by_weight else "by_place"])
    elif rule.tiers:
        tiers = [words["tier"].format(reach=t.kilometres, fee=money(t.fee)) for t in rule.tiers]
        phrases.append(words["tiers"].format(tiers=", ".join(tiers)))
    elif rule.flat_fee:
        phrases.append(words["flat"].format(fee=money(rule.flat_fee)))
    elif rule.flat_fee is None:
        phrases.append(words["by_staff"])
    by_place = list(_free_places(rule, rules, words, threshold)) if phrases else []
    if by_place and rule.free_from is not None:
        by_place.append(words["free_elsewhere"].format(threshold=threshold(rule.free_from)))
    elif phrases and rule.free_from == 0:
        phrases = [words["always_free"]]
    elif phrases and rule.free_from is not None:
        phrases.append(words["free_from"].format(threshold=threshold(rule.free_from)))
    if phrases:
        yield f"{'; '.join(phrases)}."
    yield from by_place
    if not rule.pick_up:
        yield words["no_pick_up"]
    if rules:
        yield from _places_and_times(rules, words, language)


def _free_places(
    rule: ShippingRule,
    rules: DeliveryRules | None,
    words: Mapping[str, str],
    threshold: Callable[[int], str],
) -> Iterator[str]:
    """Yield a sentence for each zone and distance with its own threshold for free shipping."""
    for zone in rules.zones if rules else ():
        if zone.free_from is not None:
            places = "; ".join(zone.area.entries)
            yield words["free_in_zone"].format(threshold=threshold(zone.free_from), places=places)
    start = 0.0
    for tier in rule.tiers:
        if tier.free_from is not None:
            least = threshold(tier.free_from)
            yield words["free_in_tier"].format(threshold=least, start=start, reach=tier.kilometres)
        start = tier.kilometres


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
