"""Faults of an order's stages: goods that leave although something should hold them."""

from tests.mutants.money.payment_mutants import AGENT
from tests.mutants.mutant import DID_NOT_RAISE, Mutant

PROGRESS = "tests/unit/commerce_agent/domain/orders/test_progress.py"
ACTIONS = "tests/integration/gateway/corrections/test_order_actions.py"

STAGES = (
    Mutant(
        name="deposit-not-awaited",
        breaks="a COD order ships although its deposit has not come",
        file=f"{AGENT}/domain/entities/orders/fulfilment.py",
        old="elif self.lacks_deposit and target is not FulfilmentStatus.RETURNED:",
        new="elif self.lacks_deposit and target is FulfilmentStatus.DELIVERED:",
        tests=(f"{PROGRESS}::test_goods_wait_for_their_deposit",),
        says=DID_NOT_RAISE,
    ),
    Mutant(
        name="request-outlives-order",
        breaks="a request to cancel keeps waiting after the order is refunded",
        file=f"{AGENT}/application/event_handlers.py",
        old="OrderCancelled | OrderExpired | OrderRefunded | OrderReversed: end_request",
        new="OrderCancelled | OrderExpired | OrderReversed: end_request",
        tests=(f"{ACTIONS}::test_a_wish_to_cancel_ends_with_the_order",),
        says='assert (await clothes.order(order))["waiting_request"] is None',
    ),
)
