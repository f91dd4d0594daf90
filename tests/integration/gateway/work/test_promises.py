"""Every text that tells a customer that staff will act has its work on Home."""

import importlib
import pkgutil
import re
from collections.abc import Mapping

import pytest

from commerce_agent.domain.services import customer_texts
from tests.support.gateway.console import owner as owner
from tests.support.gateway.console import text_of
from tests.support.gateway.work import lines_of

CHAT = "Chats waiting for a person"
ANSWER = "Answers that the AI promised"
TICKET = "Open tickets"
PROOF = "Payments to check"
MONEY = "Money to return"
REQUEST = "Requests to change or cancel"
RETURN = "Returns to handle"

# The method of `WorkShop` that causes what the texts say, the line on Home, and the texts.
PROMISES = [
    ("hand_over", CHAT, "system._HAND_OVER system._AFTER_BLOCKS"),
    ("hand_over", CHAT, "system._AWAY system._STILL_AWAY"),
    ("model_outage", "The AI could not answer", "system._HOLDING"),
    ("question", ANSWER, "system._STAFF_ASKED system._MESSAGE_PASSED_ON"),
    ("question", ANSWER, "system.ANSWER_FOLLOWS_LINES delivery.staff_asked"),
    ("deal", "Deals to approve", "deals.waiting deals.waiting_day deals.named"),
    ("deal", "Deals to approve", "deals.waiting_split"),
    ("approval", "Large orders to approve", "approvals.waiting approvals.correction"),
    ("payment_question", "Were these orders paid?", "approvals.payment"),
    ("proof", PROOF, "proofs.checking proofs.receipt proofs.placed proofs.placed_unread"),
    ("proof", PROOF, "orders.proof_waits balance_summary.proof"),
    ("proof_on_no_order", PROOF, "proofs.no_order proofs.proof_no_order proofs.unmatched"),
    ("proof_on_no_order", PROOF, "proofs.ask proofs.ask_unread"),
    ("proof_of_paid_order", PROOF, "proofs.paid"),
    ("proof_of_expired_order", PROOF, "proofs.expired"),
    ("proof_of_cancelled_order", PROOF, "proofs.ended"),
    ("change_request", REQUEST, "order_requests.change order_requests.unchanged"),
    ("cancel_request", REQUEST, "order_requests.cancel"),
    ("return_request", RETURN, "order_requests.return order_requests.undecided"),
    ("returned_parcel", RETURN, "returns.surplus"),
    ("overpayment", MONEY, "payments.spare payments.mismatch"),
    ("overpayment", MONEY, "order_notifications.surplus order_notifications.order.unmatched"),
    ("cancelled_with_deposit", MONEY, "order_notifications.owed"),
    ("paid", "Parcels to pack", "order_notifications.order.paid orders.nothing_due"),
    ("no_way_to_pay", CHAT, "payment_methods.staff"),
    ("no_payment_account", TICKET, "payment_methods.staff"),
    ("unconfirmed_payment", TICKET, "payments.unconfirmed"),
]
FAILED_BOOKING = "delivery.not_sent"
"""It needs a courier, so ``shipments/test_packing_pages.py`` finds it on Home."""
NEEDS_NO_STAFF = {
    "deals.set": "staff have acted",
    "deals.set_split": "staff have acted",
    "order_requests.corrected": "staff have acted",
    "order_notifications.order.expired": "nothing will happen",
    "payment_methods.later": "the platform sends the details, and else gives payment_methods.staff",
}
ABOUT_STAFF = re.compile(
    r"\b(our (team|staff|colleague|admin)|(staff|we)( will|'ll)|we (are \w+ing|need to)"
    r"|will (let you|tell|answer|reply|contact|get back))",
    re.IGNORECASE,
)


def texts_in(value, path):
    if isinstance(value, str):
        yield path, value
    elif isinstance(value, Mapping):
        for key, each in value.items():
            yield from texts_in(each, (*path, str(key)))
    elif isinstance(value, tuple | list):
        for each in value:
            yield from texts_in(each, path)


def texts_about_staff():
    """Name each such text by its module and its key, or its constant if it has no key."""
    for found in pkgutil.iter_modules(customer_texts.__path__):
        module = importlib.import_module(f"{customer_texts.__name__}.{found.name}")
        constants = {name: value for name, value in vars(module).items() if name.isupper()}
        for path, text in texts_in(constants, ()):
            if "en" in path and ABOUT_STAFF.search(text):
                yield f"{found.name}.{[part for part in path if part != 'en'][-1]}"


def test_every_text_about_staff_is_listed_with_its_work():
    listed = {text for _, _, texts in PROMISES for text in texts.split()}

    assert set(texts_about_staff()) == listed | {FAILED_BOOKING, *NEEDS_NO_STAFF}


@pytest.mark.parametrize(("cause", "line"), sorted({each[:2] for each in PROMISES}))
async def test_a_promise_is_one_item_on_home(http, work, owner, cause, line):
    await getattr(work, cause)()

    assert lines_of(await text_of(http, "/console/home", owner)) == {line: 1}
