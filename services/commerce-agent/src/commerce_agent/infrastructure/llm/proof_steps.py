"""The steps that code takes when a customer's message was filed as a payment proof."""

from collections.abc import Sequence
from typing import Final

from commerce_agent.application.ports.turns.shop_agent import (
    JournalStep,
    ModelResponseStep,
    ToolRequest,
)
from commerce_agent.domain.services.text.message_text import PAYMENT_PROOF
from commerce_agent.infrastructure.llm import journal_view as view
from commerce_agent.infrastructure.llm.tools.payment_tools import CHECK_PAYMENT

_CHECK_STEP: Final = ModelResponseStep(
    text="", tool_calls=(ToolRequest(id="proof", name=CHECK_PAYMENT, args={}),)
)


def proof_step(steps: Sequence[JournalStep]) -> ModelResponseStep | None:
    """Return the status check whose block tells the customer that staff will look at the proof."""
    has_proof = any(each.content_type == PAYMENT_PROOF for each in view.customer_messages(steps))
    is_due = has_proof and not view.called_tool_since_last_message(steps, CHECK_PAYMENT)
    return _CHECK_STEP if is_due else None


def is_answered_by_block(steps: Sequence[JournalStep]) -> bool:
    """Check that the customer sent nothing but proofs, so that the reply needs no model."""
    return all(
        each.content_type == PAYMENT_PROOF and not each.words
        for each in view.customer_messages(steps)
    ) and any(each.is_owed for each in view.blocks(steps))
