"""Blocks: code-generated text that a reply includes verbatim."""

from dataclasses import dataclass

from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.recap import Recap
from shared.channels.choices import Choices


@dataclass(frozen=True, slots=True, kw_only=True)
class Question:
    """The order recap that a block asks the customer to confirm."""

    order_id: OrderId
    recap: Recap


@dataclass(frozen=True, slots=True, kw_only=True)
class Block:
    """Code-generated text such as a recap, a payment link or an order status.

    The model chooses its position in the reply and the text around it, but cannot change it.
    """

    name: str
    """``order`` for the draft order, otherwise the subject. The newest block of a name wins."""
    text: str
    """WhatsApp markup in the customer's language. Empty withdraws earlier blocks of this name."""
    is_owed: bool = True
    """If true, the block is sent even if the model omits its placeholder."""
    question: Question | None = None
    choices: Choices | None = None
    """Buttons for the message that ends this block."""

    @property
    def mark(self) -> str:
        """The placeholder that the model writes where the block belongs."""
        return f"[[{self.name}]]"
