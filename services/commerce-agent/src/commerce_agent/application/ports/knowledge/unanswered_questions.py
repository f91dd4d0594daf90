"""Port for the customers' questions that the shop's knowledge could not answer."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Protocol

from commerce_agent.domain.value_objects.ids import QuestionId
from shared.kernel.errors import NotFound
from shared.kernel.ids import ConversationId


class QuestionNotFound(NotFound):
    code = "question_not_found"
    message = "This question was already answered or dismissed."


@dataclass(frozen=True, slots=True)
class AskedQuestion:
    conversation_id: ConversationId
    text: str
    is_waiting: bool
    """True if it was asked recently and no staff member has written to the customer since."""


class UnansweredQuestions(Protocol):
    """Open questions. Those with the same ``topic`` count as one, asked by several customers."""

    async def add(self, conversation_id: ConversationId, text: str, *, topic: str) -> bool:
        """Add a question. Return ``False`` if this conversation has it open already."""
        ...

    async def take(self, question_id: QuestionId) -> Sequence[AskedQuestion]:
        """Delete and return a question, then the others on its topic. Raises `QuestionNotFound`."""
        ...
