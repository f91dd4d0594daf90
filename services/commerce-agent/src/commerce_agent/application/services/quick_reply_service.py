"""Quick replies: canned texts that staff insert with a shortcut."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Any

from commerce_agent.application.services.conversations.template_variables import (
    load_template_values,
)
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.quick_reply import (
    QuickReply,
    QuickReplyNotFound,
    ReplyDraft,
    find_shortcuts,
    normalize_shortcut,
)
from commerce_agent.domain.entities.ticket import TicketLinks
from commerce_agent.domain.services.optimistic_lock import expect_version
from commerce_agent.domain.services.reply_suggestions import suggest_replies
from commerce_agent.domain.services.text.template_variables import fill
from commerce_agent.domain.value_objects.ids import QuickReplyId
from shared.kernel import limits
from shared.kernel.errors import Conflict, Invalid
from shared.kernel.ids import ConversationId, TenantId
from shared.media.shop import may_show


class ReplyIncomplete(Conflict):
    """A variable has no value. ``data['missing']`` lists the variables."""

    code = "quick_reply_incomplete"
    message = "This quick reply uses a variable that has no value in this conversation."


class ExpansionTooLong(Invalid):
    code = "quick_replies_too_long"
    message = "With its quick replies, this message is too long. Send them one by one."


@dataclass(frozen=True, slots=True, kw_only=True)
class ExpandedReply:
    """A message with its shortcuts expanded. ``missing`` lists the variables without a value."""

    text: str
    missing: tuple[str, ...] = ()
    replies: tuple[QuickReply, ...] = ()

    @property
    def images(self) -> list[str]:
        return [
            reply.draft.image
            for reply in self.replies
            if reply.draft.image and may_show(reply.tenant_id, reply.draft.image)
        ]

    @property
    def image(self) -> str:
        return next(iter(self.images), "")


@dataclass(frozen=True, slots=True)
class QuickReplyService:
    uow: UnitOfWorkFactory

    async def create(self, tenant_id: TenantId, draft: ReplyDraft) -> QuickReply:
        """Raises `ShortcutTaken`."""
        reply = QuickReply.create(tenant_id, draft)
        async with self.uow(tenant_id) as uow:
            uow.quick_replies.add(reply)
            await uow.commit()
        return reply

    async def change(
        self,
        tenant_id: TenantId,
        reply_id: QuickReplyId,
        *,
        active: bool | None = None,
        expected_version: int | None = None,
        **changes: Any,
    ) -> QuickReply:
        """Update a quick reply. ``changes`` are fields of `ReplyDraft`; the others are unchanged.

        Raises:
            QuickReplyNotFound, VersionConflict, ShortcutTaken: nothing is changed.
            BadShortcut, BadText, UnknownVariable, InvalidTemplate: as `ReplyDraft`.
        """
        async with self.uow(tenant_id) as uow:
            reply = await uow.quick_replies.get(reply_id)
            expect_version(reply.version, expected_version)
            reply.revise(replace(reply.draft, **changes))
            if active is not None:
                reply.switch(on=active)
            await uow.commit()
        return reply

    async def remove(self, tenant_id: TenantId, reply_id: QuickReplyId) -> None:
        """Raises `QuickReplyNotFound`."""
        async with self.uow(tenant_id) as uow:
            await uow.quick_replies.remove(await uow.quick_replies.get(reply_id))
            await uow.commit()

    async def get_by_shortcut(self, tenant_id: TenantId, shortcut: str) -> QuickReply:
        """Get the quick reply with this shortcut. Raises `BadShortcut`, `QuickReplyNotFound`."""
        async with self.uow(tenant_id) as uow:
            found = await uow.quick_replies.find_by_shortcut(normalize_shortcut(shortcut))
        if found is None:
            raise QuickReplyNotFound
        return found

    async def expand(
        self,
        tenant_id: TenantId,
        text: str,
        *,
        staff: str,
        conversation_id: ConversationId | None = None,
    ) -> ExpandedReply:
        """Preview a message with its shortcuts expanded.

        Raises:
            ConversationNotFound: there is no such conversation.
        """
        async with self.uow(tenant_id) as uow:
            links = TicketLinks()
            if conversation_id is not None:
                customer = (await uow.conversations.get(conversation_id)).customer_id
                links = TicketLinks(conversation_id=conversation_id, customer_id=customer)
            return await expand(uow, text, links, staff=staff)

    async def suggest(
        self, tenant_id: TenantId, *, customer_text: str, typed: str = ""
    ) -> Sequence[QuickReply]:
        """Suggest quick replies for the customer's text and the typed prefix, best first."""
        async with self.uow(tenant_id) as uow:
            return suggest_replies(
                await uow.quick_replies.usable(), customer_text=customer_text, typed=typed
            )


async def expand(uow: UnitOfWork, text: str, links: TicketLinks, *, staff: str) -> ExpandedReply:
    """Expand every known shortcut in a message.

    A quick reply's own content is not searched for shortcuts.

    Raises:
        ExpansionTooLong: several shortcuts make the message too long.
    """
    places = find_shortcuts(text)
    usable = await uow.quick_replies.usable() if places else ()
    known = {reply.draft.shortcut: reply for reply in usable}
    places = [(shortcut, place) for shortcut, place in places if shortcut in known]
    if not places:
        return ExpandedReply(text=text)

    values = await load_template_values(uow, links, staff=staff)
    rendered = {shortcut: fill(known[shortcut].draft.content, values) for shortcut, _ in places}
    message = text
    for shortcut, place in reversed(places):
        before = message[: place.start]
        after = message[place.stop :]
        message = before + rendered[shortcut].text + after
        if len(places) > 1 and len(message) > limits.RAW_TEXT:
            raise ExpansionTooLong

    missing = dict.fromkeys(name for content in rendered.values() for name in content.missing)
    replies = tuple(known[shortcut] for shortcut in rendered)
    return ExpandedReply(text=message.strip(), missing=tuple(missing), replies=replies)
