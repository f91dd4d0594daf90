"""Resolves requested options, by name or in a customer's words, against a product's groups."""

import re
from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Final

from commerce_agent.domain.value_objects.catalogue.options import (
    MAX_COUNT,
    ChosenOption,
    OptionGroup,
    counted_name,
)
from commerce_agent.domain.value_objects.catalogue.units import NO_UNIT, Unit
from shared.kernel.errors import Detail, Invalid


class UnknownOption(Invalid):
    """``data['choices']`` lists the available choices by group."""

    code = "unknown_option"
    message = "This product has no such option, or it is not available."


class OptionRequired(Invalid):
    """``data['choices']`` lists the choices of each unanswered group."""

    code = "option_required"
    message = "A required option has not been chosen."


class TooManyOptions(Invalid):
    code = "too_many_options"
    message = "Only one choice is allowed in this option group."


@dataclass(frozen=True, slots=True)
class OptionRequest:
    """A requested choice: exact names, or without ``group``, words such as "less sugar"."""

    choice: str
    group: str = ""
    count: int = 1

    @property
    def label(self) -> str:
        return counted_name(self.choice, self.count)


_SYNONYMS: Final = {
    word: meaning
    for meaning, words in {
        "sugar": "gula manis sweet sweetness",
        "ice": "es",
        "milk": "susu",
        "less": "kurang kurangi kurangin sedikit dikit little light low",
        "no": "tanpa tidak nggak ngga gak ga non without none",
        "normal": "biasa regular standar standard",
        "extra": "ekstra tambah tambahan banyak more add",
        "spicy": "pedas pedes",
    }.items()
    for word in words.split()
}
_FILLERS: Final = frozenset({"pakai", "pake", "dengan", "with", "plus", "yang", "aja", "saja"})


def choose_options(
    groups: Sequence[OptionGroup], requests: Iterable[OptionRequest], *, unit: Unit = NO_UNIT
) -> tuple[ChosenOption, ...]:
    """Return the requested options in the product's order, with current surcharges.

    The counts of a repeated choice add up.

    Raises `UnknownOption`, `TooManyOptions`, `OptionRequired`.
    """
    chosen = _resolve(groups, requests, unit)
    for group in groups:
        _check_count(group, _count_in(group, chosen))

    if missing := [group for group in groups if _count_in(group, chosen) < group.min_count]:
        names = ", ".join(group.name for group in missing)
        raise OptionRequired(
            Detail("a choice is required for: %(names)s", names=names), choices=_listed(missing)
        )
    return chosen


def count_repeats(
    groups: Sequence[OptionGroup], requests: Iterable[OptionRequest]
) -> tuple[OptionRequest, ...]:
    """Add up the requests that mean the same choice, in any words. Raises `UnknownOption`."""
    counts: Counter[ChosenOption] = Counter()
    for request in requests:
        counts[find_option(groups, request)] += request.count
    return tuple(
        OptionRequest(option.choice, option.group, count) for option, count in counts.items()
    )


def cheapest_options(
    groups: Sequence[OptionGroup], requests: Iterable[OptionRequest] = (), *, unit: Unit = NO_UNIT
) -> tuple[ChosenOption, ...]:
    """Return the requested options, and the cheapest for each choice that is still required.

    Raises `UnknownOption`, and `TooManyOptions` for a count that is out of range.
    """
    chosen = _resolve(groups, requests, unit)
    added = []
    for group in groups:
        missing = group.min_count - _count_in(group, chosen)
        if missing > 0:
            cheapest = min(group.available, key=lambda choice: choice.surcharge.amount)
            added.append(ChosenOption.listed(group, cheapest).for_line(missing, unit))
    return (*chosen, *added)


def find_option(groups: Sequence[OptionGroup], request: OptionRequest) -> ChosenOption:
    """Return the one available choice that a request means, as listed. Raises `UnknownOption`."""
    offered = _offered(groups)
    found = [each for each in offered if _is_named(each, request)]
    if not found and not request.group:
        words = _words(request.choice)
        found = [each for each in offered if _is_described(each, words)]
    if len(found) != 1:
        problem = (
            '"%(choice)s" could mean several options'
            if found
            else '"%(choice)s" is not an option of this product'
        )
        raise UnknownOption(Detail(problem, choice=request.choice[:60]), choices=_listed(groups))
    return found[0]


def requests_for(options: Iterable[ChosenOption]) -> tuple[OptionRequest, ...]:
    """Return the requests that choose the same options again."""
    return tuple(OptionRequest(option.choice, option.group, option.count) for option in options)


def _resolve(
    groups: Sequence[OptionGroup], requests: Iterable[OptionRequest], unit: Unit
) -> tuple[ChosenOption, ...]:
    counts: Counter[ChosenOption] = Counter()
    for request in requests:
        option = find_option(groups, request)
        counts[option] += request.count
        if request.count < 1 or counts[option] > MAX_COUNT:
            detail = Detail(
                "the count of %(name)s must be 1 to %(limit)s", name=option.choice, limit=MAX_COUNT
            )
            raise TooManyOptions(detail)

    chosen = (option for option in _offered(groups) if option in counts)
    return tuple(option.for_line(counts[option], unit) for option in chosen)


def _count_in(group: OptionGroup, options: Iterable[ChosenOption]) -> int:
    return sum(option.count for option in options if option.group == group.name)


def _check_count(group: OptionGroup, count: int) -> None:
    """Refuse too many choices in a group, or another number than its exact one."""
    if group.exactly and count != group.exactly:
        error = TooManyOptions if count > group.exactly else OptionRequired
        detail = Detail(
            "choose exactly %(exactly)s for %(name)s, not %(count)s",
            exactly=group.exactly,
            name=group.name,
            count=count,
        )
        raise error(detail, choices=_listed([group]))
    if count > 1 and not (group.multiple or group.exactly):
        raise TooManyOptions(
            Detail("choose only one for %(name)s", name=group.name), choices=_listed([group])
        )


def _offered(groups: Sequence[OptionGroup]) -> list[ChosenOption]:
    return [ChosenOption.listed(group, choice) for group in groups for choice in group.available]


def _is_named(option: ChosenOption, request: OptionRequest) -> bool:
    choice = request.choice.strip().casefold()
    group = request.group.strip().casefold()
    if not group and choice == f"{option.group}: {option.choice}".casefold():
        return True
    return choice == option.choice.casefold() and group in ("", option.group.casefold())


def _is_described(option: ChosenOption, words: frozenset[str]) -> bool:
    """Check that the words say what sets the choice apart, and nothing else: not "no boba"."""
    group = _words(option.group)
    choice = _words(option.choice)
    own = choice - group or choice
    # "Extra boba" asks for boba, but "extra ice" does not ask for the choice "Ice".
    allowed = group | choice | ({"extra"} if option.surcharge.amount else set())
    return bool(own) and own <= words <= allowed


def _words(text: str) -> frozenset[str]:
    words = (re.sub(r"(?<=\w\w)nya$", "", each) for each in re.findall(r"\w+", text.casefold()))
    return frozenset(_SYNONYMS.get(each, each) for each in words) - _FILLERS


def _listed(groups: Iterable[OptionGroup]) -> list[dict[str, object]]:
    return [
        {"group": group.name, "choices": [each.name for each in group.available]}
        | ({"exactly": group.exactly} if group.exactly else {})
        for group in groups
    ]
