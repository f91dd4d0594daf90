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
    normalize_shortcut,
    split_shortcut,
)
from commerce_agent.domain.entities.ticket import TicketLinks
from commerce_agent.domain.services.optimistic_lock import expect_version
from commerce_agent.domain.services.reply_suggestions import suggest_replies
from commerce_agent.domain.services.text.template_variables import fill
from commerce_agent.domain.value_objects.ids import QuickReplyId
from shared.kernel.errors import Conflict
from shared.kernel.ids import ConversationId, TenantId
from shared.media.shop import may_show


class ReplyIncomplete(Conflict):
    """A variable has no value. ``data['missing']`` lists the variables."""

    code = "quick_reply_incomplete"
    message = "This quick reply uses a variable that has no value in this conversation."


@dataclass(frozen=True, slots=True, kw_only=True)
class ExpandedReply:
    """A message with its shortcut expanded. ``missing`` lists the variables without a value."""

    text: str
    missing: tuple[str, ...] = ()
    reply: QuickReply | None = None
    """``None`` if the message starts with no known shortcut and is unchanged."""

    @property
    def image(self) -> str:
        reply = self.reply
        return reply.draft.image if reply and may_show(reply.tenant_id, reply.draft.image) else ""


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
            reply.active = reply.active if active is None else active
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
        """Preview a message with its shortcut expanded.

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
        self, tenant_id: TenantId, *, heard: str, typed: str = ""
    ) -> Sequence[QuickReply]:
        """Suggest quick replies for the customer's text and the typed prefix, best first."""
        async with self.uow(tenant_id) as uow:
            return suggest_replies(await uow.quick_replies.usable(), heard=heard, typed=typed)


async def expand(uow: UnitOfWork, text: str, links: TicketLinks, *, staff: str) -> ExpandedReply:
    """Expand the shortcut at the start of a message, keeping the text that follows it."""
    parsed = split_shortcut(text)
    reply = await uow.quick_replies.find_by_shortcut(parsed[0]) if parsed else None
    if parsed is None or reply is None:
        return ExpandedReply(text=text)
    rendered = fill(reply.draft.content, await load_template_values(uow, links, staff=staff))
    full_text = " ".join(part for part in (rendered.text, parsed[1]) if part)
    return ExpandedReply(text=full_text, missing=rendered.missing, reply=reply)
