"""Agent tools that create a payment link and check a payment's status."""

from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import Final, Protocol

from commerce_agent.application.agent_tools.confirmation import plain_yes_line
from commerce_agent.application.agent_tools.context import (
    AgentContext,
    ToolOutcome,
    as_result,
    error_result,
)
from commerce_agent.application.agent_tools.customer_orders import CustomerOrders, NoOrder
from commerce_agent.application.agent_tools.deals.proposals import waiting_for_staff
from commerce_agent.application.agent_tools.order_results import (
    order_fact,
    recap,
    unsent_confirmation,
    unsent_correction,
)
from commerce_agent.application.ports.payments.gateway import (
    AccountRefused,
    ProviderRefused,
    ProviderUnavailable,
)
from commerce_agent.application.ports.turns.actions import CallOutcome
from commerce_agent.application.services.notifications.send import how_to_pay
from commerce_agent.application.services.orders.order_service import OrderPreview
from commerce_agent.application.services.payments.payment_service import (
    NoPaymentAccount,
    OrderPaymentStatus,
    PaymentService,
)
from commerce_agent.application.services.payments.proof_filing import (
    SentProofs,
    file_claimed,
    read_sent_proofs,
)
from commerce_agent.application.services.payments.status_sync import PaymentConflict
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.entities.payments.proof import Proof, UnmatchedProof
from commerce_agent.domain.services.customer_texts.approvals import payment_question_line
from commerce_agent.domain.services.customer_texts.orders import clock_text, placed_text
from commerce_agent.domain.services.customer_texts.payment_methods import (
    fallback_text,
    no_code_line,
    staff_will_help_line,
)
from commerce_agent.domain.services.customer_texts.payments import (
    PaymentInstructions,
    is_being_confirmed,
    payment_instructions,
    payment_text,
    unapplied_money,
)
from commerce_agent.domain.services.customer_texts.proofs import (
    checking_line,
    order_question,
    proof_text,
    unmatched_text,
)
from commerce_agent.domain.services.payments.rules import PaymentOffer
from commerce_agent.domain.services.pricing import total_before_payment
from commerce_agent.domain.services.reply_check.links import link_fact
from commerce_agent.domain.services.text.message_text import describes_file
from commerce_agent.domain.services.text.money_format import format_money
from commerce_agent.domain.value_objects.conversation_state import ConversationState
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.replies import (
    STAFF_NOTIFIED,
    AmountFact,
    AmountRole,
    Block,
    TurnFacts,
)
from shared.kernel.errors import Conflict, DomainError, Invalid, NotFound, Unavailable
from shared.kernel.money import Money

_NO_LINK_NOTE: Final = (
    "There is no payment link. The order stands, and the block says that staff will help them pay."
)
_PLACED_NOTE: Final = (
    "The block confirms the order and says all that is needed. Write its mark, and add only an"
    " answer to anything else they asked."
)
_FALLBACK_NOTE: Final = (
    "There is no link or code now. The order stands, and the block says what the customer can do."
    " Do not call this again. If they choose another way to pay, call change_order with it."
)
_PROOF_NOTE: Final = (
    "Staff are checking the file, and the block says so. It may be no receipt, or pay only a part:"
    " say neither that money has arrived nor that nothing is due. Answer what else they asked."
)
_ASK_NOTE: Final = (
    "The order is not placed yet: the block asks for their yes, and says that staff check the file."
    " Do not ask them to pay or say that money has arrived. End your reply with the block."
)
_STATUS_NOTE: Final = "The block tells this, and how to pay or send a receipt. Do not repeat it."
_UNCONFIRMED_NOTE: Final = (
    "A payment was reported and staff are confirming it. Do not say that nothing was paid, and do"
    " not ask the customer to pay."
)


class ShowRecap(Protocol):
    """Prices a basket and shows its recap, as `OrderTools.show_recap` does."""

    async def __call__(
        self,
        context: AgentContext,
        order_id: OrderId,
        *,
        to_outcome: Callable[[OrderPreview], ToolOutcome],
    ) -> ToolOutcome | None: ...


@dataclass(frozen=True, slots=True)
class PaymentTools:
    """Executors of the payment tools, for the conversation's own customer.

    Both are idempotent, so only their result is journaled. Both call the provider, so no
    transaction is open here.
    """

    payments: PaymentService
    orders: CustomerOrders
    show_recap: ShowRecap

    async def initiate_payment(
        self, context: AgentContext, *, order: str | None = None
    ) -> ToolOutcome | None:
        """Say how to pay a placed order by its method. If that fails, offer another or ask staff.

        Raises:
            NoOrder, UnknownOrder, NothingToPay, PaymentTooLate: there is nothing to pay.
        """
        target = await self.orders.find(
            context, order, OrderStatus.CONFIRMED, OrderStatus.DRAFT, None
        )
        has_late_proof = target.proof_at is not None and target.status is not OrderStatus.CONFIRMED
        if has_late_proof or target.awaits_remittance:
            return await self.check_payment_status(context, order=order)
        if change := await self._change_with_waiting_deal(context, target):
            return waiting_for_staff(context, change)  # the order still has the old price
        if target.waiting_deal and not target.is_open:
            return waiting_for_staff(context, target)
        proofs = await self._waiting_proofs(context, target, context.background.unmatched_proofs)
        if proofs and (unsent := unsent_confirmation(context, target)):
            block = replace(unsent, text=_confirmation(context, target, proofs=proofs))
            state = ConversationState.PAYMENT
            outcome = _outcome(context, target, {"note": _PROOF_NOTE}, block, state=state)
            return replace(outcome, facts=(STAFF_NOTIFIED,))
        checking = _checking_text(context, target, proofs)
        if not target.total.amount and (unsent := unsent_confirmation(context, target)):
            return _outcome(context, target, {"note": _PLACED_NOTE}, unsent, state=None)
        if (instructions := _instructions(context, target)) is not None:
            amount = format_money(target.due_now, context.language)
            data: dict[str, object] = {"payment": target.payment_method, "amount": amount}
            return _with_instructions(context, target, data, instructions, checking=checking)
        try:
            payment = await self.payments.start(
                context.tenant_id, target.id, effect=context.effect()
            )
        except NoPaymentAccount as error:
            await self.payments.ask_staff_to_collect(
                context.tenant_id, target.id, context.conversation_id, effect=context.effect()
            )
            outcome = _cannot_pay(context, target, {}, staff_will_help_line(context.language))
            result = error_result(error.code, _NO_LINK_NOTE, block=_mark(target))
            return replace(outcome, result=result, facts=(STAFF_NOTIFIED,))
        except (ProviderUnavailable, PaymentConflict, ProviderRefused, AccountRefused) as error:
            return await self._fall_back(context, target, error)
        if payment.unconfirmed is not None:  # the link would invite a second payment
            return await self.check_payment_status(context, order=target.number)
        return _link(context, target, payment, checking)

    async def check_payment_status(
        self, context: AgentContext, *, order: str | None = None
    ) -> ToolOutcome | None:
        """Report the status that the provider confirms, and hand staff a file sent as proof.

        Without ``order``, the result is about what the customer's latest file is for.

        Raises `NoOrder`, `UnknownOrder`.
        """
        sent = await self._file_claim(context, order)
        if order is None and sent.for_basket:
            return await self._ask_to_order(context, sent)
        if order is None and sent.is_on_no_order:
            return _acknowledgement(context, sent)

        if order is None and sent.orders:
            target = sent.orders[-1]
        else:
            target = await self._order_asked_about(context, order)
        status = await self.payments.status(context.tenant_id, target.id, effect=context.effect())
        proofs = await self._waiting_proofs(context, status.order, sent.unmatched)
        return _status_outcome(context, status, sent, proofs)

    async def _change_with_waiting_deal(self, context: AgentContext, order: Order) -> Order | None:
        if not context.background.may_have_basket or unsent_confirmation(context, order):
            return None
        async with self.payments.uow(context.tenant_id) as uow:
            basket = await uow.orders.find_draft(context.customer_id)
        return basket if basket and basket.replaces == order.id and basket.waiting_deal else None

    async def _ask_to_order(self, context: AgentContext, sent: SentProofs) -> ToolOutcome | None:
        """Ask once whether to place the recap that a proof is for. A stale one is shown again."""
        basket = sent.basket
        asked = context.asked
        assert basket is not None
        thanks = _acknowledgement(context, sent)
        if basket.shown is None:
            return thanks
        if asked and (line := plain_yes_line(context, asked, basket)):
            text = order_question(sent.for_basket, basket, context.language)
            block = replace(line, text=text, question=asked.question)
            return replace(
                thanks,
                result=as_result({"asks": True, "note": _ASK_NOTE, "block": block.mark}),
                kind=CallOutcome.ASKED_CUSTOMER,
                known=TurnFacts(orders=tuple(map(order_fact, (*sent.orders, basket)))),
                state=ConversationState.CHECKOUT,
                blocks=(block,),
            )

        def after_thanks(outcome: ToolOutcome) -> ToolOutcome:
            facts = (*thanks.facts, *outcome.facts)
            return replace(outcome, facts=facts, blocks=(*thanks.blocks, *outcome.blocks))

        try:
            outcome = await self.show_recap(
                context, basket.id, to_outcome=lambda shown: after_thanks(recap(context, shown))
            )
        except Conflict, Invalid, NotFound:  # it can no longer be ordered; staff have a ticket
            return thanks
        return outcome and after_thanks(outcome)

    async def _fall_back(
        self, context: AgentContext, order: Order, error: DomainError
    ) -> ToolOutcome:
        is_outage = isinstance(error, Unavailable)
        methods = await self.payments.fall_back(
            context.tenant_id,
            order.id,
            context.conversation_id,
            is_outage=is_outage,
            effect=context.effect(),
        )
        total = total_before_payment(order.subtotal, order.charges)
        settings = context.payment_settings.for_order(order.delivery, total)
        offer = PaymentOffer(settings=settings, alternatives=tuple(methods))
        text = fallback_text(order, offer, context.language, is_outage=is_outage)
        data: dict[str, object] = {"payment": error.code, "note": _FALLBACK_NOTE}
        outcome = replace(_cannot_pay(context, order, data, text), kind=CallOutcome.FAILED)
        return outcome if methods else replace(outcome, facts=(STAFF_NOTIFIED,))

    async def _file_claim(self, context: AgentContext, number: str | None) -> SentProofs:
        """File what came with the customer's words, and read where their proofs are now."""
        previous = [each.text for each in context.history if each.by == "customer"][-1:]
        has_file = any(
            map(describes_file, (*previous, *(each.text for each in context.customer_messages)))
        )
        if not (has_file or context.background.unmatched_proofs):
            return SentProofs()
        sources = [each.message_id for each in context.customer_messages]
        customer_id = context.customer_id
        async with self.payments.uow(context.tenant_id, context.effect()) as uow:
            basket = await uow.orders.find_draft(customer_id)
            files = await file_claimed(
                uow, customer_id, context.conversation_id, sources, number=number or ""
            )
            sent = await read_sent_proofs(uow, customer_id, files, basket)
            await uow.commit()
        return sent

    async def _waiting_proofs(
        self, context: AgentContext, order: Order, unmatched: Sequence[UnmatchedProof]
    ) -> Sequence[Proof]:
        """Return the proofs that may pay an order, without a query if it surely has none."""
        if order.proof_at is None and not unmatched:
            return ()
        async with self.payments.uow(context.tenant_id) as uow:
            return await uow.payment_proofs.waiting_for(order)

    async def _order_asked_about(self, context: AgentContext, number: str | None) -> Order:
        """Return the named order, else the latest if its proof waits, else the likeliest.

        A basket has no payment status, so it is never chosen.
        """
        if number is not None:
            return await self.orders.find(context, number)
        placed = await self.orders.placed(context)
        if not placed:
            raise NoOrder
        if not placed[0].proof_at:
            with suppress(NoOrder):
                return await self.orders.find(
                    context, None, OrderStatus.CONFIRMED, OrderStatus.PAID
                )
        return placed[0]


def _status_outcome(
    context: AgentContext, status: OrderPaymentStatus, sent: SentProofs, proofs: Sequence[Proof]
) -> ToolOutcome:
    """Tell the model and the customer how an order's payment stands."""
    order = status.order
    is_filed = any(filed.id == order.id for filed in sent.orders)
    others = _orders_sharing_file(sent, order) if is_filed else []
    for other in others:
        context.handles.show_order(other.id, other.number or "")

    checking = _status_checking_text(context, order, sent, proofs, others)
    is_unconfirmed = bool(checking) or is_being_confirmed(order, status.payments)
    text = _status_text(context, status, checking=checking, is_unconfirmed=is_unconfirmed)

    # One file's orders share a block, so that asking about each does not repeat the thanks.
    subject = sent.orders[-1] if is_filed else order
    block = Block(name=f"payment {subject.number}", text=text, is_owed=is_unconfirmed or is_filed)
    block = _confirmation_or_status(context, order, block, proofs)

    data: dict[str, object] = {
        "paid": order.is_paid_by_customer,
        "status": "reversed" if order.is_reversed else order.customer_status.value,
        "is_fresh": status.is_fresh,
        "note": _status_note(order, checking=checking, is_unconfirmed=is_unconfirmed),
        **_money(context, status.payments),
        "block": _mark(subject),
    }
    is_completed = order.is_paid_by_customer and not checking
    state = ConversationState.COMPLETED if is_completed else None
    amounts = tuple(_money_facts(status.payments))
    outcome = _outcome(context, order, data, block, state=state, more=amounts, others=others)
    return replace(outcome, facts=(STAFF_NOTIFIED,)) if is_unconfirmed else outcome


def _orders_sharing_file(sent: SentProofs, order: Order) -> list[Order]:
    return [other for other in sent.orders if other.id != order.id]


def _status_checking_text(
    context: AgentContext,
    order: Order,
    sent: SentProofs,
    proofs: Sequence[Proof],
    others: Sequence[Order],
) -> str:
    """Say that staff check the order's proofs, an unreadable file, or whether it was paid."""
    if text := _checking_text(context, order, proofs, others):
        return text
    if sent.is_unreadable and order.is_payable:
        return proof_text([], context.language)
    if order.payment_question_at is not None and order.awaits_payment:
        return payment_question_line(order, context.language)
    return ""


def _status_text(
    context: AgentContext, status: OrderPaymentStatus, *, checking: str, is_unconfirmed: bool
) -> str:
    """Describe the payment's status, followed by how to pay if the customer still has to."""
    order = status.order
    payment = status.payment
    text = payment_text(order, status.payments, context.language, checking=checking)

    is_unpaid = not order.is_paid_by_customer and not is_unconfirmed
    if is_unpaid and payment is not None and payment.status.is_open and payment.is_issued:
        return f"{text}\n\n{_how_to_pay(context, order, payment).text}"

    owes_cash = order.awaits_cash and not order.awaits_remittance
    if owes_cash and not checking and (cash := _instructions(context, order)):
        return f"{text}\n\n{cash.text}"
    return text


def _confirmation_or_status(
    context: AgentContext, order: Order, status_block: Block, proofs: Sequence[Proof]
) -> Block:
    """Choose the order's unsent confirmation, unless the status says something that it cannot."""
    unsent = unsent_confirmation(context, order)
    if not unsent:
        return status_block
    if proofs:
        return replace(unsent, text=_confirmation(context, order, proofs=proofs))
    return status_block if status_block.is_owed else unsent


def _status_note(order: Order, *, checking: str, is_unconfirmed: bool) -> str:
    if checking and (order.proof_at or order.payment_question_at is None):
        return _PROOF_NOTE
    return _UNCONFIRMED_NOTE if is_unconfirmed else _STATUS_NOTE


def _instructions(context: AgentContext, order: Order) -> PaymentInstructions | None:
    settings = context.payment_settings
    language = context.language
    return payment_instructions(
        order, settings, language, timezone=context.timezone, now=context.now
    )


def _confirmation(
    context: AgentContext, order: Order, steps: str = "", *, proofs: Sequence[Proof] = ()
) -> str:
    return placed_text(
        order,
        context.language,
        timezone=context.timezone,
        now=context.now,
        steps=steps,
        proofs=proofs,
        shop_address=context.shop_address,
    )


def _checking_text(
    context: AgentContext, order: Order, proofs: Sequence[Proof], others: Sequence[Order] = ()
) -> str:
    """Say that staff check the proofs that may pay an order, if there are any."""
    if order.proof_at is not None:
        waiting = [each for each in others if each.proof_at]
        return proof_text([*waiting, order], context.language, proofs)
    unmatched = [proof for proof in proofs if isinstance(proof, UnmatchedProof)]
    return unmatched_text(unmatched, context.currency, context.language) if unmatched else ""


def _acknowledgement(context: AgentContext, sent: SentProofs) -> ToolOutcome:
    """Thank for a file that is for a basket, or on no order."""
    if sent.for_basket:
        text = checking_line([], context.language, sent.for_basket)
    else:
        text = unmatched_text(sent.unmatched, context.currency, context.language)
    block = Block(name="payment proof", text=text)
    result = as_result({"note": _PROOF_NOTE, "block": block.mark})
    return ToolOutcome(result=result, facts=(STAFF_NOTIFIED,), blocks=(block,))


def _with_instructions(
    context: AgentContext,
    order: Order,
    data: dict[str, object],
    instructions: PaymentInstructions,
    *,
    checking: str,
    note: str = "",
    url: str = "",
) -> ToolOutcome:
    """Say how to pay: within the order's confirmation if that is still to be sent."""
    if unsent := unsent_confirmation(context, order):
        text = _confirmation(context, order, f"{note}\n{instructions.steps}".strip())
        block = replace(unsent, text=text)
        data = data | {"note": _PLACED_NOTE}
    else:  # a file that is being checked comes first, so that nobody who has paid pays again
        text = "\n\n".join(filter(None, (checking, note, instructions.text)))
        block = Block(name=f"payment {order.number}", text=text)
    outcome = _outcome(context, order, data, block, state=ConversationState.PAYMENT, url=url)
    return replace(outcome, images=(instructions.image,) if instructions.image else ())


def _cannot_pay(
    context: AgentContext, order: Order, data: dict[str, object], text: str
) -> ToolOutcome:
    """Say why the order cannot be paid now: after its confirmation if that is still to be sent."""
    block = Block(name=f"payment {order.number}", text=text)
    if unsent := unsent_confirmation(context, order):
        block = replace(unsent, text=f"{_confirmation(context, order)}\n\n{text}")
    return _outcome(context, order, data, block, state=ConversationState.PAYMENT)


def _link(context: AgentContext, order: Order, payment: Payment, checking: str) -> ToolOutcome:
    closes_at = clock_text(payment.closes_at, timezone=context.timezone, now=context.now)
    method = order.payment_method
    has_no_code = method and method.has_provider_code and payment.code_method is None
    return _with_instructions(
        context,
        order,
        {"amount": format_money(payment.amount, context.language), "closes_at": closes_at},
        _how_to_pay(context, order, payment),
        note=no_code_line(method, context.language) if method and has_no_code else "",
        url=payment.url,
        checking=checking,
    )


def _mark(order: Order) -> str:
    """Return the mark of the order's payment block, which also places its confirmation."""
    return f"[[payment {order.number}]]"


def _money(context: AgentContext, payments: Sequence[Payment]) -> dict[str, object]:
    """Describe refunded and unapplied money for the model."""
    unapplied = [
        format_money(money, context.language)
        for each in payments
        if (money := unapplied_money(each))
    ]
    refunded = [
        format_money(Money(each.balance.refunded, each.balance.currency), context.language)
        for each in payments
        if each.balance.refunded
    ]
    return {
        name: found for name, found in (("unmatched", unapplied), ("refunded", refunded)) if found
    }


def _money_facts(payments: Sequence[Payment]) -> Iterator[AmountFact]:
    for balance in (each.balance for each in payments):
        if balance.refunded:
            yield AmountFact(AmountRole.REFUND, balance.refunded)
        if balance.unapplied:
            yield AmountFact(AmountRole.TOTAL, balance.unapplied)


def _how_to_pay(context: AgentContext, order: Order, payment: Payment) -> PaymentInstructions:
    return how_to_pay(order, payment, context.language, timezone=context.timezone, now=context.now)


def _outcome(
    context: AgentContext,
    order: Order,
    data: dict[str, object],
    block: Block,
    *,
    state: ConversationState | None,
    url: str = "",
    more: tuple[AmountFact, ...] = (),
    others: Sequence[Order] = (),
) -> ToolOutcome:
    assert order.number is not None
    context.handles.show_order(order.id, order.number)
    correction = unsent_correction(context, order)  # it explains the amount, so it comes first
    return ToolOutcome(
        result=as_result({"order": order.number, **data, "block": data.get("block", _mark(order))}),
        facts=(link_fact(url),) if url else (),
        known=TurnFacts(orders=tuple(map(order_fact, (*others, order))), amounts=more),
        handles=context.handles.take_new(),
        state=state,
        blocks=(correction, block) if correction else (block,),
    )
