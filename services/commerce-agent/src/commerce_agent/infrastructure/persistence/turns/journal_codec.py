"""Journal steps as JSON, which a reply's trace also shows to programs."""

from typing import Any

from commerce_agent.application.ports.turns.shop_agent import (
    CustomerMessageStep,
    DraftDiscardedStep,
    DraftRejectedStep,
    Fact,
    FactKind,
    JournalStep,
    ModelResponseStep,
    ToolResultStep,
)
from commerce_agent.domain.value_objects.catalogue.shown import (
    shown_products,
    shows_content,
)
from commerce_agent.domain.value_objects.replies import TurnFacts
from shared.kernel.cart import Cart
from shared.persistence.mapping import from_stored, to_stored

_KINDS: dict[type[JournalStep], str] = {
    CustomerMessageStep: "read",
    ModelResponseStep: "model",
    ToolResultStep: "tool",
    DraftRejectedStep: "check",
    DraftDiscardedStep: "discard",
}
_TYPES = {kind: step_type for step_type, kind in _KINDS.items()}


def kind_of(step: JournalStep) -> str:
    """Return the step's value for ``turn_steps.kind``."""
    return _KINDS[type(step)]


def to_json(step: JournalStep) -> dict[str, Any]:
    """Serialize a step. A cart and its images' products have the form of a message's content."""
    body: dict[str, Any] = to_stored(type(step), step, with_defaults=True)
    match step:
        case CustomerMessageStep():
            del body["cart"], body["shows"]
            body |= step.cart.content() if step.cart else {}
            body |= shows_content(step.shows) if step.shows else {}
        case ModelResponseStep():
            del body["platform_cost_nanos"], body["unpriced_calls"]
        case ToolResultStep():
            body["facts"] = [[fact.kind.value, fact.value] for fact in step.facts]
            body["known"] = to_stored(TurnFacts, step.known)
    return body


def from_json(kind: str, body: dict[str, Any]) -> JournalStep:
    if kind == "read":
        body = body | {"cart": Cart.find(body), "shows": shown_products(body)}
    elif kind == "tool":
        body = body | {"facts": [Fact(FactKind(fact), value) for fact, value in body["facts"]]}
    return from_stored(_TYPES[kind], body)
