"""The length of an order's menus, and the badges of a row."""

import re
from dataclasses import replace
from itertools import product
from types import SimpleNamespace

import pytest

from commerce_agent.domain.services.orders.progress import OrderFacts, progress_of
from commerce_agent.domain.value_objects.delivery import Delivery, DeliveryMethod
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus, OrderStatus
from commerce_agent.domain.value_objects.orders.cancellation import CancellationRequest
from commerce_agent.domain.value_objects.orders.corrections import (
    CorrectionRequest,
    RequestedCorrection,
)
from commerce_agent.domain.value_objects.orders.stages import Rights, Stage
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.domain.value_objects.pricing import Refund, Refunds, Share
from gateway.interface import pages
from gateway.interface.formatting.badges import most_important
from tests.support.commerce.entities import AT, confirmed

MAX_ENTRIES = 7
MONEY = (
    {},
    {"deposit": 30_000},
    {"paid": 30_000},
    {"collect_later": True},
    {"paid": 63_000, "status": OrderStatus.PAID},
)
ROUTES = ({}, {"tracking": "JNE 0123456789"}, {"delivery": Delivery(method=DeliveryMethod.PICK_UP)})
WAITING = (
    {},
    {"proof_at": AT},
    {"requested": RequestedCorrection(request=CorrectionRequest(cancels=True), at=AT)},
)
RETURNED = Refunds(done=(Refund(shares=(Share(item="1", net=63_000),), at=AT, is_credit=True),))
OTHERS = (
    {"status": OrderStatus.DRAFT},
    {"status": OrderStatus.CANCELLED},
    {"status": OrderStatus.EXPIRED},
    {"status": OrderStatus.REFUNDED},
    {"status": OrderStatus.REFUNDED, "is_reversed": True},
    {"status": OrderStatus.CANCELLED, "fulfilment_status": FulfilmentStatus.RETURNED},
    {"called_off": CancellationRequest(actor="Rina", reason="", at=AT)},
    {"refunds": RETURNED, "collect_later": True, "fulfilment_status": FulfilmentStatus.DELIVERED},
)
PLACES = """
{% import "console/orders/_parts.html" as parts %}
{% import "console/orders/_actions.html" as actions %}
{% include "console/orders/_menu.html" %}|{% include "console/orders/_billing.html" %}|
{{ actions.others(order, progress, actions.OF_PROOF) }}|
{% for action in progress.actions %}{{ actions.button(order, action) }}{% endfor %}
"""


def every_kind_of_order():
    goods = [each for each in FulfilmentStatus if each is not FulfilmentStatus.RETURNED]
    placed = confirmed()
    for method, where, money, route, waiting in product(
        PaymentMethod, goods, MONEY, ROUTES, WAITING
    ):
        order = replace(placed, payment_method=method, fulfilment_status=where)
        order = replace(order, **money, **route, **waiting)
        if order.status.is_paid and where is not FulfilmentStatus.UNFULFILLED:
            order.status = OrderStatus(where)
        yield order
    for fields, waiting in product(OTHERS, WAITING):
        yield replace(placed, **fields, **waiting)


def labels(html):
    return re.findall(r"<span>([^<]+)</span>", html)


@pytest.mark.slow
def test_no_menu_of_an_order_is_longer_than_seven_and_no_action_is_lost():
    """Any member's menus are part of these: all rights, and no action taken out as next step."""
    cases = {}
    for order in every_kind_of_order():
        progress = progress_of(order, Rights.STAFF, OrderFacts(now=AT))
        progress = replace(progress, usual=(), next_step=None, answers=())
        is_direct = order.payment_method and not order.payment_method.needs_provider
        cases[progress, is_direct, order.is_payable, order.awaits_remittance] = order
    template = pages._templates.from_string(PLACES)

    for (progress, *_), order in cases.items():
        html = template.render(
            order=order,
            progress=progress,
            url="",
            overview=SimpleNamespace(conversation_id="chat", open_payment=None),
            is_payable=order.is_payable,
            offers_link=True,
            has_other_unpaid=True,
            may=lambda scope: True,
            may_collect=lambda right: True,
        )
        menu, billing, proof, allowed = (labels(each) for each in html.split("|"))

        assert len(menu) <= MAX_ENTRIES, menu
        assert len(billing[1:]) <= MAX_ENTRIES, billing  # the first label opens the menu
        assert set(allowed) <= {*menu, *billing, *proof}
    assert {progress.stage for progress, *_ in cases} == set(Stage)


@pytest.mark.parametrize(
    ("tones", "shown"),
    [
        ("neutral good", [0, 1]),
        ("good warn bad", [1, 2]),
        ("warn neutral warn warn", [0, 2]),
        ("info bad bad test", [1, 3]),
    ],
)
def test_a_row_shows_its_two_most_important_badges_in_their_order(tones, shown):
    badges = list(enumerate(tones.split()))

    assert [place for place, _ in most_important(badges)] == shown
