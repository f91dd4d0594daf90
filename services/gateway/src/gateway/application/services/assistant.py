"""The writing help for staff in a conversation.

It only returns text: it sends nothing and changes no conversation.
"""

import asyncio
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import timedelta
from typing import Any, Final

from babel import Locale

from commerce_agent.application.agent_tools.products.price_list import shown_variant
from commerce_agent.application.ports.catalogue import CatalogueSearch
from commerce_agent.application.queries.conversation_queries import (
    ConversationQueries,
    ConversationRow,
)
from commerce_agent.application.queries.order_queries import OrderQueries
from commerce_agent.application.queries.product_queries import ProductRow
from commerce_agent.application.queries.tenant_queries import TenantQueries, TenantRow
from commerce_agent.application.services.conversations.assisted_chats import require_model_may_read
from commerce_agent.application.services.knowledge.search import KnowledgeSearch
from commerce_agent.application.services.price_lists import PriceListService
from commerce_agent.application.services.proposals.requests import ReadingRequests
from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.services.customer_texts.orders import basket_text, order_text
from commerce_agent.domain.services.customer_texts.products import product_text
from commerce_agent.domain.services.text.message_text import as_typed
from commerce_agent.domain.value_objects.ids import CustomerId
from gateway.application.dto.job_dto import JobDTO, JobStatusDTO
from gateway.application.ports.llm_work import LLMUnitOfWorkFactory
from gateway.application.services.job_service import JobUnitOfWorkFactory
from gateway.application.services.jobs import JobSubmissions, JobWatcher
from gateway.domain.entities.api_key import Caller, Scope
from gateway.domain.entities.job import IllegalJobTransition
from gateway.domain.value_objects.job_id import JobId
from llm_worker.domain.entities.llm_budget import LLMBudgetSpent, LLMCapReached
from shared.jobs import STAFF_ASSISTANT_TEMPLATE
from shared.kernel.errors import Conflict, Invalid, Unavailable
from shared.kernel.ids import ConversationId, TenantId
from shared.kernel.json_codec import encode_json

_MAX_RESULTS: Final = 4
"""Of each search, and of the customer's orders."""
_MAX_VARIANTS: Final = 20
_MAX_TEXT_LENGTH: Final = 1200


@dataclass(frozen=True, slots=True, kw_only=True)
class ReplyFacts:
    """Looks up the shop's details, knowledge, products and orders, as texts for a model."""

    knowledge: KnowledgeSearch
    catalogue: CatalogueSearch
    orders: OrderQueries
    price_lists: PriceListService

    async def about(
        self, shop: TenantRow, questions: Sequence[str], customer_id: CustomerId | None = None
    ) -> dict[str, Any]:
        """Search for each question on its own, since a chat changes its subject."""
        passages: list[str] = []
        products: list[str] = []
        for question in questions:
            hits = await self.knowledge.search(shop.id, question, limit=_MAX_RESULTS)
            passages += [f"{hit.title}\n{hit.text}" for hit in hits]
            found = await self.catalogue.search(shop.id, question, limit=_MAX_RESULTS)
            rows: Sequence[ProductRow] = found.products
            if customer_id:
                rows = await self.price_lists.priced_for(shop.id, customer_id, rows)
            products += [_product(each, shop.language) for each in rows]
        profile = shop.profile
        return {
            "shop": {
                "name": shop.name,
                "about": profile.about,
                "address": profile.address,
                "hours": profile.hours,
                "policies": profile.policies,
                "tone": profile.tone,
            },
            "knowledge": list(dict.fromkeys(passages)),
            "products": list(dict.fromkeys(products)),
        }

    async def orders_of(self, shop: TenantRow, customer_id: CustomerId) -> list[str]:
        """Describe the customer's basket and latest orders, with their status."""
        page = await self.orders.list(shop.id, customer_id=customer_id, limit=_MAX_RESULTS)
        return [
            (order_text if order.number else basket_text)(order, shop.language)
            for order in page.data
            if order.number or order.is_open
        ]


def _product(product: ProductRow, language: str) -> str:
    variants = [shown_variant(variant, language) for variant in product.variants[:_MAX_VARIANTS]]
    return product_text(product.name, product.description[:_MAX_TEXT_LENGTH], variants, language)


_TIMEOUT: Final = timedelta(seconds=45)
_PRIORITY: Final = 10
"""The highest, because a person is waiting."""


class RealModelRequired(Conflict):
    code = "real_model_required"
    message = (
        "This needs a real AI model, and the shop uses the offline demo model."
        " The owner can connect one in the AI settings."
    )


class AssistantFailed(Unavailable):
    """``data['cause']`` is the job's error code."""

    code = "assistant_failed"
    message = "The AI model did not answer. Try again in a moment."


@dataclass(frozen=True, slots=True, kw_only=True)
class AssistantJobs:
    """Submits a job, waits for it, and erases its texts. Its usage remains."""

    submissions: JobSubmissions
    watcher: JobWatcher
    open_jobs: JobUnitOfWorkFactory
    open_models: LLMUnitOfWorkFactory

    async def run(
        self, shop: TenantRow, conversation_id: ConversationId, task: str, data: Mapping[str, Any]
    ) -> str:
        """Return the model's text. ``task`` is trusted; ``data`` is not, and is sent as JSON.

        Raises `RealModelRequired`, `LLMBudgetSpent`, `AssistantFailed`.
        """
        await self.require_model(shop)
        job_id = self.watcher.new_id()
        request = JobDTO(
            job_id=job_id,
            prompt=f"{task}\n\n{encode_json(data).decode()}",
            config_name=shop.llm_config_name,
            template_name=STAFF_ASSISTANT_TEMPLATE,
            metadata={"conversation_id": str(conversation_id)},
            priority=_PRIORITY,
            max_retries=0,
            deadline_seconds=_TIMEOUT.total_seconds(),
        )
        async with self.watcher.subscribe(shop.id, job_id) as notifications:
            job = await self.submissions.submit(shop.id, request)
            try:
                job = await self.watcher.until_ended(shop.id, job, _TIMEOUT, notifications)
            finally:
                await self._discard(shop.id, job_id)
        if job.error_code == LLMBudgetSpent.code:  # spent while the job was queued
            await self.require_model(shop)
        if job.result is None:
            raise _failure(job)
        return job.result.strip()

    async def require_model(self, shop: TenantRow) -> None:
        """Raise `RealModelRequired` or `LLMBudgetSpent` unless the model can be asked."""
        async with self.open_models(shop.id) as work:
            if not (await work.models.get(shop.llm_config_name)).provider.is_remote:
                raise RealModelRequired
            if wait := await work.budget.check():  # other jobs may wait for tomorrow's budget
                raise LLMBudgetSpent(retry_after=wait)

    async def _discard(self, tenant_id: TenantId, job_id: JobId) -> None:
        """Stop the job and erase its texts: those who may read jobs may not see every chat."""
        async with self.open_jobs(tenant_id) as work:
            with suppress(IllegalJobTransition):
                await work.jobs.cancel_job(job_id)
            await work.jobs.erase_texts(job_id)
            await work.commit()


def _failure(job: JobStatusDTO) -> AssistantFailed:
    cause = job.error_code or "timeout"
    match cause:
        case "model_key_invalid" | "model_not_found":
            return AssistantFailed(
                "The AI provider rejects the shop's key or model. Check the AI settings.",
                cause=cause,
            )
        case "model_quota_spent":
            return AssistantFailed("The account at the AI provider is out of credit.", cause=cause)
        case LLMCapReached.code:
            return AssistantFailed(
                "This month's limit for the server's AI models is reached.", cause=cause
            )
        case "model_refused":
            return AssistantFailed("The AI provider refuses to work on this text.", cause=cause)
    return AssistantFailed(cause=cause)


_MAX_MESSAGES: Final = 100
_MAX_MESSAGE_LENGTH: Final = 2000
_MAX_CHAT_LENGTH: Final = 20_000
_RECENT_QUESTIONS: Final = 3

_SUGGEST: Final = (
    "Write the shop's next message in this chat, in the customer's language and the shop's tone."
    " Answer what the customer last asked, briefly. If the facts do not answer it, say that you"
    " will check."
)
_SUMMARISE: Final = (
    "Summarise this chat for a colleague, in {language}, in at most six short lines that each start"
    ' with "- ": what the customer wants, what was agreed or promised, and what is still to do.'
)
_IMPROVE: Final = (
    'Correct "text" and make it clear and friendly. Keep its language, meaning, names, numbers and'
    " links. Do not answer it or add to it."
)
_TRANSLATE: Final = (
    'Translate "text" into {language}. Keep its tone, names, numbers, links and formatting. Do not'
    " answer it or add to it."
)


class ChatEmpty(Conflict):
    code = "chat_empty"
    message = "This chat has no messages to work from yet."


class TextMissing(Invalid):
    code = "text_missing"
    message = "Write your text first."


class UnknownLanguage(Invalid):
    code = "unknown_language"
    message = "The language must be a code such as id, en or jv."


@dataclass(frozen=True, slots=True, kw_only=True)
class StaffAssistant:
    """Writing help for one caller. ``conversations`` has only the chats that they may see.

    Every method raises `ConversationNotFound` and the errors of `AssistantJobs.run`.
    """

    conversations: ConversationQueries
    tenants: TenantQueries
    facts: ReplyFacts
    jobs: AssistantJobs
    readings: ReadingRequests
    uow: UnitOfWorkFactory

    async def propose_reply(
        self, tenant_id: TenantId, conversation_id: ConversationId, caller: Caller
    ) -> str:
        """Return the agent's checked reply or, in a chat without proposals, `suggest_reply`.

        Raises `ChatEmpty`, `NoReplyProposed`.
        """
        await self._get_readable(tenant_id, conversation_id)
        await self._chat(tenant_id, conversation_id)
        await self.jobs.require_model(await self.tenants.get(tenant_id))
        try:
            async with asyncio.timeout(_TIMEOUT.total_seconds()):
                text = await self.readings.reply(tenant_id, conversation_id)
        except TimeoutError as error:
            raise AssistantFailed(cause="timeout") from error
        return text or await self.suggest_reply(tenant_id, conversation_id, caller)

    async def suggest_reply(
        self, tenant_id: TenantId, conversation_id: ConversationId, caller: Caller
    ) -> str:
        """Draft the shop's next message, with the orders if the caller may read them.

        Raises `ChatEmpty`.
        """
        conversation = await self._get_readable(tenant_id, conversation_id)
        chat = await self._chat(tenant_id, conversation_id)
        shop = await self.tenants.get(tenant_id)
        data = await self.facts.about(shop, _latest_from_customer(chat), conversation.customer_id)
        if caller.may(Scope.ORDERS_READ):
            data["orders"] = await self.facts.orders_of(shop, conversation.customer_id)
        data |= {"customer_name": conversation.customer_name, "chat": chat}
        return await self.jobs.run(shop, conversation_id, _SUGGEST, data)

    async def summarise(
        self, tenant_id: TenantId, conversation_id: ConversationId, language: str | None = None
    ) -> str:
        """Summarise the latest messages, by default in the shop's language.

        Raises `ChatEmpty`, `UnknownLanguage`.
        """
        await self._get_readable(tenant_id, conversation_id)
        chat = await self._chat(tenant_id, conversation_id)
        shop = await self.tenants.get(tenant_id)
        task = _SUMMARISE.format(language=_language_name(language or shop.language))
        return await self.jobs.run(shop, conversation_id, task, {"chat": chat})

    async def improve(self, tenant_id: TenantId, conversation_id: ConversationId, text: str) -> str:
        """Correct and polish a text. Raises `TextMissing`."""
        await self._get_readable(tenant_id, conversation_id)
        shop = await self.tenants.get(tenant_id)
        return await self.jobs.run(shop, conversation_id, _IMPROVE, _text_data(text))

    async def translate(
        self,
        tenant_id: TenantId,
        conversation_id: ConversationId,
        text: str,
        language: str | None = None,
    ) -> str:
        """Translate a text, by default into the language in which the customer writes.

        Raises `TextMissing`, `UnknownLanguage`, and `ChatEmpty` if there is no language to go by.
        """
        await self._get_readable(tenant_id, conversation_id)
        data = _text_data(text)
        if language:
            target = _language_name(language)
        else:
            target = 'the language of "customer_messages"'
            chat = await self._chat(tenant_id, conversation_id)
            data["customer_messages"] = _latest_from_customer(chat)
            if not data["customer_messages"]:
                raise ChatEmpty("The customer has not written yet. Choose a language.")
        shop = await self.tenants.get(tenant_id)
        return await self.jobs.run(shop, conversation_id, _TRANSLATE.format(language=target), data)

    async def _get_readable(
        self, tenant_id: TenantId, conversation_id: ConversationId
    ) -> ConversationRow:
        """Return a chat that the caller and a model may read. Raises `ChatHiddenFromModels`."""
        conversation = await self.conversations.get(tenant_id, conversation_id)
        async with self.uow(tenant_id) as uow:
            await require_model_may_read(uow, conversation_id, is_asked=True)
        return conversation

    async def _chat(
        self, tenant_id: TenantId, conversation_id: ConversationId
    ) -> list[dict[str, str]]:
        """Return the latest messages that the customer's phone shows, oldest first."""
        page = await self.conversations.messages(tenant_id, conversation_id, limit=_MAX_MESSAGES)
        chat = []
        length = 0
        for row in page.data:
            if row.kind != "message" or row.revoked_at or row.state in ("failed", "cancelled"):
                continue
            text = as_typed(row.content_type, row.text, row.content)[:_MAX_MESSAGE_LENGTH]
            length += len(text)
            if length > _MAX_CHAT_LENGTH:
                break
            chat.append({"from": "customer" if row.by == "customer" else "shop", "text": text})
        if not chat:
            raise ChatEmpty
        return chat[::-1]


def _latest_from_customer(chat: list[dict[str, str]]) -> list[str]:
    return [each["text"] for each in chat if each["from"] == "customer"][-_RECENT_QUESTIONS:]


def _text_data(text: str) -> dict[str, Any]:
    if not text.strip():
        raise TextMissing(field="text")
    return {"text": text}


def _language_name(code: str) -> str:
    """Look a language up, so that no text of the caller becomes part of the instructions."""
    name = Locale("en").languages.get(code.lower().partition("-")[0])
    if name is None:
        raise UnknownLanguage(field="language")
    return str(name)
