"""The rows of the reports on chats: who answered, how fast, at what cost and with what result."""

import datetime
from dataclasses import dataclass, field
from typing import Self

from commerce_agent.application.ports.reports import RESPONSE_LIMITS_SECONDS, LostSale, Metric
from commerce_agent.application.services.reports.figures import Amount, Dollars, Sums, share


@dataclass(frozen=True, slots=True, kw_only=True)
class FunnelRow:
    date: datetime.date
    chats: int = field(
        metadata={
            "description": "Conversations, each counted once for every day on which its customer"
            " wrote."
        }
    )
    started: int = field(
        metadata={"description": "Chats whose customer started an order that day."}
    )
    placed: int = field(
        metadata={"description": "Chats whose customer confirmed an order that day."}
    )
    paid: int = field(
        metadata={
            "description": "Chats whose order was paid, then or later. It follows the order's"
            " present state."
        }
    )
    conversion: float | None = field(metadata={"description": "`paid` divided by `chats`."})

    @classmethod
    def of(cls, day: datetime.date, sums: Sums) -> Self:
        stages = {key: sums[Metric.FUNNEL, key] for key in ("chats", "started", "placed", "paid")}
        return cls(date=day, **stages, conversion=share(stages["paid"], stages["chats"]))


@dataclass(frozen=True, slots=True, kw_only=True)
class AiShareRow:
    date: datetime.date
    chats: int = field(
        metadata={
            "description": "Conversations, each counted once for every day on which its customer"
            " wrote."
        }
    )
    solved_by_ai: int = field(
        metadata={
            "description": "Chats that the AI answered, with no hand-over, take-over or staff"
            " message that day, no open work of that day for which the customer still waits, and no"
            " order that staff recorded because the AI had failed to place it."
        }
    )
    needed_staff: int = field(
        metadata={"description": "Chats with one of those, or first answered by staff."}
    )
    unanswered: int = field(metadata={"description": "The remaining chats."})
    ai_share: float | None = field(metadata={"description": "`solved_by_ai` divided by `chats`."})
    solved_not_lost: int = field(
        default=0,
        metadata={
            "description": "`solved_by_ai` without lost sales. The console shows this figure."
        },
    )
    share_not_lost: float | None = field(
        default=None, metadata={"description": "`solved_not_lost` divided by `chats`."}
    )

    @classmethod
    def of(cls, day: datetime.date, sums: Sums) -> Self:
        ai, staff, neither = (sums[Metric.OUTCOMES, key] for key in ("ai", "staff", "unanswered"))
        chats = ai + staff + neither
        lost = sums[Metric.OUTCOMES, "lost"]
        return cls(
            date=day,
            chats=chats,
            solved_by_ai=ai,
            needed_staff=staff,
            unanswered=neither,
            ai_share=share(ai, chats),
            solved_not_lost=ai - lost,
            share_not_lost=share(ai - lost, chats),
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class ResponseTimeRow:
    date: datetime.date
    responses: int = field(
        metadata={
            "description": "Chats that got a reply. Each is in one class from `under_1_minute` to"
            " `slower`."
        }
    )
    average_seconds: float | None = field(
        metadata={
            "description": "From a chat's first message to the first reply by the AI or staff,"
            " within seven days and before the customer's next chat. Automatic notifications are"
            " not replies. Closed hours count."
        }
    )
    ai_average_seconds: float | None = field(
        metadata={"description": "The average of the chats in which the AI replied first."}
    )
    staff_average_seconds: float | None = field(
        metadata={"description": "The average of the chats in which staff replied first."}
    )
    under_1_minute: int
    under_5_minutes: int
    under_1_hour: int
    slower: int

    @classmethod
    def of(cls, day: datetime.date, sums: Sums) -> Self:
        classes = range(len(RESPONSE_LIMITS_SECONDS) + 1)

        def average(*responders: str) -> float | None:
            count = sum(sums[Metric.RESPONSES, f"{by} {n}"] for by in responders for n in classes)
            milliseconds = sum(sums[Metric.RESPONSE_TIME, by] for by in responders)
            return round(milliseconds / count / 1000, 1) if count else None

        counts = [
            sums[Metric.RESPONSES, f"ai {n}"] + sums[Metric.RESPONSES, f"staff {n}"]
            for n in classes
        ]
        return cls(
            date=day,
            responses=sum(counts),
            average_seconds=average("ai", "staff"),
            ai_average_seconds=average("ai"),
            staff_average_seconds=average("staff"),
            under_1_minute=counts[0],
            under_5_minutes=counts[1],
            under_1_hour=counts[2],
            slower=counts[3],
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class AiCostRow:
    date: datetime.date
    cost: Dollars = field(
        metadata={
            "description": "All of the shop's model calls, at the configured prices. LLM jobs"
            " count only with `with_jobs=true`."
        }
    )
    orders_paid: int = field(
        metadata={
            "description": "Orders on the day they were paid in full. A reversal subtracts the"
            " order on its own day."
        }
    )
    cost_per_paid_order: Dollars | None = field(
        metadata={"description": "`cost` divided by `orders_paid`."}
    )

    @classmethod
    def of(cls, day: datetime.date, sums: Sums) -> Self:
        nanos = sums[Metric.AI_COST, ""]
        paid = sums[Metric.ORDERS_PAID, ""]
        return cls(
            date=day,
            cost=Dollars.of_nanos(nanos),
            orders_paid=paid,
            cost_per_paid_order=Dollars.of_nanos(nanos // paid) if paid > 0 else None,
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class HandOverRow:
    reason: str = field(
        metadata={"description": "The model's own words, or a code such as `failed_turns`."}
    )
    hand_overs: int


@dataclass(frozen=True, slots=True, kw_only=True)
class MissedSearchRow:
    query: str
    searches: int = field(
        metadata={
            "description": "The AI's catalogue searches that found no product, not even a near"
            " match."
        }
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class LostSalesRow:
    reason: str = field(
        metadata={
            "description": "The first that applies. `did_not_pay`: an order expired or was"
            " cancelled. `no_answer`: the customer still waits for staff. `sold_out`: the last"
            " product or variant had no stock. Then the reason that the chat model chose. Without"
            " one, `not_sold_here` if no search found anything, or else `other`."
        }
    )
    chats: int = field(
        metadata={
            "description": "Chats that showed interest and then were quiet for three hours, on the"
            " day of the customer's last message. Interest is a product lookup, a matched photo, a"
            " basket or an order, from 24 hours before that message. A chat does not count if an"
            " order from those 24 hours or the next seven days is paid, open, or holds a deposit"
            " or a waiting proof. Without a basket, it does not count if only staff handled it, it"
            " was about an earlier order, or no product was wanted. A customer who writes again"
            " within 24 hours counts once, on the later day."
        }
    )
    basket_value: Amount = field(
        metadata={"description": "The value of their items, without shipping."}
    )
    asked_for: dict[str, int] = field(
        metadata={
            "description": "Chats by the item that was sold out or not sold here, up to `limit`."
            " Not in a download."
        }
    )
    latest: tuple[LostSale, ...] = field(
        metadata={
            "description": "The newest chats, up to `limit`. `was_ai_only` marks those that"
            " `solved_by_ai` counts. Not in a download."
        }
    )
