"""Assembly of a delivery address from fragments sent in several messages."""

import re
from collections.abc import Mapping
from typing import Final

from offline_model.dialogue import Dialogue
from offline_model.parsing.changes import Kind
from offline_model.parsing.intents import Intent
from offline_model.parsing.messages import Understood
from offline_model.parsing.places import Destination, bare_address

_ADDRESS_FRAGMENT: Final = re.compile(
    r"\A(?:(?:yg|yang|itu|ada|di|ya|oh|eh|rumah(?:nya)?|kak|alamatnya)\s+)*"
    r"(?:rt|rw|no|nomor|blok|lantai|lt|kel|kec|kelurahan|kecamatan|kota|kab|kode ?pos"
    r"|patokan(?:nya)?|depan|sebelah|samping|belakang|dekat|deket|seberang|pagar|pager|kamar"
    r"|unit|tower|gedung"
    r"|cat|near|behind|next to|opposite|across|floor|room|the (?:house|building))\b",
    re.IGNORECASE,
)
"""The start of a fragment that completes an address but is not one by itself."""
_OFF_STREET: Final = re.compile(
    r"\A\W*(?:(?:di|yg|yang|itu|oh|eh|ya|kak|masuk)\s+)*"
    r"(?P<kind>gang|gg|perum|komp|cluster|dusun|kampung|apart|kos|ruko)",
    re.IGNORECASE,
)
"""The start of a lane or housing estate off a street: "gang Melati no 3"."""
_NOTHING_ELSE: Final = frozenset({Intent.UNKNOWN, Intent.SEARCH, Intent.ADDRESS})


def wanted_place(dialogue: Dialogue, told: Mapping[int, str], known: str) -> Destination | None:
    """Combine the address fragments in the unanswered messages into one destination.

    ``told`` maps message positions to bare addresses; ``known`` is the order's current address.
    """
    parts: list[str] = []
    latest: Destination | None = None
    for at, heard in enumerate(dialogue.heard):
        given = heard.purchase.destination
        if given is None and at in told:
            given = Destination("shipping", told[at])
        if given is None or (given.is_guess and latest is not None):
            continue
        given = (_named_before(dialogue) if given.was_told else None) or given
        if given.method == "pick_up" or given.is_known:
            parts = []
        latest = given
        parts += [given.address] if given.address else []
    if latest is None or latest.method == "pick_up" or not parts:
        return latest
    if known and (_ADDRESS_FRAGMENT.match(parts[0]) or _lies_off(dialogue.texts[0], known)):
        parts.insert(0, known)  # "rt 3 rw 4" completes the earlier street
    area = _area(dialogue)
    if area and not latest.is_pin and area.lower() not in " ".join(parts).lower():
        parts.append(area)  # "kirim ke Bekasi", and then the street
    return Destination("shipping", ", ".join(parts))


def _lies_off(text: str, known: str) -> bool:
    """Check whether the text starts with a lane or estate that the known address lacks."""
    place = _OFF_STREET.match(text)
    return place is not None and place["kind"].lower() not in known.lower()


def _area(dialogue: Dialogue) -> str:
    """Return the town given just before the shop asked for the full address."""
    if not (dialogue.asked.address and dialogue.past):
        return ""
    places = [heard.purchase.destination for heard in dialogue.past[-1].heard]
    return next((place.area for place in reversed(places) if place is not None), "")


def told_before(dialogue: Dialogue) -> Destination | None:
    """Return the latest destination in earlier turns, given before the basket had items."""
    places = (heard.purchase.destination for heard in reversed(dialogue.earlier))
    return next((place for place in places if place is not None), None)


def _named_before(dialogue: Dialogue) -> Destination | None:
    """Return the latest destination with an address in earlier turns."""
    places = (heard.purchase.destination for heard in reversed(dialogue.earlier))
    return next((place for place in places if place is not None and place.address), None)


def bare_addresses(dialogue: Dialogue, known: str) -> dict[int, str]:
    """Find messages that are addresses without a keyword such as "kirim", by position.

    A message qualifies if the shop asked for an address or if it continues one.
    """
    found: dict[int, str] = {}
    goes_on = begins = False
    for at, (heard, text) in enumerate(zip(dialogue.heard, dialogue.texts, strict=True)):
        if heard.purchase.destination is not None:
            goes_on = bool(heard.purchase.destination.address)
            begins = heard.purchase.destination.method == "shipping" and not goes_on
            continue
        is_fragment = _ADDRESS_FRAGMENT.match(text.strip()) is not None
        is_asked = dialogue.asked.address or (
            dialogue.asked.delivery and (is_fragment or any(map(str.isdigit, text)))
        )
        completes = is_fragment and bool(known) and not dialogue.asked.which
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
