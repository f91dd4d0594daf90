"""Checks an address that the model passes, and finds the pin that belongs to it."""

import re
from collections.abc import Sequence
from functools import partial
from typing import Final

from commerce_agent.application.agent_tools.context import AgentContext
from commerce_agent.application.agent_tools.free_text import (
    UnsafeFreeText,
    adds_no_claim,
    is_harmless,
)
from commerce_agent.application.ports.inbound import ChatPart, SharedLocation
from commerce_agent.domain.services.delivery import places
from commerce_agent.domain.services.delivery.address_words import (
    ADDRESS_MARKS,
    POSTAL_CODE,
    STREET,
    read_address,
)
from commerce_agent.domain.services.delivery.regions import Level
from shared.kernel.errors import Invalid

_STREET_NAME: Final = re.compile(rf"\b(?:{STREET.pattern})\b\W+(?:raya )?(\w+)")
_NUMBER: Final = re.compile(r"(?i)(?<![^\s.])(?<!\d\.)\d{1,6}(?:[a-z]|-\d{4})?(?=[,.]?(?:\s|$))")
_LONG_NUMBER: Final = re.compile(r"\+?\d(?:[ .-]?\d){7,}")
_MOBILE_PREFIX: Final = re.compile(r"(?:0|\+?62 ?)8")


class AddressFragment(Invalid):
    code = "address_fragment"
    message = "Only part of an address. Pass all of it with that part changed, or ask for the rest."


def checked_address(context: AgentContext, new: str, old: str, stored: Sequence[str]) -> str:
    """Return the address that replaces ``old``. Raises `UnsafeFreeText`, `AddressFragment`."""
    if new in (old, *stored):
        return new
    shown = [each.text for each in context.history] + [each.text for each in context.blocks]
    sources = " ".join((context.written, old, *stored, *shown))
    own = (context.written, old, *stored)
    if is_from_image(context, new, own):
        sources = f"{sources} {new}"
    else:
        _require_own_words(context, new, " ".join(own), sources)
    if _names(old) == _tokens(old) and not _streets(old):  # it was no whole address
        return new
    names = _names(new)
    old_names = _names(old)
    regions = places.find_places(new)
    if len(names & old_names) >= 0.75 * len(old_names):  # a correction
        allowed = " ".join((sources, *(each.region.label for each in regions), *ADDRESS_MARKS))
        if added := _tokens(new) - _tokens(allowed):
            raise UnsafeFreeText(f"They did not write: {', '.join(sorted(added))}")
        return new
    numbers = _tokens(new) - names
    located = (each.name for each in read_address(new).mentions if each.regions)
    own_names = names - {*located, *ADDRESS_MARKS}
    is_placed = numbers and own_names and (regions or POSTAL_CODE.search(new))
    is_new = len(own_names - old_names) > 2 and not numbers & _tokens(old)
    is_unrelated = is_new and (regions or (numbers and "," in new))
    if not (is_placed or is_unrelated or _has_other_street(new, old)):
        raise AddressFragment
    return new


def is_from_image(context: AgentContext, address: str, own_texts: Sequence[str]) -> bool:
    """Check for an address whose street the model may have read in an image. The recap confirms it.

    It has no link, amount or claim, and no long number other than a mobile phone's.
    """
    if not context.has_image:
        return False
    found = places.find_places(address)
    names = [place.region.ancestor(level).name for place in found for level in Level]
    known = " ".join((*own_texts, *names, *ADDRESS_MARKS, *POSTAL_CODE.findall(address)))
    if _tokens(address) <= _tokens(known):
        return False
    if not all(map(_MOBILE_PREFIX.match, _LONG_NUMBER.findall(POSTAL_CODE.sub(",", address)))):
        return False
    levelled = _NUMBER.sub("1", address)
    return is_harmless(levelled, levelled, currency=context.currency)


def _require_own_words(context: AgentContext, address: str, own: str, sources: str) -> None:
    """Raise `UnsafeFreeText`. A house number or postal code of the chat counts as any other."""
    numbers = _NUMBER.findall(sources.lower())
    levelled = partial(_NUMBER.sub, lambda each: "1" if each[0].lower() in numbers else each[0])
    readings = ((address, own), (levelled(address), levelled(own)))
    if not any(adds_no_claim(text, hers, currency=context.currency) for text, hers in readings):
        raise UnsafeFreeText


def is_same(new: str, old: str, customer_text: str) -> bool:
    """Check for one address, perhaps completed, or with a number that she has corrected."""
    is_retyped = _names(new) <= _tokens(customer_text) or _streets(new) & _tokens(customer_text)
    words = _tokens if is_retyped else _names
    return words(new) <= words(old) or words(old) <= words(new)


def pins_for(address: str, chat: Sequence[ChatPart]) -> list[SharedLocation]:
    """Return the pins that were sent with an address or in answer to it, the later one first.

    A pin that could as well belong to another address is left out.
    """
    words = _tokens(address)
    pins = [part for part in chat if part.pin]
    if not (words and pins):
        return [part.pin for part in pins[-1:] if part.pin]

    typed = _typed_part(words, chat)
    found = [_later_pin(address, chat, pins[-1], typed)]
    if typed is not None:
        sent_together = [part for part in chat if part.turn == typed.turn]
        found.append(_paired_pin(address, sent_together, sent_together.index(typed)))
    return [pin for pin in found if pin]


def _typed_part(words: set[str], chat: Sequence[ChatPart]) -> ChatPart | None:
    """Return the last message with most of an address's words, if it has more than half."""
    shared = [len(words & _tokens(part.text)) for part in chat]
    best = max(range(len(chat)), key=lambda index: (shared[index], index))
    return chat[best] if 2 * shared[best] > len(words) else None


def _later_pin(
    address: str, chat: Sequence[ChatPart], last_pin: ChatPart, typed: ChatPart | None
) -> SharedLocation | None:
    """Return the last pin, if it came in this turn or in a later one than the address."""
    last_turn = last_pin.turn
    if last_turn == chat[-1].turn:
        first_turn = last_turn
    elif typed is not None and typed.turn < last_turn:
        first_turn = typed.turn + 1
    else:
        return None

    since = [part for part in chat if first_turn <= part.turn <= last_turn]
    pins_of_turn = {part.pin for part in since if part.pin and part.turn == last_turn}
    if len(pins_of_turn) != 1:
        return None
    if any(_is_elsewhere(part.text, address) for part in since if not part.pin):
        return None
    return last_pin.pin


def _paired_pin(address: str, parts: Sequence[ChatPart], at: int) -> SharedLocation | None:
    """Return the pin beside the address, among messages that were sent together."""
    pins = [index for index, each in enumerate(parts) if each.pin]
    others = [i for i, e in enumerate(parts) if not e.pin and _is_elsewhere(e.text, address)]
    if at in pins or (len(pins) == 1 and not others):
        return parts[at if at in pins else pins[0]].pin
    if any(each + 1 in pins for each in pins) or at in others:
        return None
    # Each pin follows its address, or each precedes it. Only one of the two may fit.
    starts = (at, *(others or range(len(parts))))
    steps = [n for n in (1, -1) if at + n in pins and all(each - n in starts for each in pins)]
    is_shared = len(pins) == 1 and steps == [-1] and at - 2 in others
    return parts[at + steps[0]].pin if len(steps) == 1 and not is_shared else None


def _is_elsewhere(text: str, address: str) -> bool:
    """Check whether a message names a street or a region in which an address is not."""
    named = places.find_places(text)
    own = places.find_places(address)
    is_other_region = bool(named and own) and not places.overlap(named, own)
    return _has_other_street(text, address) or is_other_region


def _has_other_street(text: str, address: str) -> bool:
    return not _streets(text) <= _tokens(address)


def _streets(text: str) -> set[str]:
    return set(_STREET_NAME.findall(text.lower()))


def _tokens(text: str) -> set[str]:
    return set(re.findall(r"[^\W\d_]+|\d+", text.lower()))


def _names(text: str) -> set[str]:
    return {each for each in _tokens(text) if not each.isdecimal()}
