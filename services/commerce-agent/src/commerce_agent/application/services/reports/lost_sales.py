"""The rules that decide whether a quiet chat is a lost sale, and why."""

from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum
from typing import Final, NamedTuple, TypeAlias

from commerce_agent.application.agent_tools.customer_orders import NoOrder
from commerce_agent.application.ports.catalogue import OutOfStock
from commerce_agent.application.ports.turns.actions import CallOutcome
from commerce_agent.application.ports.turns.shop_agent import HistoryMessage, ToolResultStep
from commerce_agent.application.ports.turns.tool_names import (
    CANCEL,
    CHANGE_ORDER,
    CHECK_PAYMENT,
    ORDER_STATUS,
    PAY,
    WITHDRAW,
)
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.reply_check.amounts import find_amounts
from commerce_agent.domain.services.reply_check.mentions import ProductIndex, full_name
from commerce_agent.domain.value_objects.conversation_state import ConversationState
from commerce_agent.domain.value_objects.ids import CustomerId
from commerce_agent.domain.value_objects.replies import TurnFacts

QUIET_TIME: Final = timedelta(hours=3)
CHAT_SPAN: Final = timedelta(hours=24)
"""The time before the customer's last message that belongs to the same sale."""
COMEBACK_TIME: Final = timedelta(days=7)
"""An order within this time after a lost sale wins it back."""
_BASKET_STATES: Final = (ConversationState.ORDERING, ConversationState.CHECKOUT)
_AFTER_SALE_ACTIONS: Final = frozenset(
    {ORDER_STATUS, "get_customer_orders", "get_ticket_status", CHECK_PAYMENT}
    | {CHANGE_ORDER, WITHDRAW, "request_return", "withdraw_return"}
)


class LostReason(StrEnum):
    PRICE = "price"
    SHIPPING_COST = "shipping_cost"
    SOLD_OUT = "sold_out"
    NOT_SOLD_HERE = "not_sold_here"
    NO_ANSWER = "no_answer"
    DID_NOT_PAY = "did_not_pay"
    OTHER = "other"


class Loss(NamedTuple):
    reason: LostReason = LostReason.OTHER
    item: str = ""
    """The product that was sold out, or the search for what the shop does not sell."""


ReasonReader: TypeAlias = Callable[["QuietChat"], Awaitable[Loss | None]]
"""Asks a model for the reason. ``None`` means that the customer was not shopping."""


@dataclass(frozen=True, slots=True, kw_only=True)
class QuietChat:
    """The last `CHAT_SPAN` of a conversation in which no order was paid."""

    tenant: Tenant
    customer_id: CustomerId
    at: datetime
    """The time of the customer's last message."""
    messages: Sequence[HistoryMessage]
    steps: Sequence[ToolResultStep]
    basket: int | None
    """The value of the latest basket's items."""
    has_placed_order: bool
    is_waiting: bool

    async def loss(self, ask: ReasonReader | None) -> Loss | None:
        """Return why the sale was lost, or ``None`` if there was no sale to lose."""
        found = [loss for loss in map(_loss_after, self.steps) if loss]
        reader = ask if self.tenant.profile.explains_lost_sales else None
        was_shopping = self._was_shopping(found, has_reader=reader is not None)
        if self.basket is None and not was_shopping:
            return None

        evident = self._evident_loss(found)
        if evident is not None:
            return evident

        loss = await reader(self) if reader else Loss()
        # Only a model can tell whether an empty search was for a product, or for the car park.
        found_nothing = {step_loss.reason for step_loss in found} == {LostReason.NOT_SOLD_HERE}
        return found[-1] if found_nothing and loss == Loss() else loss

    def _was_shopping(self, found: Sequence[Loss], *, has_reader: bool) -> bool:
        """Check that the customer saw products, and did not ask about an earlier order."""
        # A price from the prompt's list needs no tool. Only a model can tell it from a fee.
        may_have_seen = has_reader and self._names_amount()
        saw_products = found or may_have_seen or any(message.shows for message in self.messages)
        is_after_sale = any(map(_is_after_sale, self.steps))
        return bool(saw_products) and not is_after_sale

    def _evident_loss(self, found: Sequence[Loss]) -> Loss | None:
        """Return the reason if the facts show it without a model."""
        if self.has_placed_order:
            return Loss(LostReason.DID_NOT_PAY)
        if self.is_waiting and all(message.by != "staff" for message in self.messages):
            return Loss(LostReason.NO_ANSWER)
        if found and found[-1].reason is LostReason.SOLD_OUT:
            return found[-1]
        if self.basket is None and (item := self._sold_out_variant()):
            return Loss(LostReason.SOLD_OUT, item)
        return None

    def _names_amount(self) -> bool:
        """Check whether a reply of the AI has an amount of money."""
        replies = "\n".join(each.text for each in self.messages if each.by == "ai")
        return any(not each.is_bare for each in find_amounts(replies, self.tenant.currency))

    def _sold_out_variant(self) -> str:
        """Return the variant that the customer named last, if it had no stock."""
        seen = tuple(each for step in self.steps for each in step.known.products)
        customer_text = "\n".join(each.text for each in self.messages if each.by == "customer")
        mentions = ProductIndex(TurnFacts(products=seen)).find(customer_text, frozenset(seen))
        last = mentions[-1].products if mentions else ()
        return "" if any(each.in_stock for each in last) else min(map(full_name, last), default="")


def query_of(step: ToolResultStep) -> str:
    """Return what a search was for; of a list, the first line that found nothing."""
    queries = step.details.get("not_found") or [step.request.args.get("query", "")]
    return " ".join(str(queries[0]).lower().split())


def _is_after_sale(step: ToolResultStep) -> bool:
    """Check for a step about an earlier order. Shoppers also ask how to pay, or say "cancel"."""
    if step.action in (PAY, CANCEL):
        return step.error != NoOrder.code
    return step.action in _AFTER_SALE_ACTIONS


def _loss_after(step: ToolResultStep) -> Loss | None:
    """Return the loss if the chat ended with this step; ``None`` if it concerns no product."""
    if step.action == "search_products" and step.outcome is CallOutcome.NOTHING:
        return Loss(LostReason.NOT_SOLD_HERE, query_of(step))
    if sold_out := step.details.get("name" if step.error == OutOfStock.code else "sold_out"):
        return Loss(LostReason.SOLD_OUT, sold_out)
    products = step.known.products
    if products and not any(each.in_stock for each in products):
        return Loss(LostReason.SOLD_OUT, products[0].name)
    return Loss() if products or step.state in _BASKET_STATES else None
