"""The correction form and a customer's request, in the console."""

from tests.support.gateway.console import HOSTILE, INDONESIAN, field_errors, opened_dialogs
from tests.support.gateway.corrections import lines
from tests.support.gateway.packing import ADDRESS

M = "GAMIS-M"
L = "GAMIS-L"


async def test_staff_approve_only_the_request_that_they_saw(http, clothes, agent):
    order = await clothes.paid()
    url = f"/console/orders/{order['id']}"
    seen = await clothes.asks(order, clothes.line(M, becomes=L), address=HOSTILE, words=HOSTILE)
    page = await opened_dialogs(http, url, agent)
    assert ("1 × Gamis L" in page, "Setujui perubahan" in page) == (True, True)
    assert "sudah diisikan" in await opened_dialogs(http, f"{url}/correct", agent)
    latest = await clothes.asks(order, address=ADDRESS)

    def approve(order):
        form = {"version": order.version, "total": order.total.amount}
        return http.post(f"{url}/decisions/correction/approve", data=form, headers=agent)

    assert (await approve(seen)).is_client_error
    assert (await approve(latest)).status_code == 204
    assert lines(await clothes.order(order)) == [(L, 1, 100_000)]


async def test_the_form_saves_only_a_total_that_staff_saw(http, clothes, agent):
    order = await clothes.paid()
    [line] = order["lines"]
    form = {
        "version": order["version"], "line": line["id"], "product": line["product_id"],
        "variant": line["variant_id"], "quantity": "2", "address": ADDRESS,
        "scheduled_for": "", "total": order["total"]["amount"],
    }  # fmt: skip

    def save(**changes):
        url = f"/console/orders/{order['id']}/correct"
        return http.post(url, data=form | changes, headers=agent | INDONESIAN)

    assert "Pelanggan perlu membayar Rp100.000" in (await save()).text
    assert set(field_errors(await save(recipient_phone="12"))) == {"recipient_phone"}
    assert "GAMIS-M" in (await save(quantity="60")).text
    assert (await save(keep_fee="true")).status_code == 403
    assert await clothes.order(order) == order
    assert (await save(total=order["total"]["amount"] + 100_000)).status_code == 204
    assert lines(await clothes.order(order)) == [(M, 2, 100_000)]
