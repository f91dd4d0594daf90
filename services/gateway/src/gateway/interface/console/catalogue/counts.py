"""The questions before and after a stock count."""

from collections.abc import Collection

from fastapi import Response

from commerce_agent.domain.value_objects.catalogue.stock import Shelf
from commerce_agent.domain.value_objects.catalogue.units import NO_UNIT, Unit
from commerce_agent.infrastructure.persistence.catalogue.stock_queries import SqlStockQueries
from gateway.interface.console.forms import done
from gateway.interface.console.view import View
from gateway.interface.formatting.values import quantity
from gateway.interface.i18n.translations import _
from shared.kernel.exact import Exact


def shortfall_warnings(
    name: str, shelf: Shelf, count: Exact | None, unit: Unit = NO_UNIT
) -> list[str]:
    """Warn of a count that is lower than what orders hold."""
    if count is None or count >= shelf.set_aside:
        return []
    warning = _(
        "You counted %(count)s of %(name)s, but orders hold %(held)s. It will be sold out."
        " Change those orders, then count again.",
        name=name,
        count=quantity(count, unit),
        held=quantity(shelf.set_aside, unit),
    )
    return [warning]


def counting_warning(*, counts: bool) -> str:
    """Explain the effect of switching the counting of existing products on or off."""
    if counts:
        return _("Products keep their last count. Those at 0 are sold out until you count them.")
    return _("Customers can then order any quantity, also of products that are sold out now.")


async def counts_saved(
    view: View, queries: SqlStockQueries, skus: Collection[str], message: str
) -> Response:
    """Confirm new counts, and ask about those that may have lost or found units."""
    saved = done(message)
    counts = await queries.unexplained_counts(view.tenant_id, skus)
    if not counts:
        return saved
    question = view.fragment("console/stock/losses.html", counts=counts)
    question.headers["x-done"] = saved.headers["x-done"]
    question.headers["hx-retarget"] = "#modal"
    question.headers["hx-reswap"] = "innerHTML"
    return question
