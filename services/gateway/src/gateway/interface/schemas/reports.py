"""Response bodies of reports."""

from datetime import date
from typing import Generic, TypeVar

from pydantic import BaseModel, Field

from commerce_agent.domain.value_objects.period import Interval

Row = TypeVar("Row")


class RankingResponse(BaseModel, Generic[Row]):
    first: date = Field(serialization_alias="from")
    last: date = Field(serialization_alias="to")
    timezone: str
    is_complete: bool = Field(description="False while older data is still being counted.")
    data: list[Row]


class SeriesResponse(RankingResponse[Row], Generic[Row]):
    interval: Interval
    total: Row
