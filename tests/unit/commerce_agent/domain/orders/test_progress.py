"""The stage, the next step and the actions of each kind of order."""

from dataclasses import replace
from datetime import timedelta

import pytest

from commerce_agent.domain.entities.orders.errors import CorrectionWaiting, RestUnpaid
from commerce_agent.domain.services.orders.progress import OrderFacts, progress_of
from commerce_agent.domain.services.shipments.packing import is_packable, packing_blocker
from commerce_agent.domain.value_objects.delivery import Delivery, DeliveryMethod
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus, OrderStatus
from commerce_agent.domain.value_objects.orders.cancellation import CancellationRequest
from commerce_agent.domain.value_objects.orders.corrections import (
    CorrectionRequest,
    RequestedCorrection,
)
from commerce_agent.domain.value_objects.orders.due_date import DueDate
from commerce_agent.domain.value_objects.orders.stages import Rights
from commerce_agent.domain.value_objects.payments import PaymentMethod
from tests.support.commerce.entities import AT, confirmed

LATER = AT + timedelta(days=7)
TRAITS = {
    "draft": {"status": OrderStatus.DRAFT},
    "transfer": {"payment_method": PaymentMethod.BANK_TRANSFER},
    "cod": {"payment_method": PaymentMethod.COD},
    "cash": {"payment_method": PaymentMethod.CASH},
    "pick-up": {"delivery": Delivery(method=DeliveryMethod.PICK_UP)},
    "deposit": {"deposit": 30_000},
    "part-paid": {"paid": 30_000},
    "paid": {"paid": 63_000, "status": OrderStatus.PAID},
    "later": {"collect_later": True},
    "tracked": {"tracking": "JNE 0123456789"},
    "proof": {"proof_at": AT},
    "prepared": {"fulfilment_status": FulfilmentStatus.PROCESSING},
    "shipped": {"fulfilment_status": FulfilmentStatus.SHIPPED},
    "delivered": {"fulfilment_status": FulfilmentStatus.DELIVERED},
    "came-back": {"fulfilment_status": FulfilmentStatus.RETURNED, "status": OrderStatus.CANCELLED},
    "called-off": {"called_off": CancellationRequest(actor="Rina", reason="", at=AT)},
    "cancelled": {"status": OrderStatus.CANCELLED},
    "expired": {"status": OrderStatus.EXPIRED},
    "refunded": {"status": OrderStatus.REFUNDED},
    "reversed": {"status": OrderStatus.REFUNDED, "is_reversed": True},
    "pre-order": {"due_date": DueDate(at=LATER, starts_at=LATER, overdue_at=None)},
    "asks-change": {"requested": RequestedCorrection(request=CorrectionRequest(note="x"), at=AT)},
    "asks-cancel": {
        "requested": RequestedCorrection(request=CorrectionRequest(cancels=True), at=AT)
    },
}
# kind of order | stage | next step | further actions of the owner | actions of the customer
TABLE = """
draft | basket | edit_basket | cancel | cancel
transfer | awaiting_payment | record_payment
    | request_payment collect_later change correct cancel | cancel change request_change
transfer deposit | awaiting_deposit | record_payment
    | request_payment collect_later change correct cancel | cancel change request_change
transfer proof | checking_proof | approve_proof
    | reject_proof dismiss_proof record_payment request_payment collect_later change correct cancel
    | change request_change request_cancellation
transfer called-off | cancelling | | cancel | cancel
transfer part-paid | to_prepare | prepare
    | record_payment request_payment request_rest hand_over collect_later waive change correct
      refund cancel
    | change request_change request_cancellation
transfer part-paid prepared | preparing | record_payment
    | request_payment request_rest hand_over collect_later waive correct refund cancel
    | request_change request_cancellation
transfer part-paid pick-up shipped | ready_for_pick_up | hand_over
    | record_payment request_payment request_rest collect_later waive refund take_back
    | request_cancellation
transfer later delivered | delivered_unpaid | record_payment
    | request_payment request_rest hand_over collect_later waive request_return take_back
    | request_return
cod | to_prepare | prepare
    | record_payment request_payment ship hand_over collect_later change correct cancel
    | cancel change request_change
cod deposit | awaiting_deposit | record_payment
    | request_payment prepare hand_over collect_later change correct cancel
    | cancel change request_change
cod deposit prepared | awaiting_deposit | record_payment
    | request_payment hand_over collect_later correct cancel | request_change request_cancellation
cod deposit later prepared | preparing | ship
    | record_payment request_payment request_rest hand_over collect_later correct cancel
    | request_change request_cancellation
cod deposit shipped | shipped | hand_over
    | record_payment request_payment deliver collect_later waive request_return take_back
    | request_return
cod prepared asks-cancel | preparing | cancel
    | record_payment request_payment collect_later correct decline_request
    | request_change request_cancellation
cash pick-up shipped asks-cancel | ready_for_pick_up | take_back
    | record_payment request_payment collect_later waive decline_request | request_cancellation
paid | to_prepare | prepare | ship correct refund | request_change request_cancellation
paid prepared | preparing | ship | correct refund | request_change request_cancellation
paid prepared pre-order | preparing | | ship correct refund | request_change request_cancellation
paid asks-change | to_prepare | approve_request | prepare correct decline_request refund
    | request_change request_cancellation
paid asks-cancel | to_prepare | refund | prepare correct decline_request
    | request_change request_cancellation
paid shipped asks-cancel | shipped | decline_request | deliver request_return refund
    | request_return
paid pick-up shipped | ready_for_pick_up | deliver | refund | request_cancellation
paid delivered | completed | | request_return refund | request_return
expired | expired | record_payment | |
cancelled | cancelled | | |
cod came-back | returned | | |
refunded | refunded | | |
reversed | reversed | | |
"""
ROWS = [
    [cell.split() for cell in row.split("|")]
    for row in TABLE.replace("\n  ", " ").strip().splitlines()
]


def an_order(*traits):
    order = replace(confirmed(), **{k: v for each in traits for k, v in TRAITS[each].items()})
    if order.status.is_paid and order.fulfilment_status is not FulfilmentStatus.UNFULFILLED:
        order.status = OrderStatus(order.fulfilment_status)
    return order


def progress(order, rights=Rights.STAFF, now=AT, **facts):
    return progress_of(order, rights, OrderFacts(now=now, **facts))


@pytest.mark.parametrize("row", ROWS, ids=lambda row: " ".join(row[0]))
def test_each_kind_of_order_has_its_stage_and_actions(row):
    traits, [stage], step, others, of_customer = row
    order = an_order(*traits)
    before = vars(replace(order))

    found = progress(order)

    assert (found.stage, found.next_step) == (stage, step[0] if step else None)
    assert sorted(found.actions) == sorted(step + others)
    assert list(progress(order, Rights.CUSTOMER).actions) == of_customer
    assert progress(order, Rights.NONE).actions == ()
    assert vars(order) == before


@pytest.mark.parametrize(
    ("traits", "rights", "step"),
    [
        (("transfer", "proof"), Rights.WRITE, None),
        (("cod", "proof"), Rights.WRITE, "prepare"),
        (("cod", "shipped"), Rights.WRITE, "deliver"),
        (("cod", "shipped"), Rights.WRITE | Rights.TAKE_CASH, "hand_over"),
        (("cod", "shipped", "tracked"), Rights.STAFF, "deliver"),
        (("cod", "delivered", "tracked"), Rights.STAFF, "record_payment"),
        (("paid", "asks-cancel"), Rights.WRITE, None),
    ],
)
def test_the_next_step_is_one_that_the_member_may_take(traits, rights, step):
    assert progress(an_order(*traits), rights).next_step == step


def test_a_pre_order_is_to_be_shipped_from_its_ready_day():
    assert progress(an_order("paid", "prepared", "pre-order"), now=LATER).next_step == "ship"


def test_a_replaced_order_takes_no_payment():
    assert progress(an_order("expired"), is_replaced=True).actions == ()


@pytest.mark.parametrize("traits", [("cod",), ("cod", "prepared"), ("cash", "pick-up")])
def test_goods_wait_for_their_deposit(traits):
    order = an_order(*traits, "deposit")

    with pytest.raises(RestUnpaid):
        order.ship(at=AT)

    assert (is_packable(order), packing_blocker(order, ()).data) == (False, {"due": 30_000})
    an_order(*traits, "deposit", "part-paid").ship(at=AT)
    order.ship(at=AT, has_left=True)


def test_a_correction_does_not_grant_a_wish_to_cancel():
    order = an_order("paid", "asks-cancel")

    with pytest.raises(CorrectionWaiting):
        order.approve_request()

    assert order.waiting_request.cancels
