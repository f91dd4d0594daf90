"""The steps of ``update_basket`` from an address to its route, without a database or a model."""

from dataclasses import replace
from datetime import UTC, datetime
from enum import StrEnum
from typing import Any, cast
from uuid import UUID

from commerce_agent.application.agent_tools.addresses.regions import Destination, region_question
from commerce_agent.application.agent_tools.context import AgentContext
from commerce_agent.application.agent_tools.destination import DeliveryResolver
from commerce_agent.application.agent_tools.handles import HandleRegistry
from commerce_agent.domain.services.delivery.couriers import CourierAccount, RateProvider
from commerce_agent.domain.services.delivery.places import Place, places_of, read_places
from commerce_agent.domain.services.delivery.region_choice import RegionChooser
from commerce_agent.domain.services.delivery.regions import Level, Region
from commerce_agent.domain.services.delivery.rules import MAX_ZONES, Area, DeliveryRules, Zone
from commerce_agent.domain.value_objects.conversation_state import ConversationState
from commerce_agent.domain.value_objects.delivery import Delivery
from commerce_agent.domain.value_objects.ids import CustomerId
from commerce_agent.domain.value_objects.orders.shipping_rule import ShippingRule
from commerce_agent.domain.value_objects.questions import RegionQuestion
from shared.kernel.errors import Invalid
from shared.kernel.ids import ConversationId, TenantId

HOME_CITY = "Kota Bandung"
BASIC = ShippingRule(flat_fee=50_000)
_COURIERS = CourierAccount(
    provider=RateProvider.SANDBOX, origin_postal_code="40111", couriers=("jne",)
)


class Outcome(StrEnum):
    RIGHT = "right"
    WRONG = "wrong"
    """Priced for another place, without a question."""
    ASKED = "asked"
    ASKED_AGAIN = "asked_again"
    """One of the offered choices did not settle the question."""
    REFUSED = "refused"


class _NewCustomer:
    """Stands for the stores of a customer who has neither a saved address nor a pin."""

    address = ""

    async def get(self, *ids: UUID) -> _NewCustomer:
        return self

    async def recent(self, *ids: UUID) -> tuple[()]:
        return ()


_STORES = cast(Any, _NewCustomer())
_RESOLVER = DeliveryResolver(_STORES, _STORES, _STORES)


def shop_rules(address: str, truth: Region, *, by_courier: bool) -> DeliveryRules:
    """Build a shop with couriers, or with a zone for each city.

    A shop has at most 50 zones, so they are the cities that this address could be taken for.
    """
    if by_courier:
        return DeliveryRules(home_city=HOME_CITY, account=_COURIERS)
    reading = read_places(address)
    regions = (truth, *(each.region for each in (*reading.places, *reading.namesakes)))
    names = dict.fromkeys((HOME_CITY, *(each.ancestor(Level.CITY).label for each in regions)))
    zones = [Zone(name=each, area=Area(cities=(each,)), fee=10_000) for each in names]
    return DeliveryRules(home_city=HOME_CITY, zones=tuple(zones[:MAX_ZONES]))


async def check_out(address: str, truth: Region, *, by_courier: bool) -> Outcome:
    """Pass an address on as the customer wrote it, and try every choice of its question."""
    rules = shop_rules(address, truth, by_courier=by_courier)
    context = _context(rules, address)
    try:
        destination = await _resolve(context, None, address=address)
    except Invalid:
        return Outcome.REFUSED
    if places := _priced_places(rules, destination.delivery):
        level = min(truth.level, Level.DISTRICT if by_courier else Level.CITY)
        is_right = any(each.region.ancestor(level).contains(truth) for each in places)
        return Outcome.RIGHT if is_right else Outcome.WRONG

    question = region_question(context, destination, RegionQuestion()).question
    assert isinstance(question, RegionQuestion)
    for number, code in enumerate(question.codes, start=1):
        answer = replace(context, customer_text=str(number), open_question=question)
        answered = await _resolve(answer, destination.delivery, region=code)
        places = _priced_places(rules, answered.delivery)
        if not (places and places[0].region.code.startswith(code)):
            return Outcome.ASKED_AGAIN
    return Outcome.ASKED


async def _resolve(
    context: AgentContext,
    before: Delivery | None,
    *,
    address: str | None = None,
    region: str | None = None,
) -> Destination:
    found = await _RESOLVER.resolve(context, before, method=None, address=address, region=region)
    assert found is not None
    return found


def _priced_places(rules: DeliveryRules, delivery: Delivery) -> tuple[Place, ...]:
    """Return the places that the recap prices, or none if a question comes instead."""
    chooser = RegionChooser(rules, BASIC)
    places = places_of(chooser.assume(delivery))
    return places if chooser.settles(places) else ()


def _context(rules: DeliveryRules, said: str) -> AgentContext:
    return AgentContext(
        tenant_id=TenantId(UUID(int=1)),
        customer_id=CustomerId(UUID(int=2)),
        conversation_id=ConversationId(UUID(int=3)),
        state=ConversationState.ORDERING,
        language="id",
        currency="IDR",
        timezone="Asia/Jakarta",
        now=datetime.now(UTC),
        shipping=BASIC,
        delivery=rules,
        handles=HandleRegistry(()),
        customer_text=said,
        written=said,
        agreed=None,
        effect=_STORES,
        change=_STORES,
    )
