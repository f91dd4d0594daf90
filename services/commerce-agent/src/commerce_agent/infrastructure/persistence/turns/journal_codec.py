"""Lossless conversion of journal steps to and from JSON."""

from datetime import datetime
from typing import Any
from uuid import UUID

from pydantic import TypeAdapter

from commerce_agent.application.ports.turns.shop_agent import (
    AnyHandle,
    Block,
    CustomerMessageStep,
    DraftDiscardedStep,
    DraftRejectedStep,
    Fact,
    FactKind,
    Handle,
    JournalStep,
    ModelResponseStep,
    OrderHandle,
    ToolRequest,
    ToolResultStep,
)
from commerce_agent.domain.value_objects.catalogue.shown import (
    ShownProduct,
    shown_products,
    shows_content,
)
from commerce_agent.domain.value_objects.conversation_state import ConversationState
from commerce_agent.domain.value_objects.ids import MessageId, OrderId, ProductId, VariantId
from commerce_agent.domain.value_objects.orders.selling import Recap
from commerce_agent.domain.value_objects.questions import OpenQuestion, Question
from commerce_agent.domain.value_objects.replies import TurnFacts
from commerce_agent.infrastructure.persistence.turns.questions import (
    question_from_json,
    question_to_json,
)
from commerce_agent.infrastructure.persistence.turns.step_outcomes import outcome_of
from shared.channels.choices import Choices
from shared.kernel.cart import Cart

_FACTS = TypeAdapter(TurnFacts)
_REJECTION = TypeAdapter(DraftRejectedStep)
_SHOWS = TypeAdapter(dict[str, ShownProduct])
_KINDS: dict[type[JournalStep], str] = {
    CustomerMessageStep: "read",
    ModelResponseStep: "model",
    ToolResultStep: "tool",
    DraftRejectedStep: "check",
    DraftDiscardedStep: "discard",
}


def kind_of(step: JournalStep) -> str:
    """Return the step's value for ``turn_steps.kind``."""
    return _KINDS[type(step)]


def to_json(step: JournalStep) -> dict[str, Any]:
    """Serialize a step to JSON values."""
    if isinstance(step, CustomerMessageStep):
        return {
            "message_id": str(step.message_id),
            "text": step.text,
            "at": step.at.isoformat(),
            "content_type": step.content_type,
            "reply_to": step.reply_to,
            "picture": step.picture,
            **(step.cart.content() if step.cart else {}),
            **({"choice_id": step.choice_id} if step.choice_id else {}),
            **(shows_content(step.shows) if step.shows else {}),
        }
    if isinstance(step, ModelResponseStep):
        return {
            "text": step.text,
            "tool_calls": [_request(call) for call in step.tool_calls],
            "model": step.model,
            "config_name": step.config_name,
            "tokens_in": step.tokens_in,
            "tokens_out": step.tokens_out,
            "cost_nanos": step.cost_nanos,
            "milliseconds": step.milliseconds,
            "failures": list(step.failures),
            "is_cut_off": step.is_cut_off,
            # omitted when empty: the previous version rejects unknown keys
            **({"provider_data": step.provider_data} if step.provider_data else {}),
            **({"is_check": True} if step.is_check else {}),
            **({"subject": step.subject} if step.subject else {}),
        }
    if isinstance(step, ToolResultStep):
        return {
            "request": _request(step.request),
            "result": step.result,
            "action": step.action,
            "outcome": step.outcome.value,
            **({"error": step.error} if step.error else {}),
            **({"details": dict(step.details)} if step.details else {}),
            "facts": [[fact.kind.value, fact.value] for fact in step.facts],
            "handles": [handle_to_json(handle) for handle in step.handles],
            "state": step.state.value if step.state else None,
            "blocks": [_block_to_json(block) for block in step.blocks],
            "images": list(step.images),
            **({"shows": _SHOWS.dump_python(dict(step.shows), mode="json")} if step.shows else {}),
            "known": _FACTS.dump_python(step.known, mode="json", exclude_defaults=True),
        }
    if isinstance(step, DraftRejectedStep):
        claims = list(map(list, step.claims))
        answer = {"answer": step.answer} if step.answer else {}
        return {"problems": list(step.problems), "draft": step.draft, "claims": claims} | answer
    return {"draft": step.draft}


def from_json(kind: str, body: dict[str, Any]) -> JournalStep:
    """Parse a step that `to_json` serialized.

    Raises:
        ValueError: the kind is unknown.
    """
    if kind == "read":
        return CustomerMessageStep(
            message_id=MessageId(UUID(body["message_id"])),
            text=body["text"],
            at=datetime.fromisoformat(body["at"]),
            content_type=body["content_type"],
            reply_to=body["reply_to"],
            picture=body.get("picture"),
            cart=Cart.find(body),
            choice_id=body.get("choice_id"),
            shows=shown_products(body),
        )
    if kind == "model":
        calls = tuple(ToolRequest(**call) for call in body["tool_calls"])
        failures = tuple(body.get("failures", ()))
        return ModelResponseStep(**{**body, "tool_calls": calls, "failures": failures})
    if kind == "tool":
        return ToolResultStep(
            request=ToolRequest(**body["request"]),
            result=body["result"],
            facts=tuple(Fact(FactKind(fact), value) for fact, value in body["facts"]),
            handles=tuple(handle_from_json(handle) for handle in body["handles"]),
            state=ConversationState(body["state"]) if body["state"] else None,
            blocks=tuple(_block_from_json(block) for block in body.get("blocks", ())),
            images=tuple(body.get("images", ())),
            shows=_SHOWS.validate_python(body.get("shows", {})),
            known=_FACTS.validate_python(body.get("known", {})),
            **outcome_of(body),
        )
    if kind == "check":
        return _REJECTION.validate_python(body)
    if kind == "discard":
        return DraftDiscardedStep(draft=body["draft"])
    raise ValueError(f"no journal step is of kind {kind!r}")


def handle_to_json(handle: AnyHandle) -> dict[str, Any]:
    if isinstance(handle, OrderHandle):
        return {"code": handle.code, "order_id": str(handle.order_id)}
    return {
        "code": handle.code,
        "product_id": str(handle.product_id),
        "variant_id": str(handle.variant_id) if handle.variant_id else None,
    }


def handle_from_json(body: dict[str, Any]) -> AnyHandle:
    if "order_id" in body:
        return OrderHandle(code=body["code"], order_id=OrderId(UUID(body["order_id"])))
    variant = body["variant_id"]
    return Handle(
        code=body["code"],
        product_id=ProductId(UUID(body["product_id"])),
        variant_id=VariantId(UUID(variant)) if variant else None,
    )


def _block_to_json(block: Block) -> dict[str, Any]:
    question = block.question
    recap = question if isinstance(question, Question) else None
    return {
        "name": block.name,
        "text": block.text,
        "is_owed": block.is_owed,
        # release 0.4.0 reads only this key, and knows only recaps
        "question": recap and [str(recap.order_id), recap.recap.digest],
        **({"asks": question_to_json(question)} if question else {}),
        **({"choices": block.choices.to_json()} if block.choices else {}),
    }


def _block_from_json(body: dict[str, Any]) -> Block:
    return Block(
        name=body["name"],
        text=body["text"],
        is_owed=body["is_owed"],
        question=_question_of_block(body),
        choices=Choices.from_json(body["choices"]) if "choices" in body else None,
    )


def _question_of_block(body: dict[str, Any]) -> OpenQuestion | None:
    if "asks" in body:
        return question_from_json(body["asks"])
    if body["question"] is None:
        return None
    order_id, digest = body["question"]
    return Question(order_id=OrderId(UUID(order_id)), recap=Recap(digest))


def _request(request: ToolRequest) -> dict[str, Any]:
    return {
        "id": request.id,
        "name": request.name,
        "args": dict(request.args),
        "problem": request.problem,
    }
