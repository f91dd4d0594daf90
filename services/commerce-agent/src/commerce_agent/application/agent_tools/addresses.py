"""Checks an address that the model passes, and finds the pin that belongs to it."""

import re
from collections.abc import Sequence
from typing import Final

from commerce_agent.application.agent_tools.context import AgentContext
from commerce_agent.application.agent_tools.free_text import UnsafeFreeText, validate_free_text
from commerce_agent.application.ports.inbound import ChatPart, SharedLocation
from commerce_agent.domain.services.delivery import places
from shared.kernel.errors import Invalid

_STREET_NAME: Final = re.compile(rf"\b(?:{places.STREET.pattern})\b\W+(?:raya )?(\w+)")
_NUMBER: Final = re.compile(r"(?i)(?<![^\s.])(?<!\d\.)\d{1,6}(?:[a-z]|-\d{4})?(?=[,.]?(?:\s|$))")
_FORMAT_WORDS: Final = (*places.TITLES, "no", "nomor", "jl", "jalan")


class AddressFragment(Invalid):
    code = "address_fragment"
    message = "Only part of an address. Pass all of it with that part changed, or ask for the rest."


def checked_address(context: AgentContext, new: str, old: str, stored: Sequence[str]) -> str:
    """Return the address that replaces ``old``. Raises `UnsafeFreeText`, `AddressFragment`."""
    if new in (old, *stored):
        return new
    shown = [each.text for each in context.history] + [each.text for each in context.blocks]
    sources = " ".join((context.written, old, *stored, *shown))
    own = _NUMBER.findall(sources.lower())  # house numbers and postal codes, which are no amounts
    validate_free_text(context, _NUMBER.sub(lambda e: "1" if e[0].lower() in own else e[0], new))
    text = places.complete_address(old, new) if context.delivery.needs_place else new
    if _names(old) == _tokens(old):  # without a number, it was no whole address
        return text
    names, old_names = _names(text), _names(old) - _names(context.delivery.home_city)
    regions = places.find_places(text) if context.delivery.needs_place else ()
    if len(names & old_names) >= 0.75 * len(old_names):  # a correction
        allowed = " ".join((sources, *(each.region.label for each in regions), *_FORMAT_WORDS))
        if added := _tokens(text) - _tokens(allowed):
            raise UnsafeFreeText(f"They did not write: {', '.join(sorted(added))}")
        return text
    numbers = _tokens(text) - names
    is_placed = numbers and len(names) > 2 and (regions or places.POSTAL_CODE.search(text))
    is_unrelated = len(names - old_names) > 2 and not numbers & _tokens(old)
    if not (is_placed or is_unrelated or _has_other_street(text, old)):
        raise AddressFragment
    return text


def is_same(new: str, old: str, said: str) -> bool:
    """Check for one address, perhaps completed, or with a number that ``said`` corrects."""
    words = _tokens if _names(new) <= _tokens(said) else _names
    return words(new) <= words(old) or words(old) <= words(new)


def pins_for(address: str, chat: Sequence[ChatPart]) -> list[SharedLocation]:
    """Return the pins that were sent with an address or in answer to it, the later one first.

    A pin that could as well belong to another address is left out.
    """
    words, pins = _tokens(address), [each for each in chat if each.pin]
    if not (words and pins):
        return [each.pin for each in pins[-1:] if each.pin]
    shared = [len(words & _tokens(each.text)) for each in chat]
    at = max(range(len(chat)), key=lambda each: (shared[each], each))
    typed_in = chat[at].turn if 2 * shared[at] > len(words) else None
    last, found = pins[-1].turn, []
    if last == chat[-1].turn or (typed_in is not None and typed_in < last):
        first = last if last == chat[-1].turn else chat[at].turn + 1
        since = [each for each in chat if first <= each.turn <= last]
        is_alone = len({each.pin for each in since if each.pin and each.turn == last}) == 1
        if is_alone and not any(_has_other_street(e.text, address) for e in since if not e.pin):
            found.append(pins[-1].pin)
    if typed_in is not None:
        parts = [each for each in chat if each.turn == typed_in]
        found.append(_paired_pin(address, parts, parts.index(chat[at])))
    return [each for each in found if each]


def _paired_pin(address: str, parts: Sequence[ChatPart], at: int) -> SharedLocation | None:
    """Return the pin beside the address, among messages that were sent together."""
    pins = [index for index, each in enumerate(parts) if each.pin]
    others = [i for i, e in enumerate(parts) if not e.pin and _has_other_street(e.text, address)]
    if at in pins or (len(pins) == 1 and not others):
        return parts[at if at in pins else pins[0]].pin
    if any(each + 1 in pins for each in pins) or at in others:
        return None
    # Each pin follows its address, or each precedes it. Only one of the two may fit.
    starts = (at, *(others or range(len(parts))))
    steps = [n for n in (1, -1) if at + n in pins and all(each - n in starts for each in pins)]
    is_shared = len(pins) == 1 and steps == [-1] and at - 2 in others
    return parts[at + steps[0]].pin if len(steps) == 1 and not is_shared else None


def _has_other_street(text: str, address: str) -> bool:
    return not _tokens(address).issuperset(_STREET_NAME.findall(text.lower()))


def _tokens(text: str) -> set[str]:
    return set(re.findall(r"[^\W\d_]+|\d+", text.lower()))


def _names(text: str) -> set[str]:
    return {each for each in _tokens(text) if not each.isdecimal()}
