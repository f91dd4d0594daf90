"""The page that prints shipping labels."""

import re
from typing import Annotated, Final, Literal, NamedTuple

import zxingcpp
from fastapi import Query, Response

from commerce_agent.domain.value_objects.ids import OrderId
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView

router = console_router("/console/shipments/labels", Scope.ORDERS_READ)

_DOT_MM: Final = 25.4 / 203
_MAX_DOTS: Final = 744
"""The width inside a label's margins."""
_QUIET_MODULES: Final = 10


class Bars(NamedTuple):
    """A barcode as an SVG path, one unit high and `modules` wide."""

    path: str
    modules: int
    millimetres: float


def code128(text: str) -> Bars:
    """Draw a barcode whose bars are whole dots wide on a 203 dpi printer."""
    symbol = zxingcpp.create_barcode(text, zxingcpp.BarcodeFormat.Code128)
    image = symbol.to_image(add_quiet_zones=False)
    row = memoryview(image).tobytes()[: image.shape[1]]
    modules = len(row) + 2 * _QUIET_MODULES
    path = "".join(
        f"M{bar.start() + _QUIET_MODULES} 0v1h{len(bar[0])}V0z" for bar in re.finditer(b"\0+", row)
    )
    return Bars(path, modules, modules * min(_MAX_DOTS // modules, 4) * _DOT_MM)


@router.get("")
async def labels_page(
    view: CurrentView,
    order_ids: Annotated[list[OrderId] | None, Query()] = None,
    paper: Literal["thermal", "a4"] = "thermal",
) -> Response:
    labels, skipped = await view.services.shipping_labels.labels(view.tenant_id, order_ids)
    return view.fragment(
        "console/shipments/labels.html",
        labels=[(each, code128(each.barcode)) for each in labels],
        skipped=skipped,
        paper=paper,
    )
