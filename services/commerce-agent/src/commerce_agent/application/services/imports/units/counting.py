"""Decide whether the variant of an imported row has a stock count."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from commerce_agent.application.services.imports.products import IMPLIES_NO_STOCK
from commerce_agent.domain.entities.catalogue.variant import Variant
from commerce_agent.domain.value_objects.catalogue.stock import StockMode


@dataclass(frozen=True, slots=True)
class CountingRules:
    """The rules for one file."""

    answer: bool | None = None
    """The owner's answer for this file to "Do you count stock?"."""
    shop_counts: bool | None = None
    """`SellingRules.effective_counts_stock` from before this file."""

    @property
    def is_first_answer(self) -> bool:
        """Whether the answer becomes the shop's setting. Any other is for this file only."""
        return self.answer is not None and self.shop_counts is None

    def mode(self, values: Mapping[str, Any], old: Variant | None, *, is_export: bool) -> StockMode:
        written = _written_mode(values, old)
        is_stated = "not_counted" in values or (is_export and "track_stock" in values)
        if self.answer and not is_stated and "on_hand" in values and old and old.not_counted:
            return StockMode.COUNTED
        if self.answer or is_stated or written is not StockMode.COUNTED:
            return written

        if old and not old.not_counted:  # a count that she has entered is never given up
            stops_counting = self.answer is False and not old.on_hand
        else:
            has_figure = "on_hand" in values or values[IMPLIES_NO_STOCK]
            stops_counting = False in (self.answer, self.shop_counts) or not has_figure
        return StockMode.NOT_COUNTED if stops_counting else written


def _written_mode(values: Mapping[str, Any], old: Variant | None) -> StockMode:
    """Read the two flags. If both say yes, the one that was edited in the export wins."""
    was_not_counted = bool(old and old.not_counted)
    tracks = values.get("track_stock")
    if values.get("not_counted", was_not_counted) and not (tracks and was_not_counted):
        return StockMode.NOT_COUNTED
    if tracks is None:
        tracks = old is None or old.stock_mode is not StockMode.MADE_TO_ORDER
    return StockMode.COUNTED if tracks else StockMode.MADE_TO_ORDER
