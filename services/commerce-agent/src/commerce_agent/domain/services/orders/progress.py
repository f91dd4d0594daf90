"""An order's stage, its next step and the actions that a caller may take.

An action is allowed if its own method or guard accepts a copy of the order, so this module holds no
second copy of their conditions.
"""

from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Final, TypeAlias

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.order_return import Return, ReturnStatus
from commerce_agent.domain.entities.orders.decisions import BlockableStep, Decision
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.services.orders import guards
from commerce_agent.domain.services.orders.changes import is_changeable
from commerce_agent.domain.services.orders.corrections import is_correctable
from commerce_agent.domain.services.returns import returnable
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus, OrderStatus
from commerce_agent.domain.value_objects.orders.stages import Action, Rights, Stage
from shared.kernel.errors import Conflict


@dataclass(frozen=True, slots=True, kw_only=True)
class OrderFacts:
    """The data beside the order on which its actions depend."""

    now: datetime
    payments: Sequence[Payment] = ()
    """Its own, and those of other orders that pay it."""
    returns: Collection[Return] = ()
    is_replaced: bool = False
    """A changed order has taken its place."""
    uses_preparing: bool = True
    """False if the shop skips that step, which is then the least likely one."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Progress:
    """The result of `progress_of`."""

    stage: Stage
    actions: tuple[Action, ...]
    usual: tuple[Action, ...]
    """Those of the actions that move the order on, the likeliest first."""
    answers: tuple[Action, ...]
    """Those of the usual actions that decide the customer's waiting request."""
    next_step: Action | None
    """``None`` if the order has ended, or waits for another person or for its due date."""


def progress_of(order: Order, rights: Rights, facts: OrderFacts) -> Progress:
    """Return the order's stage, and what the holder of ``rights`` can do to it now."""
    stage = stage_of(order)
    actions = tuple(
        action
        for action, needed, is_allowed in _RULES
        if needed in rights and is_allowed(order, facts)
    )
    steps = (each for each in _usual(order, stage) if each in actions)
    usual = tuple(sorted(steps, key=lambda e: e is Action.PREPARE and not facts.uses_preparing))
    is_early = stage.is_to_pack and order.due_date and order.due_date.is_later(facts.now)
    postponed = {Action.SHIP, Action.HAND_OVER} if is_early else set()
    if is_refunding(order, facts.payments):
        postponed = set(Action)
    elif Decision.CANCELLATION in order.decisions and order.is_in_shop:
        postponed = {Action.DECLINE_REQUEST}  # not the default of who cannot approve
    return Progress(
        stage=stage,
        actions=actions,
        usual=usual,
        answers=tuple(each for each in _answers(order) if each in actions),
        next_step=next((each for each in usual if each not in postponed), None),
    )


def stage_of(order: Order) -> Stage:
    """Return the stage alone, which depends on nothing but the order."""
    goods = order.fulfilment_status
    if order.is_reversed:
        return Stage.REVERSED
    if goods is FulfilmentStatus.RETURNED:
        return Stage.RETURNED
    if order.status is OrderStatus.CONFIRMED and order.called_off is not None:
        return Stage.CANCELLING
    if not (order.status.is_paid or order.runs_unpaid):
        if order.proof_at is not None and order.status.can_transition_to(OrderStatus.PAID):
            return Stage.CHECKING_PROOF
        return Stage.AWAITING_DEPOSIT if order.lacks_deposit else _BY_STATUS[order.status]
    if order.awaits_cash and order.lacks_deposit:
        return Stage.AWAITING_DEPOSIT
    if order.is_covered:
        return Stage.RETURN_RECEIVED
    if goods is FulfilmentStatus.SHIPPED:
        return Stage.READY_FOR_PICK_UP if order.is_pick_up else Stage.SHIPPED
    if goods is FulfilmentStatus.DELIVERED:
        return Stage.DELIVERED_UNPAID if order.runs_unpaid else Stage.COMPLETED
    return Stage.PREPARING if goods is FulfilmentStatus.PROCESSING else Stage.TO_PREPARE


def is_refunding(order: Order, payments: Collection[Payment]) -> bool:
    """Check for a refund that is under way. `Refunds.asked` also remains after one has failed."""
    return bool(order.refunds.asked) and any(each.refund_due for each in payments)


def _usual(order: Order, stage: Stage) -> Iterator[Action]:
    """Yield the actions that would move the order on, allowed or not."""
    if order.proof_at is not None:
        yield from (Action.APPROVE_PROOF, Action.REJECT_PROOF, Action.DISMISS_PROOF)
    yield from _answers(order)
    if not order.blocked_by(BlockableStep.DISPATCH):
        for each in _STEPS.get(stage, ()):
            yield from _collection(order, stage) if each is None else (each,)


def _answers(order: Order) -> Iterator[Action]:
    if Decision.CORRECTION in order.decisions:
        yield from (Action.APPROVE_REQUEST, Action.CORRECT, Action.DECLINE_REQUEST)
    elif Decision.CANCELLATION in order.decisions:
        if order.is_in_shop:
            yield _ending(order)
        yield Action.DECLINE_REQUEST


def _ending(order: Order) -> Action:
    """Return the action that grants a request to cancel."""
    if order.status.is_paid and not order.is_free_and_in_shop:
        return Action.REFUND
    return Action.TAKE_BACK if order.fulfilment_status.is_dispatched else Action.CANCEL


def _collection(order: Order, stage: Stage) -> Iterator[Action]:
    """Yield how the rest of the money normally comes. A COD parcel's comes after it is sent."""
    if order.awaits_cash and order.tracking:  # the courier collects it, and remits it later
        if stage is Stage.DELIVERED_UNPAID:
            yield Action.RECORD_PAYMENT
    elif (order.is_pick_up and order.is_in_shop) or (order.awaits_cash and not stage.is_to_pack):
        yield Action.HAND_OVER
    elif not order.awaits_cash:
        yield Action.RECORD_PAYMENT


_BY_STATUS: Final = {
    OrderStatus.DRAFT: Stage.BASKET,
    OrderStatus.CONFIRMED: Stage.AWAITING_PAYMENT,
    OrderStatus.CANCELLED: Stage.CANCELLED,
    OrderStatus.EXPIRED: Stage.EXPIRED,
    OrderStatus.REFUNDED: Stage.REFUNDED,
}
_STEPS: Final[dict[Stage, tuple[Action | None, ...]]] = {
    Stage.BASKET: (Action.EDIT_BASKET,),
    Stage.AWAITING_PAYMENT: (Action.RECORD_PAYMENT,),
    Stage.AWAITING_DEPOSIT: (Action.RECORD_PAYMENT,),
    Stage.EXPIRED: (Action.RECORD_PAYMENT,),
    Stage.TO_PREPARE: (Action.PREPARE, Action.SHIP, None),
    Stage.PREPARING: (Action.SHIP, None),
    Stage.READY_FOR_PICK_UP: (None, Action.DELIVER),
    Stage.SHIPPED: (None, Action.DELIVER),
    Stage.DELIVERED_UNPAID: (None,),
    Stage.RETURN_RECEIVED: (Action.COMPLETE_RETURN,),
}
"""``None`` stands for the order's `_collection`."""

_Rule: TypeAlias = Callable[[Order, OrderFacts], object]


def _accepts(attempt: _Rule) -> _Rule:
    """Make a rule of a method or guard, which is tried on a copy of the order."""

    def is_allowed(order: Order, facts: OrderFacts) -> bool:
        try:
            attempt(replace(order), facts)
        except Conflict:
            return False
        return True

    return is_allowed


_is_cancellable = _accepts(lambda order, facts: order.cancel(actor="", reason="", at=facts.now))
_is_settled = _accepts(lambda order, facts: guards.require_settled(order, facts.payments))
_is_stoppable = _accepts(lambda order, _: guards.require_stoppable(order))


def _has_proof(order: Order, facts: OrderFacts) -> bool:
    return order.proof_at is not None


def _can_change(order: Order, facts: OrderFacts) -> object:
    return is_changeable(order) and _is_settled(order, facts)


def _can_return(order: Order, facts: OrderFacts) -> object:
    return returnable(order, facts.returns)


def _has_received_return(order: Order, facts: OrderFacts) -> bool:
    return any(each.status is ReturnStatus.RECEIVED for each in facts.returns)


def _can_approve(order: Order, facts: OrderFacts) -> object:
    request = order.waiting_request
    return request is not None and request.names_a_change and is_correctable(order)


def _can_refund(order: Order, facts: OrderFacts) -> object:
    own = (each for each in facts.payments if each.order_id == order.id)
    return order.gross_paid > 0 or any(each.balance.unapplied for each in own)


def _take_back(order: Order, facts: OrderFacts) -> None:
    order.take_back(at=facts.now)
    guards.require_returns_received(facts.returns)


def _can_cancel_alone(order: Order, facts: OrderFacts) -> object:
    """Check that the customer needs no staff to cancel: they have neither money nor work in it."""
    is_begun = order.proof_at or order.paid or order.unpaid_progress
    return not is_begun and _is_cancellable(order, facts)


_RULES: Final[tuple[tuple[Action, Rights, _Rule], ...]] = (
    (Action.EDIT_BASKET, Rights.WRITE, lambda o, _: o.is_open),
    (Action.APPROVE_PROOF, Rights.CHECK_PROOFS, _has_proof),
    (Action.REJECT_PROOF, Rights.CHECK_PROOFS, _has_proof),
    (Action.DISMISS_PROOF, Rights.CHECK_PROOFS, _has_proof),
    (Action.RECORD_PAYMENT, Rights.TAKE_CASH, lambda o, f: o.is_payable and not f.is_replaced),
    (Action.REQUEST_PAYMENT, Rights.WRITE, lambda o, _: guards.can_ask_payment(o)),
    (Action.REQUEST_REST, Rights.WRITE, _accepts(lambda o, _: guards.require_rest_due(o))),
    (Action.PREPARE, Rights.FULFIL, _accepts(lambda o, f: o.prepare(at=f.now))),
    (Action.SHIP, Rights.FULFIL, _accepts(lambda o, f: o.ship(at=f.now))),
    (Action.DELIVER, Rights.FULFIL, _accepts(lambda o, f: o.deliver(at=f.now))),
    (Action.HAND_OVER, Rights.TAKE_CASH, _accepts(lambda o, _: guards.require_cash_due(o))),
    (
        Action.COLLECT_LATER,
        Rights.RECORD_MONEY,
        _accepts(lambda o, f: o.allow_collect_later(at=f.now)),
    ),
    (Action.WAIVE, Rights.RECORD_MONEY, _accepts(lambda o, _: guards.require_waivable(o))),
    (
        Action.CHANGE,
        Rights.WRITE,
        lambda o, f: _can_change(o, f) and not o.blocked_by(BlockableStep.CHANGE),
    ),
    (Action.CORRECT, Rights.WRITE, lambda o, _: is_correctable(o)),
    (Action.APPROVE_REQUEST, Rights.WRITE, _can_approve),
    (Action.DECLINE_REQUEST, Rights.WRITE, lambda o, _: o.waiting_request),
    (Action.REQUEST_RETURN, Rights.WRITE, _can_return),
    (Action.COMPLETE_RETURN, Rights.WRITE, _has_received_return),
    (Action.REFUND, Rights.WRITE | Rights.REFUND, _can_refund),
    (Action.TAKE_BACK, Rights.WRITE, _accepts(_take_back)),
    (Action.CANCEL, Rights.WRITE, lambda o, f: o.is_free_and_in_shop or _is_cancellable(o, f)),
    (Action.CANCEL, Rights.CUSTOMER, _can_cancel_alone),
    (Action.CHANGE, Rights.CUSTOMER, _can_change),
    (Action.REQUEST_CHANGE, Rights.CUSTOMER, lambda o, _: is_correctable(o)),
    (Action.REQUEST_RETURN, Rights.CUSTOMER, _can_return),
    (
        Action.REQUEST_CANCELLATION,
        Rights.CUSTOMER,
        lambda o, f: _is_stoppable(o, f) and not _can_cancel_alone(o, f),
    ),
)
