"""Assembly of a delivery address from fragments sent in several messages."""

import re
from collections.abc import Mapping
from typing import Final

from offline_model.dialogue import Dialogue
from offline_model.parsing.changes import Kind
from offline_model.parsing.destinations import Destination, bare_address
from offline_model.parsing.intents import Intent
from offline_model.parsing.messages import ParsedMessage
from offline_model.parsing.phrases import ATTACHED
from offline_model.parsing.sentences import plain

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
_FIXES: Final = r"(?:(?:eh|maaf|sorry|salah|ralat|typo|maksud\w*|harusnya|i|meant?|oops|ya|,) ?)"
_NEW_NUMBER: Final = re.compile(
    rf"{_FIXES}+(?P<label>(?:no|number)\w* (?:rumah\w* )?)?(?P<number>\d+[a-z]?) ?{_FIXES}*"
)
_HOUSE_NUMBER: Final = re.compile(
    r"(?:(?<=no )|(?<=no\.)|(?<=no\. )|(?<=nomor ))\d+\w?", re.IGNORECASE
)
_NOTHING_ELSE: Final = frozenset({Intent.UNKNOWN, Intent.SEARCH, Intent.ADDRESS})


def requested_destination(
    dialogue: Dialogue, addresses: Mapping[int, str], known: str
) -> Destination | None:
    """Combine the address fragments in the unanswered messages into one destination.

    ``addresses`` maps message positions to bare addresses; ``known`` is the order's address.
    """
    parts: list[str] = []
    latest: Destination | None = None
    for at, incoming in enumerate(dialogue.incoming):
        given = incoming.purchase.destination
        if given is None and at in addresses:
            given = Destination("shipping", addresses[at])
        if given is None or (given.is_guess and latest is not None):
            continue
        given = (_named_before(dialogue) if given.was_given else None) or given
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


def corrected_address(dialogue: Dialogue, known: str) -> Destination | None:
    """Read "eh salah, 48" as a house number if it follows the address and is no likely quantity."""
    given = [each.purchase.destination for past in dialogue.past[-1:] for each in past.incoming]
    new = _NEW_NUMBER.fullmatch(plain(" ".join(dialogue.texts)))
    old = _HOUSE_NUMBER.search(known) or re.search(r"\d+\w?", known)
    if not (new and old) or dialogue.asked.which:
        return None
    if not new["label"] and not (any(given) and len(new["number"]) > 1):
        return None
    return Destination("shipping", known[: old.start()] + new["number"] + known[old.end() :])


def _lies_off(text: str, known: str) -> bool:
    """Check whether the text starts with a lane or estate that the known address lacks."""
    place = _OFF_STREET.match(text)
    return place is not None and place["kind"].lower() not in known.lower()


def _area(dialogue: Dialogue) -> str:
    """Return the town given just before the shop asked for the full address."""
    if not (dialogue.asked.address and dialogue.past):
        return ""
    places = [incoming.purchase.destination for incoming in dialogue.past[-1].incoming]
    return next((place.area for place in reversed(places) if place is not None), "")


def earlier_destination(dialogue: Dialogue) -> Destination | None:
    """Return the latest destination in earlier turns, given before the basket had items."""
    places = (incoming.purchase.destination for incoming in reversed(dialogue.earlier))
    return next((place for place in places if place is not None), None)


def _named_before(dialogue: Dialogue) -> Destination | None:
    places = (incoming.purchase.destination for incoming in reversed(dialogue.earlier))
    return next((place for place in places if place is not None and place.address), None)


def bare_addresses(dialogue: Dialogue, known: str) -> dict[int, str]:
    """Find messages that are addresses without a keyword such as "kirim", by position.

    A message qualifies if the shop asked for an address or if it continues one.
    """
    found: dict[int, str] = {}
    continues = begins = False
    typed = (ATTACHED.sub("", text) for text in dialogue.texts)
    for at, (incoming, text) in enumerate(zip(dialogue.incoming, typed, strict=True)):
        if incoming.purchase.destination is not None:
            continues = bool(incoming.purchase.destination.address)
            begins = incoming.purchase.destination.method == "shipping" and not continues
            continue
        is_fragment = _ADDRESS_FRAGMENT.match(text.strip()) is not None
        is_asked = dialogue.asked.address or (
            dialogue.asked.delivery
            and (is_fragment or any(map(str.isdigit, text)))
            and not any(item.is_known for item in incoming.purchase.mentions)
        )
        completes = is_fragment and bool(known) and not dialogue.asked.which
        if not (is_asked or continues or begins or completes) or _says_more(incoming):
            continue
        if address := bare_address(text, continues=continues or completes):
            continues = True
            found[at] = address
    return found


def _says_more(incoming: ParsedMessage) -> bool:
    changes = incoming.purchase.changes
    if changes and changes[0].is_more:  # "sama croissant 1"
        return True
    if any(change.kind is not Kind.ADD or change.item.is_bare_number for change in changes):
        return True
    return bool(incoming.purchase.actions or incoming.purchase.notes) or any(
        request.intent not in _NOTHING_ELSE for request in incoming.requests
    )
