"""Takes the region that a tool call names: as the customer's answer, or as the model's proposal."""

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Final

from commerce_agent.application.agent_tools.addresses.text import is_same
from commerce_agent.application.agent_tools.context import AgentContext
from commerce_agent.domain.services.customer_texts.delivery import place_question, region_choices
from commerce_agent.domain.services.delivery.address_words import (
    TITLES,
    is_place_only,
    names_region,
    read_address,
)
from commerce_agent.domain.services.delivery.places import (
    Place,
    find_places,
    overlap,
    places_of,
)
from commerce_agent.domain.services.delivery.region_choice import RegionChooser
from commerce_agent.domain.services.delivery.regions import Level
from commerce_agent.domain.value_objects.delivery import Delivery
from commerce_agent.domain.value_objects.questions import RegionQuestion
from commerce_agent.domain.value_objects.replies import Block

REGION_BLOCK: Final = "region"


@dataclass(frozen=True, slots=True)
class Destination:
    """A delivery, and the places to offer if its region has to be asked for."""

    delivery: Delivery
    proposed: tuple[Place, ...] = ()


def split_reply(
    context: AgentContext, before: Delivery | None, address: str | None
) -> tuple[str | None, str | None]:
    """Return the new address, if any, and the part of ``address`` that only names a region."""
    old = before.address if before else ""
    if not (before and old and address and address != old and context.delivery.needs_place):
        return address, None
    is_asked = _open_question(context, before) is not None
    if added := re.fullmatch(rf"{re.escape(old)}[,\s]+(.+)", address, re.IGNORECASE | re.DOTALL):
        return address, added[1] if is_asked and is_place_only(added[1]) else None
    if is_place_only(old) or read_address(address).other_names:
        return address, None
    known = places_of(before)
    fits = not known or overlap(find_places(address), known)
    return (None, address) if is_asked or (is_place_only(address) and fits) else (address, None)


def with_region(
    context: AgentContext,
    before: Delivery | None,
    delivery: Delivery,
    region: str | None,
    *,
    is_estimate: bool = False,
    is_with_address: bool = True,
) -> Destination:
    """Store the region that the model names, unless the customer's words contradict it.

    The recap names it, so she is not asked about it. A guess that only comes with the address
    again does not replace a stored region, which she may have chosen.
    """
    chooser = RegionChooser(context.delivery, context.shipping, is_estimate)
    named = chooser.read_answer(delivery, region) if region else ()
    question = _open_question(context, delivery)
    is_chosen = question is not None and region in question.codes
    if named and (is_chosen or _is_answer(context, chooser, before, delivery, named)):
        return _answered(chooser, delivery, named)
    if delivery.region_code:
        stored = places_of(delivery)
        if overlap(named, stored):
            is_news = not chooser.settles(stored)
        else:
            is_news = not is_with_address or _names_part_of(context.customer_text, named, stored)
        is_taken = named and is_news and chooser.allows(delivery, named)
        return _answered(chooser, delivery, named) if is_taken else Destination(delivery)
    if before and before.address == delivery.address and not named:
        return Destination(delivery)
    earlier = _earlier_places(context, chooser, before, delivery)
    if len(earlier) == 1 and {e.region.bare_name for e in named} == {earlier[0].region.bare_name}:
        named = earlier  # she has said which "Bandung" she means
    elif not is_estimate and any(_is_named(context.written, each) for each in named):
        earlier = earlier if overlap(earlier, named) else named
    read = chooser.read(delivery, named, earlier)
    return Destination(read, () if read.region_code else chooser.fitting(delivery, named, earlier))


def has_added_place(address: str, own_texts: Sequence[str]) -> bool:
    """Check for an address whose place is in none of the customer's texts."""
    own = "\n".join(own_texts)
    if _words(address) <= _words(own):
        return False
    places = find_places(address)
    regions = {each.region.ancestor(level) for each in places for level in Level}
    return bool(places) and not any(names_region(own, each) for each in regions)


def without_added_place(address: str, own_texts: Sequence[str]) -> str:
    """Remove the names of its place that the customer did not write. They are only a proposal."""
    places = find_places(address)
    labels = " ".join(f"{each.region.label} {each.postal_code}" for each in places)
    added = (_words(labels) | set(TITLES)) - _words("\n".join(own_texts))
    kept = re.sub(r"(\w+)\.?", lambda word: "" if word[1].lower() in added else word[0], address)
    parts = (" ".join(part.split()) for part in kept.split(","))
    return ", ".join(filter(None, parts)) or address


def region_question(
    context: AgentContext, destination: Destination, about: RegionQuestion
) -> Block:
    """Build the block that asks for the region. ``about`` says what the answer is for."""
    delivery = destination.delivery
    chooser = RegionChooser(context.delivery, context.shipping, about.is_estimate)
    regions = chooser.choices(delivery, destination.proposed)
    labels = [each.label for each in regions]
    codes = tuple(each.code for each in regions)
    checksum = RegionQuestion.checksum(delivery.address)
    return Block(
        name=REGION_BLOCK,
        text=place_question(labels, context.language, is_estimate=about.is_estimate),
        question=replace(about, codes=codes, address_checksum=checksum),
        choices=region_choices(regions, context.language),
    )


def _answered(chooser: RegionChooser, delivery: Delivery, named: Sequence[Place]) -> Destination:
    stored = places_of(delivery)[0].region if delivery.region_code else None
    if stored and any(e.region.contains(stored) and not e.postal_code for e in named):
        return Destination(delivery)
    if len(named) == 1 or chooser.settles(named):
        return Destination(chooser.in_place(delivery, named[0]))
    return Destination(replace(delivery.without_region(needs_region=True), quote=None), (*named,))


def _is_answer(
    context: AgentContext,
    chooser: RegionChooser,
    before: Delivery | None,
    delivery: Delivery,
    named: Sequence[Place],
) -> bool:
    """Check for a region that follows the question for it, or that she has just named herself."""
    customer_text = context.customer_text
    if _open_question(context, delivery):
        return _is_said(customer_text, named) or chooser.accepts(delivery, named)
    if (
        before
        and _open_question(context, before)
        and is_same(delivery.address, before.address, customer_text)
    ):
        fits = chooser.allows if _is_said(customer_text, named) else chooser.accepts
        return fits(delivery, named)
    address = _words(delivery.address)
    if 2 * len(address & _words(customer_text)) > len(address):  # she has just typed the address
        customer_text = re.sub(
            r"\w+", lambda word: "," if word[0].lower() in address else word[0], customer_text
        )
    return any(_is_named(customer_text, each) for each in named)


def _earlier_places(
    context: AgentContext, chooser: RegionChooser, before: Delivery | None, delivery: Delivery
) -> tuple[Place, ...]:
    """Return the places that the chat has given without a street. Another street's is none."""
    if chooser.is_estimate or not context.delivery.needs_place:
        return ()
    if before and is_place_only(before.address):
        return chooser.read_answer(delivery, before.region_code or before.address)
    if before and before.address and not before.needs_region:
        return ()
    codes = dict.fromkeys(e.region_code for e in context.background.lookups if e.region_code)
    if quoted := [place for code in codes for place in chooser.read_answer(delivery, code)]:
        return _smallest(quoted)
    lines = (e for e in reversed(context.written.splitlines()) if delivery.address not in e)
    return next(filter(None, map(chooser.named_in, lines)), ())


def _smallest(places: Sequence[Place]) -> tuple[Place, ...]:
    """Leave out each place that contains another one."""
    regions = {each.region for each in places}
    return tuple(
        place
        for place in dict.fromkeys(places)
        if not any(place.region.contains(each) for each in regions - {place.region})
    )


def _is_said(answer: str, places: Sequence[Place]) -> bool:
    """Check that an answer names one of these places, be it by a postal code or a part of it."""
    return any(_is_named(answer, each) for each in places) or overlap(find_places(answer), places)


def _is_named(text: str, place: Place) -> bool:
    """Check for the name of a place, or of the district that a village is in."""
    regions = {place.region, place.region.ancestor(Level.DISTRICT)}
    return any(names_region(text, each) for each in regions)


def _names_part_of(text: str, named: Sequence[Place], stored: Sequence[Place]) -> bool:
    """Check for the name of a region around these places, in which the stored one is not."""
    around = {each.region.ancestor(level) for each in named for level in Level}
    return any(names_region(text, e) for e in around if not overlap([Place(e)], stored))


def _open_question(context: AgentContext, delivery: Delivery) -> RegionQuestion | None:
    question = context.open_question
    if isinstance(question, RegionQuestion) and question.is_about(delivery.address):
        return question
    return None


def _words(text: str) -> set[str]:
    return set(re.findall(r"\w+", text.lower()))
