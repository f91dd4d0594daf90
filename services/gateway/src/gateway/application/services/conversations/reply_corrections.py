"""Turns the owner's correction of a reply into knowledge or a standing instruction."""

from contextlib import suppress
from dataclasses import dataclass, replace
from itertools import dropwhile, takewhile
from typing import Final
from uuid import UUID

from pydantic import BaseModel, ValidationError

from commerce_agent.application.agent_tools.prices import offered_price
from commerce_agent.application.queries.conversation_queries import MessageRow, ReplyNotFound
from commerce_agent.application.queries.tenant_queries import TenantRow
from commerce_agent.application.services.ai_tests.ai_test_service import AiTestService
from commerce_agent.application.services.ai_tests.chats import read_visit
from commerce_agent.application.services.knowledge import knowledge_service as entries
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.ai_test import Ending, IncompleteAiTest
from commerce_agent.domain.entities.knowledge import (
    CorrectionKind,
    EntryKind,
    KnowledgeFull,
    ReplyCorrection,
)
from commerce_agent.domain.services.knowledge import personal_details as details
from commerce_agent.domain.services.knowledge.catalogue_claims import catalogue_claim
from commerce_agent.domain.value_objects.ids import KnowledgeId, ProductId
from commerce_agent.domain.value_objects.replies import ProductFact
from commerce_agent.domain.value_objects.text import paragraph, tidy_line
from gateway.application.services.assistant import StaffAssistant, TextMissing
from shared.kernel import limits
from shared.kernel.errors import DomainError
from shared.kernel.ids import ConversationId, TenantId

_CONTEXT_MESSAGES: Final = 6
_TASK: Final = """\
The owner says in "correction" what the last message of "chat" should have said or done. Answer \
with JSON only, its texts in the owner's language:
"kind": "price" (prices, discounts, shipping fees), "stock", "consent" (ordering or messaging \
without the customer's yes), "instruction" (only how to talk or behave), or else "knowledge".
"title": for knowledge, the question that it answers, as any customer could ask it, without \
personal details; for an instruction, one short sentence in the imperative.
"wordings": for knowledge, five short ways to ask it with other words, slang included.
"contradicts": the key in "existing" of the text that contradicts the correction, or null."""


class _Judgement(BaseModel):
    kind: CorrectionKind = "knowledge"
    title: str | None = None
    wordings: list[str] | None = None
    contradicts: int | None = None


@dataclass(frozen=True, slots=True)
class _ExistingTexts:
    """The passages and standing instructions that a correction may contradict."""

    sources: dict[str, tuple[str, KnowledgeId | None]]
    """Each one's own text and entry, by the text that the model reads."""
    nearest: str
    """The first relevant passage. It counts as contradicted if no model judges."""

    @property
    def numbered(self) -> dict[str, str]:
        return {str(number): text for number, text in enumerate(self.sources)}

    def contradicted(self, judgement: _Judgement | None) -> tuple[str, KnowledgeId | None]:
        key = self.nearest
        if judgement is not None:
            key = self.numbered.get(str(judgement.contradicts), "")
        return self.sources.get(key, ("", None))


@dataclass(frozen=True, slots=True)
class ReplyCorrections:
    """Corrections in the chats that one caller may see. ``assistant`` reads and asks the model."""

    uow: UnitOfWorkFactory
    assistant: StaffAssistant
    tests: AiTestService

    async def read(
        self, tenant_id: TenantId, chat: ConversationId, message_id: UUID
    ) -> tuple[list[MessageRow], ReplyCorrection | None]:
        """Return a reply followed by the messages before it, and its earlier correction.

        Raises `ConversationNotFound`, `ReplyNotFound`.
        """
        rows = (await read_visit(self.assistant.conversations, tenant_id, chat, message_id))[::-1]
        if not (rows and rows[0].id == message_id and (rows[0].has_trace or rows[0].is_staff_text)):
            raise ReplyNotFound
        async with self.uow(tenant_id) as uow:
            return rows, await _find(uow, chat, rows[0].reply_id or message_id)

    async def correct(
        self,
        tenant_id: TenantId,
        chat: ConversationId,
        message_id: UUID,
        text: str,
        *,
        as_knowledge: bool = False,
        is_for_everyone: bool = False,
    ) -> ReplyCorrection:
        """Save or revise a reply's correction, and its AI test.

        An empty text takes a staff message as it is. With ``as_knowledge`` nothing judges the
        text, so it becomes an entry that overrides no other, whatever it is about.

        Raises the errors of `read`, and `TextMissing`, `BadText`, `KnowledgeFull`. Unless
        ``is_for_everyone``, also `HasPersonalDetails`.
        """
        rows, earlier = await self.read(tenant_id, chat, message_id)
        if not text.strip() and rows[0].is_staff_text:
            text = rows[0].text or ""
        if not (text := paragraph(text, field="text", max_length=limits.MESSAGE)):
            raise TextMissing(field="text")
        if earlier and earlier.text == text:
            return earlier
        if not is_for_everyone:
            conversation = await self.assistant.conversations.get(tenant_id, chat)
            details.refuse_personal_details([conversation.customer_name or ""], text=text)

        shop = await self.assistant.tenants.get(tenant_id)
        new, wordings = await self._judge(
            shop, chat, rows, text, earlier, as_knowledge=as_knowledge
        )
        if new.kind not in ("knowledge", "instruction"):
            return new
        async with self.uow(tenant_id) as uow:
            await uow.conversations.get(chat)  # its lock makes a second request wait
            new = await _save(uow, new, wordings, await _find(uow, chat, new.id))
            await uow.knowledge.save_correction(chat, new)
            await uow.commit()
        with suppress(IncompleteAiTest):  # the customer had not written yet
            await self.tests.add_from_chat(
                tenant_id, chat, up_to=message_id, test_id=new.id, expected=Ending(words=text)
            )
        return new

    async def _judge(
        self,
        shop: TenantRow,
        chat: ConversationId,
        rows: list[MessageRow],
        text: str,
        earlier: ReplyCorrection | None,
        *,
        as_knowledge: bool,
    ) -> tuple[ReplyCorrection, str]:
        """Decide what a correction becomes, and give other wordings of its question."""
        reply = rows[0]
        recent = rows[:_CONTEXT_MESSAGES]
        new = ReplyCorrection(id=reply.reply_id or reply.id, text=text, kind="knowledge")

        is_price, product_id = await self._catalogue_claim(shop, recent, text)
        new = replace(new, product_id=product_id)
        if is_price and not as_knowledge:
            return replace(new, kind="price"), ""

        question = _question(rows)
        existing = await self._existing_texts(shop, question, text, earlier)
        judgement = None
        if not as_knowledge:
            judgement = await self._ask_model(shop, chat, recent, text, existing)

        conflict, entry_id = existing.contradicted(judgement)
        new = replace(new, conflict=conflict, conflict_entry_id=entry_id)
        return _apply_judgement(new, judgement or _Judgement(), question)

    async def _catalogue_claim(
        self, shop: TenantRow, recent: list[MessageRow], text: str
    ) -> tuple[bool, ProductId | None]:
        """Return whether a correction sets a price, and the product that it may be about."""
        catalogue = self.assistant.facts.catalogue
        asked = [_words(message) for message in recent if message.by == "customer"]
        results = [await catalogue.search(shop.id, query) for query in (text, *asked) if query]
        products = {product.name: product for result in results for product in result.products}
        variants = [
            ProductFact(product.name, variant.name, offered_price(variant))
            for product in products.values()
            for variant in product.variants
        ]

        is_price, name = catalogue_claim(text, _words(recent[0]), asked, variants, shop.currency)
        return is_price, products[name].id if name else None

    async def _existing_texts(
        self, shop: TenantRow, question: str, text: str, earlier: ReplyCorrection | None
    ) -> _ExistingTexts:
        """Find what the AI has on the subject, apart from this reply's earlier correction."""
        knowledge = self.assistant.facts.knowledge
        own = (earlier.entry_id, earlier.title) if earlier else ()
        results = [await knowledge.search(shop.id, query) for query in (question, text)]
        hits = [hit for result in results for hit in result if hit.entry_id not in own]

        sources: dict[str, tuple[str, KnowledgeId | None]] = {}
        nearest = ""
        for hit in hits:
            passage = f"{hit.title}\n{hit.text}"
            sources[passage] = (hit.text, hit.entry_id)
            if hit.relevant and not nearest:
                nearest = passage
        for instruction in shop.profile.instructions:
            if instruction not in own:
                sources[instruction] = (instruction, None)
        return _ExistingTexts(sources, nearest)

    async def _ask_model(
        self,
        shop: TenantRow,
        chat: ConversationId,
        recent: list[MessageRow],
        text: str,
        existing: _ExistingTexts,
    ) -> _Judgement | None:
        """Return the model's judgement; ``None`` without a model or a usable answer."""
        messages = [{message.by: _words(message)} for message in reversed(recent)]
        data = {"chat": messages, "correction": text, "existing": existing.numbered}
        try:
            output = await self.assistant.jobs.run(shop, chat, _TASK, data)
            braced = output[output.find("{") : output.rfind("}") + 1]
            return _Judgement.model_validate_json(braced)
        except DomainError, ValidationError:
            return None


def _apply_judgement(
    new: ReplyCorrection, judgement: _Judgement, question: str
) -> tuple[ReplyCorrection, str]:
    """Give a correction its kind and title. Also returns the words that a search finds it by."""
    new = replace(new, kind=judgement.kind)
    if judgement.kind == "instruction":
        title = tidy_line(judgement.title or new.text, max_length=limits.KNOWLEDGE_TITLE)
        return replace(new, title=title, is_judged=True), ""

    title = details.without_details(judgement.title or "")
    # Other customers' turns get the title, so the customer's own words are only searched.
    ways = (judgement.wordings or ()) if title else (question,)
    # a search that finds the contradicted passage must find its correction too
    wordings = " ".join((*ways, new.conflict))
    return replace(new, title=title or tidy_line(new.text), is_judged=bool(title)), wordings


def _words(message: MessageRow) -> str:
    return message.transcript or message.text or ""


def _question(rows: list[MessageRow]) -> str:
    """Join the customer's last messages before the reply, which is the first row."""
    since = dropwhile(lambda each: each.by != "customer", rows)
    return " ".join([_words(e) for e in takewhile(lambda e: e.by == "customer", since)][::-1])


async def _find(uow: UnitOfWork, chat: ConversationId, reply: UUID) -> ReplyCorrection | None:
    """Find a reply's correction, unless the owner has deleted what it became."""
    for each in (each for each in await uow.knowledge.corrections(chat) if each.id == reply):
        if each.entry_id:
            return each if await uow.knowledge.find(each.entry_id) else None
        if each.title in (await uow.tenants.get(uow.tx.tenant_id)).profile.instructions:
            return each
    return None


async def _save(
    uow: UnitOfWork, new: ReplyCorrection, wordings: str, earlier: ReplyCorrection | None
) -> ReplyCorrection:
    """Put a correction in the place of the earlier one. An instruction needs room in the list."""
    if earlier and earlier.text == new.text:
        return earlier
    tenant = await uow.tenants.get(uow.tx.tenant_id)
    now = await uow.now()
    entry = await uow.knowledge.find(earlier.entry_id) if earlier and earlier.entry_id else None
    replaced = (new.title, earlier and earlier.title)
    kept = [each for each in tenant.profile.instructions if each not in replaced]
    fits = len(kept) < limits.INSTRUCTIONS and len(new.title) <= limits.INSTRUCTION
    added = [new.title] if new.kind == "instruction" and fits else []
    tenant.update(profile=replace(tenant.profile, instructions=(*kept, *added)), at=now)
    if added:
        if entry:
            await entries.remove_entry(uow, entry)
        return new
    if not await entries.has_room(uow, new.text, instead_of=entry.text if entry else ""):
        raise KnowledgeFull
    entry = entry or await entries.add_entry(uow, title=new.title, text=new.text, kind=EntryKind.QA)
    entry.edit(title=new.title, text=new.text, at=now)
    questions = tidy_line(wordings, max_length=limits.KNOWLEDGE_QUERY)
    entry.use_as_correction(questions, in_every_turn=new.is_judged)
    await entries.index_entry(uow, entry)
    return replace(new, kind="knowledge", entry_id=entry.id)
