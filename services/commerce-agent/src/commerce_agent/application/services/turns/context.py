"""The context of a turn: pending messages, the journal so far and the conversation history."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from functools import partial
from typing import Final

from commerce_agent.application.ports.conversations.message_store import PendingMessage
from commerce_agent.application.ports.turns.sent_questions import answered_question, last_recap
from commerce_agent.application.ports.turns.shop_agent import (
    CustomerMessageStep,
    Draft,
    DraftDiscardedStep,
    HistoryMessage,
    ModelResponseStep,
    ShopFeatures,
    ShopInfo,
    Turn,
    have_staff_just_answered,
)
from commerce_agent.application.ports.turns.store import CachedHistory, JournalEntry, TurnSnapshot
from commerce_agent.application.services.turns.journal import step_after
from commerce_agent.application.services.turns.journal_view import exchanges
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.repositories.conversation_repository import Lease
from commerce_agent.domain.services.customer_texts.delivery import delivery_terms
from commerce_agent.domain.services.customer_texts.order_requests import return_terms
from commerce_agent.domain.services.customer_texts.payment_methods import payment_terms
from commerce_agent.domain.services.customer_texts.storefront import (
    basket_note,
    read_basket_message,
    storefront_path,
)
from commerce_agent.domain.services.delivery.schedule import opening_hours
from commerce_agent.domain.services.text.message_text import (
    EDIT,
    PAYMENT_PROOF,
    image_of_message,
    is_edit,
    is_payment_proof,
    text_for_agent,
    transcript_of,
)
from commerce_agent.domain.services.text.voucher_codes import hide_codes
from commerce_agent.domain.services.turn_rules import MAX_DISCARDS
from commerce_agent.domain.value_objects.catalogue.shown import shown_products
from commerce_agent.domain.value_objects.ids import MessageId, TurnId
from commerce_agent.domain.value_objects.questions import OpenQuestion
from shared.kernel.cart import Cart

MAX_HISTORY_MESSAGES: Final = 30
"""The number of already answered messages that a prompt receives."""


@dataclass(frozen=True, slots=True, kw_only=True)
class TurnContext:
    """A turn's context, as loaded under the conversation's lock."""

    turn_id: TurnId
    discards: int
    owner_epoch: int
    inbound_seq: int
    """The customer's message counter at load time. If it advances, the draft is discarded."""
    read: tuple[MessageId, ...]
    """The messages that the draft will answer."""
    entries: list[JournalEntry]
    """The journal entries visible to the agent."""
    next_step: int
    turn: Turn
    remembered: CachedHistory

    @property
    def last_draft(self) -> bool:
        """True if no more drafts may be discarded: this one is sent even if new messages arrive."""
        return self.discards >= MAX_DISCARDS


@dataclass(frozen=True, slots=True)
class _Journal:
    turn_id: TurnId
    entries: list[JournalEntry]
    discards: int


async def read_turn(
    uow: UnitOfWork,
    conversation: Conversation,
    scene: TurnSnapshot,
    *,
    lease: Lease,
    rejected: Draft | None,
    cached: CachedHistory | None,
    left: timedelta,
    public_url: str = "",
) -> TurnContext:
    """Journal new messages, starting a turn if none is open, and build the agent's context.

    ``rejected`` is a draft that failed to commit because something changed; ``left`` is the turn's
    remaining time.
    """
    journal = await _journal_new_messages(uow, scene, lease=lease, rejected=rejected)
    remembered = current_history(scene, cached)
    if have_staff_just_answered(remembered.history):
        journal = await _discard_draft(uow, journal, lease)
    visible = _visible(journal.entries, scene.waiting)
    messages = [entry.body for entry in visible if isinstance(entry.body, CustomerMessageStep)]
    return TurnContext(
        turn_id=journal.turn_id,
        discards=journal.discards,
        owner_epoch=conversation.owner_epoch,
        inbound_seq=conversation.inbound_seq,
        read=tuple(message.message_id for message in messages),
        entries=visible,
        next_step=step_after(journal.entries),
        turn=build_turn(
            conversation,
            scene,
            journal.turn_id,
            remembered.history,
            open_question=answered_question(scene.questions, messages),
            left=left,
            public_url=public_url,
        ),
        remembered=remembered,
    )


async def _journal_new_messages(
    uow: UnitOfWork, snapshot: TurnSnapshot, *, lease: Lease, rejected: Draft | None
) -> _Journal:
    """Append new customer messages to the journal, and discard a draft that predates them."""
    turn = snapshot.open_turn
    if turn is None:
        return await _begin(uow, snapshot, lease)
    entries = await uow.turns.entries(turn.id)
    latest = {
        e.body.message_id: e.body.text for e in entries if isinstance(e.body, CustomerMessageStep)
    }
    steps = message_steps(snapshot)
    fresh = [each for each in steps if latest.get(each.message_id) != each.text]
    discards = turn.discards
    if not fresh:
        return _Journal(turn.id, entries, discards)
    draft = rejected.text if rejected else _unsent_draft(entries)
    has_read_something = any(message.id in latest for message in snapshot.waiting)
    if draft is not None and discards >= MAX_DISCARDS and has_read_something:
        return _Journal(turn.id, entries, discards)  # the next turn gets the new messages
    added: list[DraftDiscardedStep | CustomerMessageStep] = [*fresh]
    if draft is not None:
        added.insert(0, DraftDiscardedStep(draft=draft))
        discards += 1
        await uow.turns.count_discard(turn.id)
    new = _numbered(added, first=step_after(entries))
    await uow.turns.append(turn.id, new, lease_epoch=lease.epoch)
    return _Journal(turn.id, [*entries, *new], discards)


async def _discard_draft(uow: UnitOfWork, journal: _Journal, lease: Lease) -> _Journal:
    """Discard the words of a resumed turn's last completion. The effects of its calls stay."""
    earlier = exchanges([entry.body for entry in journal.entries])
    if not earlier or earlier[-1].discarded:
        return journal
    discard = DraftDiscardedStep(draft=earlier[-1].spoken.text)
    new = _numbered([discard], first=step_after(journal.entries))
    await uow.turns.append(journal.turn_id, new, lease_epoch=lease.epoch)
    return replace(journal, entries=[*journal.entries, *new])


async def _begin(uow: UnitOfWork, snapshot: TurnSnapshot, lease: Lease) -> _Journal:
    entries = _numbered(message_steps(snapshot), first=0)
    turn = await uow.turns.begin(
        lease.conversation_id,
        llm_config_name=snapshot.tenant.llm_config_name,
        entries=entries,
        lease_epoch=lease.epoch,
    )
    return _Journal(turn.id, entries, turn.discards)


def _numbered(
    steps: Sequence[DraftDiscardedStep | CustomerMessageStep], *, first: int
) -> list[JournalEntry]:
    return [
        JournalEntry(step=number, call=0, body=step) for number, step in enumerate(steps, first)
    ]


def message_steps(snapshot: TurnSnapshot) -> list[CustomerMessageStep]:
    return [_message_step(_as_cart(each, snapshot.tenant)) for each in snapshot.waiting]


def _as_cart(message: PendingMessage, tenant: Tenant) -> PendingMessage:
    """Turn a typed basket message into a cart with a note, as WhatsApp's catalogue sends it.

    A model that read its lines as a request would order them again, or undo what code left out.
    """
    text = message.body or ""
    cart = read_basket_message(text, slug=tenant.slug) if message.content_type == "text" else None
    if cart is None:
        return message
    return replace(
        message,
        content_type="order",
        body=basket_note(text, cart, shop=tenant.name),
        content={**message.content, **cart.content()},
    )


def _message_step(message: PendingMessage) -> CustomerMessageStep:
    shows = shown_products(message.content)
    # staff get a product's photo too if no model could look at it, but it asks about the product
    is_proof = is_payment_proof(message.content) and not shows
    content_type = PAYMENT_PROOF if is_proof else message.content_type
    if content_type == "reaction":  # one waits only if it is on a question, which it then answers
        content_type = "text"
    # Code reads an answer only from a text, and an edit answers no question that came later.
    if content_type == "text" and is_edit(message.content):
        step_type = EDIT
    else:
        step_type = "text" if transcript_of(message.content) else content_type
    return CustomerMessageStep(
        message_id=message.id,
        text=text_for_agent(content_type, message.body, message.content),
        at=message.sent_at,
        content_type=step_type,
        reply_to=message.reply_to,
        cart=Cart.find(message.content),
        choice_id=message.content.get("row_id"),
        picture=image_of_message(message.content_type, message.content),
        shows=shows,
    )


def _unsent_draft(entries: list[JournalEntry]) -> str | None:
    """Return the draft that a crashed worker left at the end of the journal, if any."""
    steps = (entry.body for entry in reversed(entries))
    last = next((s for s in steps if not (isinstance(s, ModelResponseStep) and s.is_check)), None)
    return last.text if isinstance(last, ModelResponseStep) and not last.tool_calls else None


def _visible(entries: list[JournalEntry], waiting: Sequence[PendingMessage]) -> list[JournalEntry]:
    """Filter out messages that are no longer pending, and the old versions of edited ones.

    A message stops being pending when it is revoked or staff answer it.
    """
    open_ids = {message.id for message in waiting}
    last = {e.body.message_id: e.step for e in entries if isinstance(e.body, CustomerMessageStep)}
    return [
        entry
        for entry in entries
        if not isinstance(entry.body, CustomerMessageStep)
        or (entry.body.message_id in open_ids and last[entry.body.message_id] == entry.step)
    ]


def current_history(snapshot: TurnSnapshot, cached: CachedHistory | None) -> CachedHistory:
    """Return the snapshot's history, or the cached one if that is still valid."""
    if snapshot.history is None:
        assert cached is not None
        return cached
    return CachedHistory(snapshot.stamp, snapshot.history)


def build_turn(
    conversation: Conversation,
    snapshot: TurnSnapshot,
    turn_id: TurnId,
    history: tuple[HistoryMessage, ...],
    *,
    open_question: OpenQuestion | None,
    left: timedelta,
    public_url: str,
) -> Turn:
    """Collect what the agent knows of a conversation, which the caller has locked."""
    staff_times = [message.at for message in history if message.by == "staff"]
    since_staff = [sent for sent in snapshot.questions if all(at < sent.at for at in staff_times)]
    return Turn(
        id=turn_id,
        tenant_id=conversation.tenant_id,
        channel_id=conversation.channel_id,
        conversation_id=conversation.id,
        customer_id=conversation.customer_id,
        lease_epoch=conversation.lease_epoch,
        owner_epoch=conversation.owner_epoch,
        llm_config_name=snapshot.tenant.llm_config_name,
        state=conversation.state,
        shop=shop_info(
            snapshot.tenant,
            snapshot.now,
            public_url,
            snapshot.features,
            private_codes=snapshot.background.private_codes,
        ),
        customer=snapshot.customer,
        history=history,
        handles=snapshot.handles,
        asked=snapshot.asked,
        last_recap=last_recap(since_staff, snapshot.now),
        open_question=open_question,
        now=snapshot.now,
        deadline=left,
        background=snapshot.background,
    )


def shop_info(
    tenant: Tenant,
    at: datetime | None = None,
    public_url: str = "",
    features: ShopFeatures | None = None,
    *,
    private_codes: frozenset[str] = frozenset(),
) -> ShopInfo:
    """Collect the shop details that prompts and templates may use."""
    profile = tenant.profile
    language = tenant.language.value
    delivery = delivery_terms(tenant.selling.shipping, tenant.currency, language, tenant.delivery)
    payment = payment_terms(tenant.payment_settings, tenant.currency, language)
    returns = return_terms(tenant.return_policy, language)
    hide = partial(hide_codes, codes=private_codes)
    has_page = tenant.storefront_enabled and public_url
    return ShopInfo(
        name=tenant.name,
        currency=tenant.currency,
        timezone=tenant.timezone,
        language=language,
        about=hide(profile.about),
        address=profile.address,
        hours=tenant.hours_text(at),
        policies=(*map(hide, profile.policies), *delivery, *payment, *map(hide, returns)),
        links=profile.links,
        storefront_url=public_url + storefront_path(tenant.slug) if has_page else "",
        persona=hide(profile.persona),
        instructions=tuple(map(hide, profile.instructions)),
        tone=profile.tone.value,
        gives_advice=profile.gives_advice,
        hand_over_rules=tuple(map(hide, profile.hand_over_rules)),
        hand_over_words=profile.hand_over_words,
        shipping=tenant.selling.shipping,
        delivery=tenant.delivery,
        opening_hours=opening_hours(tenant.business_hours, profile.hours),
        checking_model=tenant.checker,
        payment_settings=tenant.payment_settings,
        custom_tools=tuple(tool for tool in tenant.custom_tools if tool.definition.active),
        features=features or ShopFeatures(),
    )
