"""The staff assistant. It only returns text: it sends nothing and changes no conversation."""

from dataclasses import dataclass
from typing import Any, Final

from babel import Locale

from commerce_agent.application.queries.conversation_queries import ConversationQueries
from commerce_agent.application.queries.tenant_queries import TenantQueries
from commerce_agent.domain.services.text.message_text import as_typed
from gateway.application.services.assistant.facts import ReplyFacts
from gateway.application.services.assistant.jobs import AssistantJobs
from gateway.domain.entities.api_key import Caller, Scope
from shared.kernel.errors import Conflict, Invalid
from shared.kernel.ids import ConversationId, TenantId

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

    async def suggest_reply(
        self, tenant_id: TenantId, conversation_id: ConversationId, caller: Caller
    ) -> str:
        """Draft the shop's next message, with the orders if the caller may read them.

        Raises `ChatEmpty`.
        """
        conversation = await self.conversations.get(tenant_id, conversation_id)
        chat = await self._chat(tenant_id, conversation_id)
        shop = await self.tenants.get(tenant_id)
        data = await self.facts.about(shop, _latest_from_customer(chat))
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
        chat = await self._chat(tenant_id, conversation_id)
        shop = await self.tenants.get(tenant_id)
        task = _SUMMARISE.format(language=_language_name(language or shop.language))
        return await self.jobs.run(shop, conversation_id, task, {"chat": chat})

    async def improve(self, tenant_id: TenantId, conversation_id: ConversationId, text: str) -> str:
        """Correct and polish a text. Raises `TextMissing`."""
        await self.conversations.get(tenant_id, conversation_id)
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
        await self.conversations.get(tenant_id, conversation_id)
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

    async def _chat(
        self, tenant_id: TenantId, conversation_id: ConversationId
    ) -> list[dict[str, str]]:
        """Return the latest messages that the customer's phone shows, oldest first."""
        page = await self.conversations.messages(tenant_id, conversation_id, limit=_MAX_MESSAGES)
        chat, length = [], 0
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
