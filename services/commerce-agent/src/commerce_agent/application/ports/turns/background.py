"""The data about the shop and the chat that a turn has without a tool call."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Any
from uuid import UUID

from commerce_agent.application.ports.turns.small_catalogue import ListedVariant
from commerce_agent.domain.entities.payments.proof import UnmatchedProof
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.pricing import Discount
from commerce_agent.domain.value_objects.replies import TurnFacts


@dataclass(frozen=True, slots=True, kw_only=True)
class PublicVoucher:
    """A voucher that the agent may offer, and that this customer can use now."""

    code: str
    discount: Discount
    ends_at: datetime | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Lookup:
    """A tool's result from an earlier turn of this chat."""

    shown: Mapping[str, Any]
    """The part that the model sees again. Empty if only the reply check needs it."""
    known: TurnFacts
    region_code: str = ""
    """The region that a shipping fee was estimated for."""


@dataclass(frozen=True, slots=True, kw_only=True)
class PromptPassage:
    """A passage of the shop's knowledge that the model sees without a search."""

    entry_id: UUID
    title: str
    text: str
    has_image: bool = False

    @property
    def full_text(self) -> str:
        return f"{self.title}\n{self.text}"

    @property
    def shown(self) -> dict[str, str]:
        image = {"image": "send it with search_knowledge"} if self.has_image else {}
        return {"passage": self.full_text} | image


@dataclass(frozen=True, slots=True, kw_only=True)
class Background:
    """Read with the turn's snapshot. Lookups and orders are newest first."""

    customer_name: str = ""
    categories: tuple[str, ...] = ()
    """Ends in an ellipsis if the shop has more."""
    vouchers: tuple[PublicVoucher, ...] = ()
    has_more_vouchers: bool = False
    private_codes: frozenset[str] = frozenset()
    """Hidden in the shop's texts that the model gets, so that it cannot give them out.

    Names, the address, hours and links stay whole, because customers get them as they are.
    """
    lookups: tuple[Lookup, ...] = ()
    blocks: tuple[str, ...] = ()
    """The blocks of earlier turns, and notifications. An optional block may not have been sent."""
    corrections: tuple[str, ...] = ()
    """The latest entries that correct a reply, each as its question and answer."""
    order_ids: frozenset[OrderId] = frozenset()
    """The customer's open orders, those with a request, and those that were looked up lately."""
    unmatched_proofs: tuple[UnmatchedProof, ...] = ()
    """The customer's waiting proofs that are on no order."""
    catalogue: tuple[ListedVariant, ...] = ()
    """All that is on sale, or nothing if that is too much for the prompt."""
    max_catalogue_length: int = 1500
    """In characters. A longer list is left out, because a part would be taken for the whole."""
    knowledge: tuple[PromptPassage, ...] = ()
    """All passages, or none if the shop ``has_large_knowledge``."""
    has_large_knowledge: bool = False
    more_follows: bool = False
    """The model has said that a further order follows the basket."""
    may_have_basket: bool = True
    may_have_orders: bool = True
    """False if the customer has never placed an order."""
    has_returns: bool = False
    may_lack_orders: bool = False
    """The shop was restored from a backup, and is not yet reviewed."""
