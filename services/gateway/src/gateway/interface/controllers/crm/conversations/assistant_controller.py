"""Routes for the writing help in a conversation, and for correcting a reply. They send nothing."""

from typing import Annotated
from uuid import UUID

from fastapi import Depends
from pydantic import Field

from commerce_agent.domain.entities.knowledge import CorrectionKind, ReplyCorrection
from gateway.application.services.assistant import StaffAssistant
from gateway.application.services.conversations.reply_corrections import ReplyCorrections
from gateway.crm.dependencies import CurrentCaller, PathTenant, Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.errors import errors
from gateway.interface.http.api_route import tenant_router
from gateway.interface.schemas.common import RequestBody, ResponseBody
from shared.kernel import limits
from shared.kernel.ids import ConversationId, TenantId


class SummaryRequest(RequestBody):
    language: str | None = Field(
        default=None,
        max_length=limits.LANGUAGE_TAG,
        description="A code such as `en`. Default: the shop's.",
    )


class ImprovementRequest(RequestBody):
    text: str = Field(max_length=limits.MESSAGE)


class TranslationRequest(ImprovementRequest):
    language: str | None = Field(
        default=None,
        max_length=limits.LANGUAGE_TAG,
        description="A code such as `en`. Default: the customer's.",
    )


class AssistantResponse(ResponseBody):
    """A text from the shop's model, within 45 seconds.

    These routes return 409 `real_model_required` with the offline model, 409 `chat_empty`, 429
    `llm_budget_spent`, and 503 `assistant_failed` with the `cause` in `data`. Each request is a job
    with the template `staff-assistant`, which a shop may override. The job's prompt and result are
    erased when the request ends. Internal notes are never part of it.
    """

    text: str = Field(description="Written by a model and not checked. It has not been sent.")


class ReplyCorrectionRequest(RequestBody):
    text: str | None = Field(default=None, max_length=limits.MESSAGE)
    as_knowledge: bool = Field(
        default=False, description="Save it as knowledge, even if it states a price or a stock."
    )
    is_for_everyone: bool = Field(
        default=False,
        description="Save it although it has a customer's name, a phone number or the like, "
        "for which it gets 422 `personal_details` otherwise.",
    )


class ReplyCorrectionResponse(ResponseBody):
    kind: CorrectionKind = Field(description="Nothing is saved for `price`, `stock` and `consent`.")
    text: str
    title: str = Field(description="The entry's question, or the standing instruction.")
    entry_id: UUID | None
    product_id: UUID | None
    conflict: str = Field(description="A passage or an instruction that may contradict it.")
    conflict_entry_id: UUID | None


router = tenant_router(
    "/conversations/{conversation_id}", tag="conversations", responses=errors(409)
)

Writer = Annotated[TenantId, Depends(PathTenant(Scope.CONVERSATIONS_WRITE))]


@router.post("/suggest-reply")
async def suggest_reply(
    conversation_id: ConversationId,
    tenant: Writer,
    caller: CurrentCaller,
    assistant: Service[StaffAssistant],
) -> AssistantResponse:
    """Draft the shop's next message from the chat, the knowledge, products and orders."""
    return AssistantResponse(text=await assistant.suggest_reply(tenant, conversation_id, caller))


@router.post("/summary")
async def summarise_conversation(
    conversation_id: ConversationId,
    tenant: Writer,
    assistant: Service[StaffAssistant],
    body: SummaryRequest | None = None,
) -> AssistantResponse:
    """Summarise the latest 100 messages."""
    language = body.language if body else None
    return AssistantResponse(text=await assistant.summarise(tenant, conversation_id, language))


@router.post("/improve-text")
async def improve_text(
    conversation_id: ConversationId,
    body: ImprovementRequest,
    tenant: Writer,
    assistant: Service[StaffAssistant],
) -> AssistantResponse:
    """Correct a text and make it clear and friendly."""
    return AssistantResponse(text=await assistant.improve(tenant, conversation_id, body.text))


@router.post("/translate-text")
async def translate_text(
    conversation_id: ConversationId,
    body: TranslationRequest,
    tenant: Writer,
    assistant: Service[StaffAssistant],
) -> AssistantResponse:
    """Translate a text, by default into the language in which the customer writes."""
    text = await assistant.translate(tenant, conversation_id, body.text, body.language)
    return AssistantResponse(text=text)


@router.post("/messages/{message_id}/correction", response_model=ReplyCorrectionResponse)
async def correct_reply(
    conversation_id: ConversationId,
    message_id: UUID,
    tenant: Annotated[TenantId, Depends(PathTenant(Scope.KNOWLEDGE_WRITE))],
    caller: CurrentCaller,
    corrections: Service[ReplyCorrections],
    body: ReplyCorrectionRequest | None = None,
) -> ReplyCorrection:
    """Say what a reply should have been. A staff message needs no `text`: it is the answer.

    Also needs the scope `conversations:read`. Correcting it again revises what was saved.
    """
    caller.require(Scope.CONVERSATIONS_READ)
    body = body or ReplyCorrectionRequest()
    return await corrections.correct(
        tenant,
        conversation_id,
        message_id,
        body.text or "",
        as_knowledge=body.as_knowledge,
        is_for_everyone=body.is_for_everyone,
    )
