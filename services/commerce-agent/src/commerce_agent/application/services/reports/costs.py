"""The report of what a shop's messages and model cost, in its own currency."""

import datetime
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from decimal import ROUND_HALF_UP, Decimal
from typing import Final, Self

from commerce_agent.application.ports.reports import DayTotal, Metric
from commerce_agent.application.queries.tenant_queries import TenantRow
from commerce_agent.application.services.reports.figures import Dollars, Sums
from commerce_agent.domain.value_objects.reports.cost_rates import (
    MESSAGE_CATEGORIES,
    USD,
    rates_on,
)
from commerce_agent.domain.value_objects.tenants.locale import minor_digits

_COST: Final = "cost"
_WITHOUT_RATE: Final = "without_rate"
_COST_DECIMALS: Final = 15
"""A rate's six and a dollar amount's nine, so that a day's cost is a whole number."""


def priced(totals: Iterable[DayTotal], shop: TenantRow) -> Iterator[DayTotal]:
    """Yield the cost of the messages and model calls, each at the rate of its day."""
    for day, metric, key, value in totals:
        if metric == Metric.AI_COST:
            quantity = {USD: Dollars.of_nanos(value).amount}
        elif metric == Metric.CHARGED_MESSAGES and key in MESSAGE_CATEGORIES:
            quantity = {key: Decimal(value)}
        else:
            continue

        cost = rates_on(day, shop.rates, shop.earlier_cost_rates).exact_cost(quantity)
        if cost is None:
            yield DayTotal(day, _WITHOUT_RATE, metric, 1)
        else:
            yield DayTotal(day, _COST, metric, int(cost.scaleb(_COST_DECIMALS)))


@dataclass(frozen=True, slots=True)
class EstimatedCost:
    """An estimate in major units, such as rupiah or euros. It may have a fraction of a cent."""

    amount: Decimal
    currency: str


@dataclass(frozen=True, slots=True, kw_only=True)
class CostsRow:
    """A cost is null if it needs a rate that the shop lacks, or there is no order to divide by."""

    date: datetime.date
    free_messages: int = field(
        metadata={
            "description": "Messages that Meta's status calls free, on the day they were delivered."
        }
    )
    charged_messages: int = field(
        metadata={
            "description": "Delivered messages that Meta charged for, including alerts to the"
            " team. The other `charged_` fields divide them by category."
        }
    )
    charged_service: int
    charged_utility: int
    charged_marketing: int
    charged_authentication: int
    charged_other: int = field(
        metadata={
            "description": "Charged messages of any other category. The costs leave them out."
        }
    )
    messages_without_pricing: int = field(
        metadata={
            "description": "Delivered messages whose status had no pricing. The costs leave them"
            " out."
        }
    )
    model_calls_without_price: int = field(
        metadata={"description": "Calls of a model without a price. The costs leave them out."}
    )
    message_cost: EstimatedCost | None = field(
        metadata={"description": "The charged messages at the shop's rates of their days."}
    )
    ai_cost: EstimatedCost | None = field(
        metadata={"description": "`ai_cost_usd` at the shop's rate for the dollar on each day."}
    )
    ai_cost_usd: Dollars = field(
        metadata={
            "description": "All of the shop's model calls, at the configured prices. LLM jobs"
            " count only with `with_jobs=true`."
        }
    )
    total_cost: EstimatedCost | None = field(
        metadata={"description": "`message_cost` plus `ai_cost`."}
    )
    orders_paid: int = field(
        metadata={
            "description": "Orders paid in full. The `_per_order` fields divide each cost by this"
            " number."
        }
    )
    message_cost_per_order: EstimatedCost | None
    ai_cost_per_order: EstimatedCost | None
    total_cost_per_order: EstimatedCost | None

    @classmethod
    def of(cls, day: datetime.date, sums: Sums, currency: str) -> Self:
        """Build a row from sums that include the `priced` totals."""
        charged = {name: sums[Metric.CHARGED_MESSAGES, name] for name in MESSAGE_CATEGORIES}
        count = sum(n for (metric, _), n in sums.items() if metric == Metric.CHARGED_MESSAGES)
        dollars = Dollars.of_nanos(sums[Metric.AI_COST, ""])
        paid = sums[Metric.ORDERS_PAID, ""]
        messages = (Metric.CHARGED_MESSAGES,)
        model = (Metric.AI_COST,)
        step = Decimal("0.0001") if minor_digits(currency) else Decimal(1)

        def cost(metrics: tuple[Metric, ...], orders: int = 1) -> EstimatedCost | None:
            if orders <= 0 or any(sums[_WITHOUT_RATE, each] for each in metrics):
                return None
            exact = Decimal(sum(sums[_COST, each] for each in metrics)).scaleb(-_COST_DECIMALS)
            return EstimatedCost((exact / orders).quantize(step, ROUND_HALF_UP), currency)

        return cls(
            date=day,
            free_messages=sums[Metric.FREE_MESSAGES, ""],
            charged_messages=count,
            charged_service=charged["service"],
            charged_utility=charged["utility"],
            charged_marketing=charged["marketing"],
            charged_authentication=charged["authentication"],
            charged_other=count - sum(charged.values()),
            messages_without_pricing=sums[Metric.UNPRICED_MESSAGES, ""],
            model_calls_without_price=sums[Metric.UNPRICED_CALLS, ""],
            message_cost=cost(messages),
            ai_cost=cost(model),
            ai_cost_usd=dollars,
            total_cost=cost(messages + model),
            orders_paid=paid,
            message_cost_per_order=cost(messages, paid),
            ai_cost_per_order=cost(model, paid),
            total_cost_per_order=cost(messages + model, paid),
        )
