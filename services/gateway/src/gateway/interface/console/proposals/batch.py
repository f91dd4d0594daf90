"""``/console/proposals/batch``: the one tap that records all ticked lines and deliveries."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import timedelta
from functools import partial
from typing import Annotated, Final
from uuid import UUID

from fastapi import Form, Response
from pydantic import Field, StringConstraints

from commerce_agent.application.queries.activity_queries import ActivityFilter, ActivityRow
from commerce_agent.application.queries.page import MAX_PAGE_SIZE
from commerce_agent.application.services.orders.delivery_confirmations import DeliveryConfirmations
from commerce_agent.application.services.proposals.acceptance import Acceptance
from commerce_agent.application.services.proposals.review import OtherTerms
from commerce_agent.application.services.proposals.service import ProposalService
from commerce_agent.domain.entities.proposals.content import ProposedOrder
from commerce_agent.domain.entities.proposals.proposal import Proposal
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.tenants.role import Right
from commerce_agent.infrastructure.persistence.activity.queries import SqlActivityQueries
from commerce_agent.infrastructure.persistence.orders.undelivered import SqlUndeliveredQueries
from gateway.application.services.conversations.proposal_rights import require_may_accept
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import done
from gateway.interface.console.proposals.buttons import AcceptButton
from gateway.interface.console.proposals.cards import load_cards
from gateway.interface.console.proposals.lines import CardLine, sort_cards
from gateway.interface.console.proposals.undelivered import (
    SaleIds,
    UndeliveredForm,
    confirm_deliveries,
    may_deliver_unpaid,
    read_ticks,
)
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView, View
from gateway.interface.i18n.translations import _
from shared.kernel import limits
from shared.kernel.audit_actor import as_part_of_batch
from shared.kernel.clock import utc_now
from shared.kernel.errors import Conflict, Forbidden, Invalid, NotFound
from shared.kernel.ids import ConversationId

router = console_router("/console/proposals/batch", Scope.CONVERSATIONS_WRITE)

_MAX_LINES: Final = 500
_SHOWN_FOR: Final = timedelta(hours=12)
"""How long the page lists the last batch. The activity keeps it."""
_Key = Annotated[
    str,
    StringConstraints(
        pattern=r"^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}_", max_length=limits.NAME
    ),
]


class BatchForm(UndeliveredForm):
    line: list[_Key] = Field(default=[], max_length=_MAX_LINES)
    """The `CardLine.key` of each ticked line, in the page's order."""
    due: SaleIds = []
    """The lines' sales that the page showed as delivered."""
    handed_over: SaleIds = []
    """Those of them that are still ticked as that."""


@router.post("")
async def record_batch(view: CurrentView, form: Annotated[BatchForm, Form()]) -> Response:
    """Record each line as an activity of its own. One that has changed stays on the page."""
    ticks = await read_ticks(view, view.services.undelivered_queries, form)
    if form.due or form.handed_over:
        view.require(Scope.ORDERS_FULFIL)
        view.require(Scope.PAYMENTS_RECORD)
    recorder = _Recorder(view, form, view.helpdesk.proposals, view.services.delivery_confirmations)
    results = []
    for key in dict.fromkeys(form.line):
        with as_part_of_batch():
            results.append(await recorder.record(key))

    sentences = []
    if recorded := results.count(True):
        sentences.append(_("Recorded: %(count)s.", count=recorded))
    if left := results.count(False):
        sentences.append(_("Not recorded: %(count)s. Check what is left.", count=left))
    sentences += await confirm_deliveries(view, view.services.delivery_confirmations, ticks)
    return done(" ".join(sentences) or _("Nothing was changed."))


@dataclass(frozen=True, slots=True)
class _Recorder:
    view: View
    form: BatchForm
    proposals: ProposalService
    delivery_confirmations: DeliveryConfirmations

    async def record(self, key: str) -> bool:
        """Record a line if it is still plain and as the member saw it."""
        chat_id = ConversationId(UUID(key.partition("_")[0]))
        lines, _cards = sort_cards(await load_cards(self.view, chat_id))
        line = next((each for each in lines if each.key == key), None)
        if line is None or line.button is None:
            return False
        try:
            accepted = await self._accept(line.button)
        except Conflict, Forbidden, Invalid, NotFound:  # the card that is left says why
            return False
        await self._settle_delivery(OrderId(line.id), OrderId(accepted.recorded_as or line.id))
        return True

    async def _accept(self, button: AcceptButton) -> Proposal:
        view = self.view
        total = button.review.total
        acceptance = Acceptance(
            actor=view.caller.name,
            authorize=partial(require_may_accept, view.caller),
            member_id=view.caller.member_id,
            expected_total=total.amount if total else None,
            closes_proofs=view.caller.has_right(Right.CHECK_PROOFS),
            terms=button.terms or OtherTerms.OWN,
            method=button.method,
            paid_into=button.account or None,
            saw_card=True,
        )
        card_id = button.review.proposal.id
        accepted = await self.proposals.accept(view.tenant_id, card_id, acceptance)
        if button.payment is not None:
            of_payment = replace(acceptance, expected_total=None, terms=None)
            await self.proposals.accept(view.tenant_id, button.payment.proposal.id, of_payment)
        return accepted

    async def _settle_delivery(self, line_id: OrderId, order_id: OrderId) -> None:
        """Follow the line's tick. The order of a change has another id than its line."""
        tenant_id = self.view.tenant_id
        if line_id in self.form.handed_over:
            await self.delivery_confirmations.confirm(
                tenant_id, [order_id], actor=self.view.caller.name
            )
        elif line_id in self.form.due:
            await self.delivery_confirmations.decline(tenant_id, [order_id])


async def due_for_delivery(
    view: View, queries: SqlUndeliveredQueries, lines: Sequence[CardLine]
) -> set[UUID]:
    """Return the lines' sales whose day has passed, which the tap also marks as delivered."""
    if not may_deliver_unpaid(view):
        return set()
    due = set[UUID]()
    for line in lines:
        proposed = line.review.proposal.content
        order = line.review.order
        if not isinstance(proposed, ProposedOrder) or order is None:
            continue
        if proposed.is_handed_over or proposed.has_open_day or line.is_refunded:
            continue
        if await queries.has_day_passed(view.tenant_id, order, agreed_at=proposed.agreed_at):
            due.add(line.id)
    return due


async def last_batch(view: View, activity: SqlActivityQueries) -> list[ActivityRow]:
    """Return what the latest tap of this evening has recorded."""
    wanted = ActivityFilter(since=utc_now() - _SHOWN_FOR, only_batches=True)
    page = await activity.list(view.tenant_id, view.caller.undoer, wanted, limit=MAX_PAGE_SIZE)
    rows = [row for row in page.data if row.steps]
    batch = [row for row in rows if row.tap.batch_id == rows[0].tap.batch_id]
    return batch if any(row.is_standing for row in batch) else []
