"""Decides whether a due follow-up is queued, postponed or skipped, and renders its message."""

from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Final
from uuid import UUID

from commerce_agent.application.ports.conversations.participants import ChangeNotifier
from commerce_agent.application.ports.conversations.send_store import SendKind
from commerce_agent.application.services.conversations.assisted_chats import apply_mode
from commerce_agent.application.services.deadlines.outages import NUMBER_RECHECK_DELAY
from commerce_agent.application.services.follow_ups.stock_requests import is_in_stock
from commerce_agent.application.services.notifications.send import customer_values, queue_proactive
from commerce_agent.application.tasks import RESTORE_REVIEW_DELAY
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.channels.template import (
    FilledTemplate,
    TemplateValues,
    fill_best,
)
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.customer import Customer
from commerce_agent.domain.entities.follow_up import FollowUp, FollowUpState, SkipReason
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.decisions import BlockableStep
from commerce_agent.domain.entities.orders.line import OrderLine
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.customer_texts.follow_ups import (
    RATING_LIST_LABEL,
    render_follow_up,
    text_in_effect,
)
from commerce_agent.domain.services.customer_texts.orders import line_text
from commerce_agent.domain.services.customer_texts.system import language_of
from commerce_agent.domain.services.quiet_hours import after_quiet_hours, quiet_from
from commerce_agent.domain.value_objects.follow_up_rules import FollowUpKind
from commerce_agent.domain.value_objects.ids import FollowUpId, ReplyId
from commerce_agent.domain.value_objects.whatsapp_templates import WindowClosed
from shared.channels.choices import Choice, Choices
from shared.kernel.tasks import Claim
from shared.messaging.port import Postpone


class NothingInStock(Exception):
    """A basket has nothing left to remind its customer of."""


async def queue_follow_up(
    uow: UnitOfWork, conversation: Conversation, follow_up: FollowUp, *, at: datetime
) -> None:
    """Queue the message. The caller holds the conversation's lock and has found no obstacle.

    Raises:
        WindowClosed: the 24-hour window is closed and no template fits.
        NothingInStock: everything in the basket has sold out.
    """
    tenant = await uow.tenants.get(follow_up.tenant_id)
    customer = await uow.customers.get(conversation.customer_id)
    language = language_of(customer.preferred_language, tenant.language)
    values = customer_values(tenant, customer) | await _subject_values(uow, follow_up, language)
    text = follow_up.text
    template_name = follow_up.template
    if rule := tenant.follow_ups.get(follow_up.kind):
        own_text = text_in_effect(follow_up.kind, rule, language)
        text = render_follow_up(follow_up.kind, own_text, values, language)
        template_name = rule.template
    values["message"] = text
    allows_marketing = _allows_marketing(customer, follow_up)
    template = await fill_template(
        uow, conversation, template_name, values, language, allows_marketing=allows_marketing
    )
    await queue_proactive(
        uow,
        conversation,
        text=text,
        template=template,
        reply_id=ReplyId(follow_up.id),
        author=follow_up.author if rule is None else None,
        kind=SendKind.FOLLOW_UP,
        choices=_rating_choices(language) if follow_up.kind.is_rating else None,
        quiet_from=quiet_from(tenant, at),
    )
    follow_up.queue(text, at=at)


async def fill_template(
    uow: UnitOfWork,
    conversation: Conversation,
    name: str,
    values: TemplateValues,
    language: str,
    *,
    allows_marketing: bool,
) -> FilledTemplate | None:
    """Fill the number's usable template of this name, preferably in the customer's language."""
    templates = await uow.whatsapp_templates.list(conversation.channel_id) if name else ()
    named = (each for each in templates if each.name == name)
    return fill_best(named, values, language, allows_marketing=allows_marketing)


def _allows_marketing(customer: Customer, follow_up: FollowUp) -> bool:
    """Check consent. Asking to hear of a restock is consent to that one message."""
    is_requested = follow_up.kind is FollowUpKind.BACK_IN_STOCK
    return customer.accepts_marketing or (
        is_requested and not customer.refused_marketing_after(follow_up.created_at)
    )


async def _subject_values(
    uow: UnitOfWork, follow_up: FollowUp, language: str
) -> dict[str, str | None]:
    if follow_up.order_id is not None:
        order = await uow.orders.get(follow_up.order_id)
        is_basket = follow_up.kind is FollowUpKind.ABANDONED_BASKET
        lines = await _lines_in_stock(uow, order) if is_basket else order.lines
        items = "\n".join(line_text(line, language) for line in lines)
        return {"number": order.number, "items": items}
    if follow_up.product_id is not None:
        product = await uow.products.get(follow_up.product_id)
        variant = product.variant(follow_up.variant_id).name if follow_up.variant_id else ""
        return {"items": f"{product.name} {variant}".strip()}
    return {}


async def _lines_in_stock(uow: UnitOfWork, basket: Order) -> list[OrderLine]:
    """Return the lines that can still be ordered. Raises `NothingInStock`."""
    lines = [
        each
        for each in basket.catalogue_lines
        if is_in_stock(await uow.products.get(each.product_id), each.variant_id)
    ]
    if not lines:
        raise NothingInStock
    return lines


def _rating_choices(language: str) -> Choices:
    """Offer the scores as a list. A row's title is also a valid typed answer."""
    rows = (Choice(f"rating:{score}", "⭐" * score) for score in range(5, 0, -1))
    return Choices(tuple(rows), list_label=RATING_LIST_LABEL[language], numbered=False)


_MAX_LATENESS: Final = timedelta(hours=24)
"""After a longer outage the message would be out of place."""


@dataclass(frozen=True, slots=True)
class FollowUpDispatcher:
    """Handles ``follow_up.due``."""

    uow: UnitOfWorkFactory
    announcements: ChangeNotifier

    async def handle(self, claim: Claim) -> None:
        """Advance the follow-up and finish the task in one transaction.

        Raises:
            ClaimLost: another worker took over the task.
            Postpone: the follow-up waits for the review of a restore, or for missed messages.
        """
        async with self.uow(claim.tenant_id) as uow:
            await uow.follow_ups.move_to_real_chat(FollowUpId(UUID(claim.key)))
            found = await _lock_if_open(uow, claim)
            if found is not None:
                await _advance(uow, *found)
            await uow.commit_task(claim)
        if found is not None:
            await self.announcements.conversation_changed(claim.tenant_id, found[0].id)

    async def give_up(self, uow: UnitOfWork, claim: Claim, code: str) -> None:
        """Skip the follow-up, so that the sweep does not enqueue it forever."""
        if found := await _lock_if_open(uow, claim):
            found[1].skip(SkipReason.ERROR, at=await uow.now())


async def _lock_if_open(uow: UnitOfWork, claim: Claim) -> tuple[Conversation, FollowUp] | None:
    follow_up_id = FollowUpId(UUID(claim.key))
    conversation_id = await uow.follow_ups.find_conversation(follow_up_id)
    conversation = await uow.conversations.find(conversation_id) if conversation_id else None
    if conversation is None:  # erased, or merged: the sweep then finds the follow-up again
        return None
    follow_up = await uow.follow_ups.get(follow_up_id)
    return (conversation, follow_up) if follow_up.state.is_open else None


async def _advance(uow: UnitOfWork, conversation: Conversation, follow_up: FollowUp) -> None:
    tenant = await uow.tenants.get(follow_up.tenant_id)
    at = await uow.now()
    if tenant.is_unreviewed and await _awaits_review(uow, tenant, follow_up):
        raise Postpone(RESTORE_REVIEW_DELAY)
    await apply_mode(uow, conversation, at=at)  # a paused AI is an obstacle
    if follow_up.state is FollowUpState.WAITING:
        await _check_stock(uow, tenant, follow_up, at)
    elif follow_up.due_at > at:
        return
    elif (obstacle := await uow.follow_ups.find_obstacle(follow_up)) is SkipReason.SOLD_OUT:
        follow_up.wait_for_stock(at=at)
    elif obstacle is not None:
        follow_up.skip(obstacle, at=at)
    elif follow_up.order_id and not (await uow.orders.get(follow_up.order_id)).notifies():
        follow_up.skip(SkipReason.SWITCHED_OFF, at=at)
    elif at - follow_up.due_at > _MAX_LATENESS:
        follow_up.skip(SkipReason.TOO_LATE, at=at)
    elif (earliest := await _earliest_time(uow, tenant, follow_up, at)) > at:
        follow_up.postpone(earliest, at=at)
    elif await _may_have_missed_reply(uow, conversation):
        raise Postpone(NUMBER_RECHECK_DELAY)
    else:
        try:
            await queue_follow_up(uow, conversation, follow_up, at=at)
        except WindowClosed:
            follow_up.skip(SkipReason.WINDOW_CLOSED, at=at)
        except NothingInStock:
            follow_up.skip(SkipReason.SOLD_OUT, at=at)


async def _may_have_missed_reply(uow: UnitOfWork, conversation: Conversation) -> bool:
    channel = await uow.channels.get(conversation.channel_id)
    return channel.catch_up.heard_until is not None


async def _awaits_review(uow: UnitOfWork, tenant: Tenant, follow_up: FollowUp) -> bool:
    """Exempt only what staff wrote, and orders that were placed, since the restore.

    The customers of the others may have written STOP in the missing time.
    """
    if follow_up.kind is FollowUpKind.SCHEDULED:
        return tenant.awaits_review(follow_up.created_at)
    if follow_up.kind is FollowUpKind.ORDER_RATING and follow_up.order_id is not None:
        order = await uow.orders.get(follow_up.order_id)
        return tenant.awaits_review(order.confirmed_at)
    return True


async def _check_stock(uow: UnitOfWork, tenant: Tenant, follow_up: FollowUp, at: datetime) -> None:
    assert follow_up.product_id is not None
    if follow_up.due_at <= at:
        follow_up.skip(SkipReason.EXPIRED, at=at)
    elif is_in_stock(await uow.products.get(follow_up.product_id), follow_up.variant_id):
        follow_up.schedule(tenant.follow_ups[follow_up.kind].delay, at=at)


async def _earliest_time(
    uow: UnitOfWork, tenant: Tenant, follow_up: FollowUp, at: datetime
) -> datetime:
    """Wait for the end of quiet hours. A basket's delay restarts with each customer message."""
    if follow_up.kind is FollowUpKind.ABANDONED_BASKET and (
        written_at := await uow.follow_ups.last_customer_message_at(follow_up.conversation_id)
    ):
        at = max(at, written_at + tenant.follow_ups[follow_up.kind].delay)
    if follow_up.kind is FollowUpKind.ABANDONED_BASKET and follow_up.order_id is not None:
        basket = await uow.orders.get(follow_up.order_id)
        if basket.blocked_by(BlockableStep.BASKET_REMINDER):
            at += tenant.follow_ups[follow_up.kind].delay
    return after_quiet_hours(tenant, at)
