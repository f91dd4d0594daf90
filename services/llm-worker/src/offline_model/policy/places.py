"""Assembly of a delivery address from parts sent in several messages."""

import re
from collections.abc import Mapping
from typing import Final

from offline_model.dialogue import Dialogue
from offline_model.parsing.changes import Kind
from offline_model.parsing.intents import Intent
from offline_model.parsing.messages import Understood
from offline_model.parsing.places import Destination, bare_address

_PIECE: Final = re.compile(
    r"\A(?:(?:yg|yang|itu|ada|di|ya|oh|eh|rumah(?:nya)?|kak|alamatnya)\s+)*"
    r"(?:rt|rw|no|nomor|blok|lantai|lt|kel|kec|kelurahan|kecamatan|kota|kab|kode ?pos"
    r"|patokan(?:nya)?|depan|sebelah|samping|belakang|dekat|deket|seberang|pagar|pager|kamar"
    r"|unit|tower|gedung"
    r"|cat|near|behind|next to|opposite|across|floor|room|the (?:house|building))\b",
    re.IGNORECASE,
)
"""How something begins that completes an address and is none by itself."""
_OFF_STREET: Final = re.compile(
    r"\A\W*(?:(?:di|yg|yang|itu|oh|eh|ya|kak|masuk)\s+)*"
    r"(?P<kind>gang|gg|perum|komp|cluster|dusun|kampung|apart|kos|ruko)",
    re.IGNORECASE,
)
"""How a place begins that lies off a street: "gang Melati no 3"."""
_NOTHING_ELSE: Final = frozenset({Intent.UNKNOWN, Intent.SEARCH, Intent.ADDRESS})


def wanted_place(dialogue: Dialogue, told: Mapping[int, str], known: str) -> Destination | None:
    """Where the unanswered messages want the order to go, all of their pieces together.

    ``told`` are messages that are an address and nothing else, ``known`` is what the order has.
    """
    parts: list[str] = []
    latest: Destination | None = None
    for at, heard in enumerate(dialogue.heard):
        said = heard.purchase.destination
        if said is None and at in told:
            said = Destination("shipping", told[at])
        if said is None or (said.is_guess and latest is not None):
            continue
        said = (_named_before(dialogue) if said.was_told else None) or said
        if said.method == "pick_up" or said.is_known:
            parts = []
        latest = said
        parts += [said.address] if said.address else []
    if latest is None or latest.method == "pick_up" or not parts:
        return latest
    if known and (_PIECE.match(parts[0]) or _lies_off(dialogue.texts[0], known)):
        parts.insert(0, known)  # "rt 3 rw 4" belongs to the street that was told before
    area = _area(dialogue)
    if area and not latest.is_pin and area.lower() not in " ".join(parts).lower():
        parts.append(area)  # "kirim ke Bekasi", and then the street
    return Destination("shipping", ", ".join(parts))


def _lies_off(text: str, known: str) -> bool:
    """Whether a message names nothing but a lane or an estate, where a street was told before."""
    place = _OFF_STREET.match(text)
    return place is not None and place["kind"].lower() not in known.lower()


def _area(dialogue: Dialogue) -> str:
    """The town that was told just before the shop asked for the whole address."""
    if not (dialogue.asked.address and dialogue.past):
        return ""
    places = [heard.purchase.destination for heard in dialogue.past[-1].heard]
    return next((place.area for place in reversed(places) if place is not None), "")


def told_before(dialogue: Dialogue) -> Destination | None:
    """The latest place of earlier messages: said too soon, when there was nothing to send yet."""
    places = (heard.purchase.destination for heard in reversed(dialogue.earlier))
    return next((place for place in places if place is not None), None)


def _named_before(dialogue: Dialogue) -> Destination | None:
    """The latest address of earlier messages."""
    places = (heard.purchase.destination for heard in reversed(dialogue.earlier))
    return next((place for place in places if place is not None and place.address), None)


def bare_addresses(dialogue: Dialogue, known: str) -> dict[int, str]:
    """Messages without a word like "kirim" that can only be an address: one was asked for, one was
    begun in this turn, or it completes the one there is."""
    found: dict[int, str] = {}
    goes_on = begins = False
    for at, (heard, text) in enumerate(zip(dialogue.heard, dialogue.texts, strict=True)):
        if heard.purchase.destination is not None:
            goes_on = bool(heard.purchase.destination.address)
            begins = heard.purchase.destination.method == "shipping" and not goes_on
            continue
        is_piece = _PIECE.match(text.strip()) is not None
        is_asked = dialogue.asked.address or (
            dialogue.asked.delivery and (is_piece or any(map(str.isdigit, text)))
        )
        completes = is_piece and bool(known) and not dialogue.asked.which
        if not (is_asked or goes_on or begins or completes) or _says_more(heard):
            continue
        if address := bare_address(text, goes_on=goes_on or completes):
            goes_on = True
            found[at] = address
    return found


def _says_more(heard: Understood) -> bool:
    changes = heard.purchase.changes
    if changes and changes[0].is_more:  # "sama croissant 1"
        return True
    if any(change.kind is not Kind.ADD or change.item.is_bare_number for change in changes):
        return True
    return bool(heard.purchase.steps or heard.purchase.note) or any(
        wish.intent not in _NOTHING_ELSE for wish in heard.wishes
    )
