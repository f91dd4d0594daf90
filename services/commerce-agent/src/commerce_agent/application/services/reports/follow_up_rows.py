"""The rows of the reports on follow-ups: recovered orders and ratings."""

import datetime
from dataclasses import dataclass, field
from typing import Self

from commerce_agent.application.ports.reports import Metric
from commerce_agent.application.services.reports.figures import Amount, Sums
from commerce_agent.domain.value_objects.follow_up_rules import FollowUpKind


@dataclass(frozen=True, slots=True, kw_only=True)
class RecoveryRow:
    date: datetime.date
    basket_reminders: int = field(
        metadata={"description": "Reminders of an abandoned basket that were sent."}
    )
    stock_messages: int = field(metadata={"description": "Back-in-stock messages that were sent."})
    recovered_orders: int = field(
        metadata={
            "description": "Paid orders placed within three days after such a message, on the day"
            " of payment. The order must be the recalled basket or contain the restocked product."
            " Fully refunded orders do not count."
        }
    )
    recovered_revenue: Amount = field(metadata={"description": "The totals of `recovered_orders`."})

    @classmethod
    def of(cls, day: datetime.date, sums: Sums, currency: str) -> Self:
        return cls(
            date=day,
            basket_reminders=sums[Metric.FOLLOW_UPS, FollowUpKind.ABANDONED_BASKET],
            stock_messages=sums[Metric.FOLLOW_UPS, FollowUpKind.BACK_IN_STOCK],
            recovered_orders=sums[Metric.RECOVERED_ORDERS, ""],
            recovered_revenue=Amount(sums[Metric.RECOVERED_SALES, currency], currency),
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class RatingRow:
    date: datetime.date
    asked: int = field(metadata={"description": "Rating questions that were sent."})
    ratings: int = field(metadata={"description": "Their answers, on the day of the question."})
    average: float | None = field(metadata={"description": "The mean of the answers, from 1 to 5."})
    stars_1: int
    stars_2: int
    stars_3: int
    stars_4: int
    stars_5: int

    @classmethod
    def of(cls, day: datetime.date, sums: Sums) -> Self:
        counts = {score: sums[Metric.RATINGS, str(score)] for score in range(1, 6)}
        ratings = sum(counts.values())
        points = sum(score * n for score, n in counts.items())
        return cls(
            date=day,
            asked=sum(sums[Metric.FOLLOW_UPS, kind] for kind in FollowUpKind if kind.is_rating),
            ratings=ratings,
            average=round(points / ratings, 2) if ratings else None,
            **{f"stars_{score}": count for score, count in counts.items()},
        )
