"""The voucher argument of ``quote_total``: the model passes on a code and decides nothing."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Final

from commerce_agent.application.agent_tools.context import AgentContext, ToolOutcome, error_result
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
from commerce_agent.domain.services.text.money_format import format_money
from commerce_agent.domain.value_objects.replies import (
    AmountFact,
    AmountRole,
    Fact,
    FactKind,
    TurnFacts,
)
from shared.kernel.errors import DomainError, Invalid
from shared.kernel.money import Money

_REMOVE: Final = "NONE"
"""Not the empty text, which models send for an argument that they mean to leave out."""


class CodeNotTyped(Invalid):
    code = "code_not_typed"
    message = "The customer has not typed this code. Ask for their code; never make one up."


@dataclass(frozen=True, slots=True)
class VoucherTools:
    """Applies and removes vouchers for the conversation's own customer."""

    adjustments: OrderAdjustmentService

    async def set_code(self, context: AgentContext, draft: Order, typed: str) -> ToolOutcome | None:
        """Apply the customer's code to the basket, or remove the voucher for ``none``.

        Returns:
            The refusal, with the facts that a reply needs to explain it; otherwise ``None``.

        Raises:
            CodeNotTyped: the code is not in the customer's messages. It is not looked up.
        """
        code, current = normalize_code(typed), draft.adjustments.voucher
        if not code or (current is not None and code == current.code):
            return None
        tenant_id, fence = context.tenant_id, context.effect()
        if code == _REMOVE:
            await self.adjustments.remove_voucher(tenant_id, draft.id, fence=fence)
            return None
        if not was_typed(code, context.written):
            raise CodeNotTyped
        try:
            await self.adjustments.apply_customer_code(tenant_id, draft.id, code, fence=fence)
        except (VoucherNotFound, VoucherRefused, TooManyWrongCodes) as error:
            return _refusal(context, code, error)
        return None


def was_typed(code: str, written: str) -> bool:
    """Check that a text holds the whole code, in any case and perhaps with spaces in it."""
    spaced = " ?".join(map(re.escape, code))
    return re.search(rf"(?<![\w-]){spaced}(?![\w-])", written, re.IGNORECASE) is not None


def discount_facts(order: Order) -> Iterator[Fact]:
    """Yield the voucher codes and the percentages that a reply about this order may state."""
    adjustments = order.adjustments
    for code in (adjustments.voucher and adjustments.voucher.code, adjustments.lapsed_code):
        if code:
            yield from _code_facts(code)
    for each in (order.used_voucher, adjustments.discount):
        if each and each.discount.percent_off and each.discount.is_earned_by(order.lines):
            yield Fact(FactKind.PROMISE, str(each.discount.percent_off))


def _code_facts(code: str) -> tuple[Fact, ...]:
    """A code reads as an order number after "kode", and as a product code if it has a hyphen."""
    return Fact(FactKind.ORDER_NUMBER, code.lower()), Fact(FactKind.PRODUCT_CODE, code.lower())


def _refusal(context: AgentContext, code: str, error: DomainError) -> ToolOutcome:
    amounts = error.data if isinstance(error, BelowMinimumSpend) else {}
    shown = {
        name: format_money(Money(value, context.currency), context.language)
        for name, value in amounts.items()
    }
    return ToolOutcome(
        result=error_result(error.code, error.detail, voucher=code, **shown),
        facts=_code_facts(code),
        known=TurnFacts(amounts=tuple(AmountFact(AmountRole.OTHER, n) for n in amounts.values())),
    )
