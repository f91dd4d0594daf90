"""``/console/proposals``: what waits to be recorded, and the decisions."""

from dataclasses import replace
from functools import partial
from typing import Annotated, Final
from uuid import UUID

from fastapi import Form, Response
from pydantic import Field

from commerce_agent.application.services.proposals.acceptance import Acceptance
from commerce_agent.application.services.proposals.review import OtherTerms, ProposalReview
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.proposals.content import ProposalKind, ProposedPayment
from commerce_agent.domain.entities.proposals.proposal import (
    PossibleDuplicate,
    ProposalTotalChanged,
    ProposalWaits,
)
from commerce_agent.domain.services.payments.differences import Answer, AnswerNotOffered
from commerce_agent.domain.services.proposals.plan_answers import CardAnswer
from commerce_agent.domain.value_objects.ids import ProposalId
from commerce_agent.domain.value_objects.payments import ManualMethod
from commerce_agent.domain.value_objects.tenants.role import Right
from gateway.application.services.conversations.proposal_rights import (
    require_may_accept,
    require_may_decide,
)
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.activity.routes import list_values
from gateway.interface.console.forms import done
from gateway.interface.console.orders.recording import (
    RecordForm,
    account_names,
    record_receipt,
    render_record_dialog,
    require_may_record,
)
from gateway.interface.console.orders.shortages import (
    ShortageFields,
    StockError,
    not_saved_text,
    stock_errors,
)
from gateway.interface.console.proposals.batch import due_for_delivery, last_batch
from gateway.interface.console.proposals.cards import load_cards, load_chosen_card
from gateway.interface.console.proposals.lines import CardLine, sort_cards
from gateway.interface.console.proposals.personal_chats import MAX_PERSONAL_CHATS
from gateway.interface.console.proposals.targets import TargetFields, card_dialog
from gateway.interface.console.proposals.undelivered import load_undelivered
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView
from gateway.interface.i18n.errors import error_message
from gateway.interface.i18n.translations import _
from gateway.interface.schemas.common import Cursor
from shared.kernel import limits
from shared.kernel.clock import utc_now
from shared.kernel.errors import Conflict, Invalid
from shared.kernel.ids import ConversationId

router = console_router("/console/proposals", Scope.CONVERSATIONS_WRITE)

_CHATS_PER_PAGE: Final = 50


class AcceptForm(ShortageFields, TargetFields):
    total: int | None = None
    terms: OtherTerms | None = None
    answer: Answer | None = None
    due: int | None = None
    """What the card showed as due beside its answers."""
    uses_held: bool = False
    payment: ProposalId | None = None
    """The payment to record after the order."""
    distinct_from: list[UUID] = []
    paid_into: str = Field(default="", max_length=limits.NAME)
    notify: bool = False


class EditedPaymentForm(RecordForm):
    notify: bool = False


@router.get("")
async def proposals_page(view: CurrentView, *, cursor: Cursor = None) -> Response:
    queries = view.helpdesk.proposal_queries
    if view.region is None:  # a tab that is left open starts no readings
        await view.helpdesk.readings.read_when_quiet(view.tenant_id, drafts_reply=False)
    personal = await view.helpdesk.personal_chat_queries.list(
        view.tenant_id, limit=MAX_PERSONAL_CHATS
    )
    page = await queries.chats_with_work(view.tenant_id, limit=_CHATS_PER_PAGE, cursor=cursor)
    chats = []
    lines: list[tuple[str, CardLine]] = []
    for conversation_id in () if view.region in ("reading", "personal") else page.data:
        if cards := await load_cards(view, conversation_id):
            customer = await view.services.customer_queries.get(
                view.tenant_id, cards[0].review.customer_id
            )
            name = str(customer.name or customer.phone or _("Customer without a name"))
            plain, others = sort_cards(cards)
            lines += ((name, line) for line in plain)
            if others:
                chats.append((conversation_id, name, others))
    recorded = (
        await last_batch(view, view.services.activity_queries)
        if view.caller.may(Scope.ORDERS_READ)
        else []
    )
    return await view.page(
        "console/proposals/page.html",
        page=page,
        chats=chats,
        lines=lines,
        due_ids=await due_for_delivery(
            view, view.services.undelivered_queries, [line for _name, line in lines]
        ),
        recorded=recorded,
        **list_values(view, recorded),
        personal_chats=personal.data,
        undelivered=await load_undelivered(view, view.services.undelivered_queries, queries),
        unread_files=await queries.unread_files(view.tenant_id),
        overdue_chats=await queries.overdue_chats(view.tenant_id),
        greeted_chats=await queries.greeted_chats(view.tenant_id),
        reading=await queries.reading_state(view.tenant_id),
        has_demo_model=(await view.services.setup.queries.demo_parts(view.tenant_id)).demo_model,
    )


@router.post("/read")
async def read_now(view: CurrentView, conversation: ConversationId | None = None) -> Response:
    await view.helpdesk.readings.read_now(view.tenant_id, conversation)
    return done(_("The AI is reading."))


@router.post("/switch")
async def switch_proposals(view: CurrentView, is_on: Annotated[bool, Form()] = False) -> Response:
    view.require(Scope.TENANT_WRITE)
    await view.services.tenants.switch_proposals(view.tenant_id, is_on=is_on)
    return done(_("Proposals are switched on") if is_on else _("Proposals are switched off"))


@router.post("/{proposal_id:uuid}/accept")
async def accept_proposal(
    view: CurrentView, proposal_id: ProposalId, form: Annotated[AcceptForm, Form()]
) -> Response:
    proposals = view.helpdesk.proposals
    if form.uses_held:
        view.require(Scope.PAYMENTS_RECORD)
    corrects_stock = False
    if form.short_sku:
        review = await proposals.review(view.tenant_id, proposal_id)
        corrects_stock = form.has_warned_of(review.shortages)

    currency = view.shop.currency
    amount = form.money(currency)
    target = form.target(currency)
    if amount and form.total is None and view.caller.has_right(Right.MANAGE_ORDERS):
        # No card has shown what the shop's books hold of a typed amount.
        card = await load_chosen_card(view, proposals, proposal_id, target, amount, form.method)
        books = card.review.books
        is_unseen = any(each.id not in form.distinct_from for each in books.similar)
        if is_unseen or card.difference or (books.candidates and not target.old_debt):
            return await card_dialog(view, proposal_id, form)
    acceptance = Acceptance(
        actor=view.caller.name,
        authorize=partial(require_may_accept, view.caller),
        member_id=view.caller.member_id,
        expected_total=None if amount else form.total,
        closes_proofs=view.caller.has_right(Right.CHECK_PROOFS),
        terms=form.terms or OtherTerms.OWN,
        answer=CardAnswer(form.answer, form.due) if form.answer else None,
        amount=amount,
        target=target,
        distinct_from=form.distinct_from,
        method=form.method,
        paid_into=form.paid_into or None if form.method is ManualMethod.BANK_TRANSFER else None,
        notify=form.notify,
        corrects_stock=corrects_stock,
        saw_card=True,
        uses_held=form.uses_held,
    )
    try:
        with stock_errors():
            proposal = await proposals.accept(view.tenant_id, proposal_id, acceptance)
    except (ProposalTotalChanged, PossibleDuplicate, AnswerNotOffered) as error:
        return done(error_message(error))  # unlike a refusal, this draws the changed card
    except StockError:
        return done(not_saved_text())
    try:
        if form.payment is not None:
            of_payment = replace(acceptance, expected_total=None, terms=None, distinct_from=())
            await proposals.accept(view.tenant_id, form.payment, of_payment)
            return done(_("The order and its payment are recorded."))
    except Conflict, Invalid:  # the card or the order's page says why
        return done(_("The order is recorded. Check its payment."))
    messages = {
        ProposalKind.ORDER: _("The order is recorded."),
        ProposalKind.PAYMENT: _("The payment is recorded."),
    }
    return done(_("Recorded.") if proposal.is_further else messages.get(proposal.content.kind, ""))


@router.post("/{proposal_id:uuid}/dismiss")
async def dismiss_proposal(
    view: CurrentView,
    proposal_id: ProposalId,
    form: Annotated[TargetFields, Form()],
    same_as: UUID | None = None,
) -> Response:
    require_may_decide(view.caller, await view.helpdesk.proposals.get(view.tenant_id, proposal_id))
    await view.helpdesk.proposals.dismiss(
        view.tenant_id,
        proposal_id,
        actor=view.caller.name,
        closes_proofs=view.caller.has_right(Right.CHECK_PROOFS),
        same_as=same_as,
        target=form.target(view.shop.currency),
        amount=form.money(view.shop.currency),
    )
    return done(_("The card is closed."))


@router.get("/{proposal_id:uuid}/payment")
async def edit_payment_dialog(view: CurrentView, proposal_id: ProposalId) -> Response:
    view.caller.require_may_collect(Right.TAKE_CASH)
    review = await view.helpdesk.proposals.review(view.tenant_id, proposal_id)
    if review.books.order is not None:
        return await render_record_dialog(view, review.books.order, review.proposal)
    return view.fragment(
        "console/proposals/amount.html",
        review=review,
        currency=view.shop.currency,
        accounts=await account_names(view),
    )


@router.post("/{proposal_id:uuid}/payment")
async def record_edited_payment(
    view: CurrentView, proposal_id: ProposalId, form: Annotated[EditedPaymentForm, Form()]
) -> Response:
    view.caller.require_may_collect(Right.TAKE_CASH)
    review = await view.helpdesk.proposals.review(view.tenant_id, proposal_id)
    order = _order_to_pay(review)
    proposed = review.proposal.content
    assert isinstance(proposed, ProposedPayment)
    require_may_record(view, form.method)
    record = partial(
        view.helpdesk.proposals.record_edited, view.tenant_id, proposal_id, notify=form.notify
    )
    paid_at = min(proposed.paid_at, utc_now())
    return await record_receipt(view, form, [order], record=record, paid_at=paid_at)


def _order_to_pay(review: ProposalReview) -> Order:
    if review.books.order is None:
        raise ProposalWaits
    return review.books.order
