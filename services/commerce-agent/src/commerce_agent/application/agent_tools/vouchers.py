"""Vouchers in a chat: the model offers public ones, passes on a code and decides nothing."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import timedelta
from typing import Final
from zoneinfo import ZoneInfo

from commerce_agent.application.agent_tools.context import AgentContext, ToolOutcome, error_result
from commerce_agent.application.agent_tools.prices import money_text
from commerce_agent.application.ports.turns.background import PublicVoucher
from commerce_agent.application.services.orders.adjustments import (
    OrderAdjustmentService,
    TooManyWrongCodes,
)
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.voucher import (
    BelowMinimumSpend,
    VoucherNotFound,
    VoucherRefused,
    normalize_code,
)
from commerce_agent.domain.services.text.voucher_codes import is_stated
from commerce_agent.domain.value_objects.replies import (
    STAFF_NOTIFIED,
    AmountFact,
    AmountRole,
    Fact,
    FactKind,
    TurnFacts,
)
from shared.kernel.errors import DomainError, Invalid

_REMOVE: Final = "NONE"
"""Not the empty text, which models send for an argument that they mean to leave out."""


class CodeNotTyped(Invalid):
    code = "code_not_typed"
    message = "Neither the customer nor the shop gave this code. Ask for theirs; never make one up."


@dataclass(frozen=True, slots=True)
class VoucherTools:
    """Applies and removes vouchers for the conversation's own customer."""

    adjustments: OrderAdjustmentService

    async def set_code(self, context: AgentContext, draft: Order, typed: str) -> ToolOutcome | None:
        """Apply a code to the basket, or remove the voucher for ``none``.

        Returns:
            The refusal, with the facts that a reply needs to explain it; otherwise ``None``.

        Raises:
            CodeNotTyped: neither the customer nor the shop gave the code. It is not looked up.
        """
        code = normalize_code(typed)
        current = draft.adjustments.voucher
        if not code or (current is not None and code == current.code):
            return None
        tenant_id = context.tenant_id
        fence = context.effect()
        if code == _REMOVE:
            await self.adjustments.remove_voucher(tenant_id, draft.id, fence=fence)
            return None
        if not (was_typed(code, context.written) or _was_offered(context, code)):
            raise CodeNotTyped
        try:
            await self.adjustments.apply_customer_code(tenant_id, draft.id, code, fence=fence)
        except (VoucherNotFound, VoucherRefused, TooManyWrongCodes) as error:
            return _failure(context, code, error)
        return None


def was_typed(code: str, written: str) -> bool:
    """Check that a text holds the whole code, in any case and perhaps with spaces in it."""
    spaced = " ?".join(map(re.escape, code))
    return re.search(rf"(?<![\w-]){spaced}(?![\w-])", written, re.IGNORECASE) is not None


def _was_offered(context: AgentContext, code: str) -> bool:
    """Check that the voucher is public, or that the shop has written its code to this customer."""
    of_staff = (each.text for each in context.history if each.by == "staff")
    is_public = any(each.code == code for each in context.background.vouchers)
    return is_public or any(is_stated(code, text) for text in of_staff)


def public_vouchers(context: AgentContext, basket: Order | None) -> tuple[list[str], TurnFacts]:
    """Describe each public voucher, with what it takes off the basket, and give the facts."""
    lines = []
    terms = []
    amounts = []
    for voucher in context.background.vouchers:
        discount = voucher.discount
        line = _terms(context, voucher)
        terms.append(f"Voucher {line}")
        if basket and not discount.free_shipping and discount.is_earned_by(basket.lines):
            saved = discount.off(discount.spend(basket.lines))
            line += f"; takes {money_text(context, saved)} off the basket"
            amounts.append(AmountFact(AmountRole.DISCOUNT, saved))
        lines.append(line)
    return lines, TurnFacts(shop=tuple(terms), amounts=tuple(amounts))


def _terms(context: AgentContext, voucher: PublicVoucher) -> str:
    discount = voucher.discount
    size = discount.percent_off or money_text(context, discount.amount_off or 0)
    end = voucher.ends_at and voucher.ends_at - timedelta.resolution
    parts = (
        "free shipping" if discount.free_shipping else f"discount {size}",
        discount.max_discount and f"max {money_text(context, discount.max_discount)}",
        discount.min_spend and f"minimum spend {money_text(context, discount.min_spend)}",
        discount.product_ids and "some products only",
        end and f"last day {end.astimezone(ZoneInfo(context.timezone)):%Y-%m-%d}",
    )
    return f"{voucher.code}: {', '.join(str(each) for each in parts if each)}"


def discount_facts(order: Order) -> Iterator[Fact]:
    """Yield what a reply may state: the order's percentages, and that staff have its deal."""
    if order.waiting_deal:
        yield STAFF_NOTIFIED
    for each in (order.used_voucher, order.adjustments.discount):
        if each and each.discount.percent_off and each.discount.is_earned_by(order.lines):
            yield Fact(FactKind.PROMISE, str(each.discount.percent_off))


def _failure(context: AgentContext, code: str, error: DomainError) -> ToolOutcome:
    amounts = error.data if isinstance(error, BelowMinimumSpend) else {}
    shown = {name: money_text(context, value) for name, value in amounts.items()}
    return ToolOutcome(result=error_result(error.code, error.detail, voucher=code, **shown))
