"""Questions that the agent passes on to staff while it goes on selling."""

from contextlib import suppress
from dataclasses import dataclass
from typing import Final

from commerce_agent.application.ports.conversations.participants import ChangeNotifier
from commerce_agent.application.ports.conversations.send_store import SendKind
from commerce_agent.application.ports.knowledge import AskedQuestion
from commerce_agent.application.ports.turns.shop_agent import Effect, journal_step_for
from commerce_agent.application.services.conversations.participants import ensure_participant
from commerce_agent.application.services.knowledge.knowledge_service import add_entry
from commerce_agent.application.services.notifications.send import notify, split_into_parts
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.customer import RecipientOptedOut
from commerce_agent.domain.entities.knowledge import EntryKind, KnowledgeEntry
from commerce_agent.domain.entities.note import Note
from commerce_agent.domain.services.knowledge.personal_details import (
    refuse_personal_details,
    without_names,
)
from commerce_agent.domain.services.knowledge.terms import topic_of
from commerce_agent.domain.value_objects.ids import QuestionId, ReplyId
from commerce_agent.domain.value_objects.tenants.role import Role
from commerce_agent.domain.value_objects.text import paragraph, tidy_line
from shared.kernel import limits
from shared.kernel.ids import ConversationId, TenantId, new_id

_AUTHOR: Final = "AI"
_MAX_MENTIONS: Final = 5
_NOTE: Final = {
    "id": "Saya belum tahu jawabannya: “{question}”. Mohon jawab di sini atau di Pengetahuan.",
    "en": "I do not know the answer to “{question}”. Please answer it here or under Knowledge.",
}


@dataclass(frozen=True, slots=True)
class QuestionService:
    uow: UnitOfWorkFactory
    announcements: ChangeNotifier

    async def ask(
        self,
        tenant_id: TenantId,
        conversation_id: ConversationId,
        question: str,
        *,
        effect: Effect[None] | None = None,
    ) -> None:
        """List a question as unanswered, and mention staff in a note. The AI keeps the chat.

        The chat is open work until staff answer, there or from the list, or dismiss the question.

        Raises:
            Fenced: the worker has lost the conversation's lease.
        """
        question = tidy_line(question, max_length=limits.KNOWLEDGE_TITLE)
        async with self.uow(tenant_id, effect) as uow:
            conversation = await uow.conversations.get(conversation_id)
            begins_wait = conversation.start_reply_target(at=await uow.now())
            is_new = await uow.questions.add(conversation.id, question, topic=topic_of(question))
            if is_new or begins_wait:
                await _mention_staff(uow, conversation, question)
            await uow.commit(journal_step_for(effect, None))
        await self.announcements.conversation_changed(tenant_id, conversation_id)

    async def answer(
        self,
        tenant_id: TenantId,
        question_id: QuestionId,
        *,
        text: str,
        actor: str,
        title: str | None = None,
        send: bool = False,
        is_for_everyone: bool = False,
    ) -> KnowledgeEntry:
        """Turn a question and its answer into an entry.

        With ``send``, customers who still wait for the answer get it; the AI keeps their chats.

        Raises:
            QuestionNotFound, BadText: nothing was changed.
            HasPersonalDetails: likewise, unless ``is_for_everyone``.
        """
        text = paragraph(text, field="text")
        async with self.uow(tenant_id) as uow:
            asked = await uow.questions.take(question_id)
            names = [await _askers_name(uow, question) for question in asked]
            title = title or without_names(asked[0].text, names) or asked[0].text
            if not is_for_everyone:
                refuse_personal_details(names, title=title, text=text)

            entry = await add_entry(uow, title=title, text=text, kind=EntryKind.QA)
            waiting = sorted({each.conversation_id for each in asked if send and each.is_waiting})
            for conversation_id in waiting:
                conversation = await uow.conversations.get(conversation_id)
                with suppress(RecipientOptedOut):
                    await notify(uow, conversation, entry.text, author=actor)
                await _end_reply_target(uow, conversation)
            await uow.commit()
        for conversation_id in waiting:
            await self.announcements.conversation_changed(tenant_id, conversation_id)
        return entry

    async def reply(
        self, tenant_id: TenantId, question_id: QuestionId, *, text: str, actor: str
    ) -> None:
        """Answer only the customer who asked this, and make no entry. The AI keeps the chat.

        Others who asked it stay listed. Raises `QuestionNotFound`, `BadText`, `NothingToSend`.
        """
        parts = split_into_parts(paragraph(text, field="text"))
        async with self.uow(tenant_id) as uow:
            conversation = await uow.conversations.get(await uow.questions.take_one(question_id))
            # As a staff message, so that the agent may repeat it and propose a deal that it makes.
            await uow.sends.add(
                conversation, parts, kind=SendKind.STAFF, reply_id=ReplyId(new_id()), author=actor
            )
            await _end_reply_target(uow, conversation)
            await uow.commit()
        await self.announcements.conversation_changed(tenant_id, conversation.id)

    async def dismiss(self, tenant_id: TenantId, question_id: QuestionId) -> None:
        """Take a question off the list. Raises `QuestionNotFound`."""
        async with self.uow(tenant_id) as uow:
            chats = sorted({each.conversation_id for each in await uow.questions.take(question_id)})
            for conversation_id in chats:
                await _end_reply_target(uow, await uow.conversations.get(conversation_id))
            await uow.commit()
        for conversation_id in chats:
            await self.announcements.conversation_changed(tenant_id, conversation_id)


async def _end_reply_target(uow: UnitOfWork, conversation: Conversation) -> None:
    """End the customer's wait, or let it go on from their next question that is still listed."""
    if since := conversation.promised_at:
        next_asked_at = await uow.questions.first_asked(conversation.id, since=since)
        conversation.move_reply_target(next_asked_at)


async def _askers_name(uow: UnitOfWork, asked: AskedQuestion) -> str:
    conversation = await uow.conversations.get(asked.conversation_id)
    customer = await uow.customers.get(conversation.customer_id)
    return customer.name or ""


async def _mention_staff(uow: UnitOfWork, conversation: Conversation, question: str) -> None:
    """Write a note that mentions the assignee or, without one, the owners and admins."""
    members = await uow.members.active()
    staff = [each for each in members if each.id == conversation.assignee] or [
        each for each in members if each.role is not Role.AGENT
    ]
    language = (await uow.tenants.get(conversation.tenant_id)).language
    request = _NOTE.get(language, _NOTE["id"]).format(question=question)
    note = Note.write(
        " ".join([*(f"@{each.name}" for each in staff[:_MAX_MENTIONS]), request]),
        tenant_id=conversation.tenant_id,
        conversation_id=conversation.id,
        author=_AUTHOR,
        members=staff,
        at=await uow.now(),
    )
    uow.notes.add(note)
    await ensure_participant(uow, conversation.id, note.mentions, actor=_AUTHOR)
    await uow.participants.set_unread_mention(conversation.id, note.mentions, unread=True)
