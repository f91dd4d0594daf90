"""A request to book a courier."""

from dataclasses import replace

from ai_platform.demo.delivery import delivery_rules
from ai_platform.demo.shop import kopi_braga
from commerce_agent.application.ports.delivery import BookingItem, BookingRequest
from commerce_agent.domain.services.delivery.couriers import CollectionMethod, Stop
from shared.kernel.ids import new_id

RINA = Stop(
    name="Rina", phone="+6281234567890", address="Jl. Darmo 5\nSurabaya", postal_code="60241"
)


def a_request(**changes):
    request = BookingRequest(
        reference=new_id(),
        sender_name="Butik Ayu",
        sender_phone="+6281311112222",
        origin=delivery_rules(kopi_braga()).account.origin(),
        destination=RINA,
        courier="jne",
        service="reg",
        collection=CollectionMethod.PICK_UP,
        items=(BookingItem(name="Gamis M", value=150_000, grams=600, quantity=2),),
    )
    return replace(request, **changes)
