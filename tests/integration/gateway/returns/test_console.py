"""Returns in the console."""

import re

import pytest

from commerce_agent.application.services.inbound.attachments import store_attachment
from commerce_agent.application.services.returns.return_service import ReturnService
from shared.kernel.ids import new_id
from shared.media.folder import MediaFolder
from tests.support import rows
from tests.support.gateway.app import running, settings_for
from tests.support.gateway.console import (
    HOSTILE,
    INDONESIAN,
    console_member,
    field_errors,
    opened_dialogs,
    text_of,
)
from tests.support.gateway.payments import PNG


def page_of(order_return):
    return f"/console/returns/{order_return['id']}"


@pytest.mark.quick
async def test_staff_start_a_return_on_the_orders_page_once(http, dresses, agent):
    order = await dresses.shipped(M=1, L=1)
    page = f"/console/orders/{order['id']}"
    assert "XL (stok 3)" in await opened_dialogs(http, page, agent)
    form = {"key": str(new_id()), "order": order["id"], "note": HOSTILE, "wanted": ["", ""]}
    form |= {"line": [dresses.variant("M"), dresses.variant("L")], "reason": ["", "too_large"]}

    for units in (["1", "1"], ["0", "0"]):
        refused = await http.post(
            "/console/returns/new", data=form | {"units": units}, headers=agent
        )
        assert "needs a quantity and a reason" in refused.text
    for _ in range(2):
        made = await http.post(
            "/console/returns/new", data=form | {"units": ["0", "1"]}, headers=agent
        )

    [asked] = (await dresses.must("GET", "/returns"))["data"]
    assert made.headers["hx-redirect"] == page_of(asked)
    assert "Kebesaran" in await opened_dialogs(http, page_of(asked), agent)
    [ticket] = (await http.get("/v1/crm/tickets", headers=dresses.key)).json()["data"]
    for linking in (page, "/console/returns", f"/console/tickets/{ticket['id']}"):
        assert page_of(asked) in await text_of(http, linking, agent)
    assert "Returns to handle" in await text_of(http, "/console/home", agent)


async def test_a_sold_out_size_is_refused_and_another_can_be_approved(http, dresses, owner):
    asked = await dresses.request(await dresses.shipped(M=1), "M", "L")
    await dresses.paid(L=3)
    url = page_of(asked)
    assert re.search(r"selected>L \(sold out\)", await text_of(http, f"{url}/approve", owner))
    form = {"line": dresses.variant("M"), "wanted": dresses.variant("L"), "version": 1}

    sold_out = await http.post(f"{url}/approve", data=form, headers=owner)
    assert (sold_out.status_code, sold_out.json()["code"]) == (409, "out_of_stock")
    form |= {"wanted": dresses.variant("XL"), "shipping_fee": "gratis"}
    assert "shipping_fee" in field_errors(
        await http.post(f"{url}/approve", data=form, headers=owner)
    )
    form |= {"shipping_fee": "9rb"}
    assert "Rp19.000" in (await http.post(f"{url}/quote", data=form, headers=owner)).text
    await http.post(f"{url}/approve", data=form, headers=owner)

    assert await dresses.stock("XL") == (3, 1)
    assert url not in await text_of(http, "/console/returns", owner)
    assert url in await text_of(http, "/console/returns?tab=expected", owner)
    await http.post(f"{url}/cancel", data={"answer": "Tidak jadi."}, headers=owner)
    assert "Tidak jadi." in await text_of(http, url, owner)
    assert await dresses.stock("XL") == (3, 0)


async def test_a_faulty_dress_is_written_off_and_only_the_owner_refunds_it(
    http, dresses, owner, agent
):
    asked = await dresses.request(await dresses.shipped(M=1), "M", "L", reason="defective")
    url = page_of(asked)
    line = {"line": dresses.variant("M")}
    await http.post(f"{url}/approve", data=line | {"wanted": ""}, headers=agent)
    assert 'name="units" type="number" value="1"' in await opened_dialogs(http, url, agent)
    await http.post(f"{url}/receive", data=line | {"units": 1}, headers=agent)
    assert [await dresses.stock(size) for size in "ML"] == [(2, 0), (3, 0)]

    assert "Only an owner or admin can refund" in await text_of(http, url, agent)
    assert (await http.post(f"{url}/refund", headers=agent)).status_code == 403
    dialog = await text_of(http, f"{url}/refund", owner)
    assert "Rp189.000" in dialog
    assert "No money moves by itself" in dialog
    taps = [await http.post(f"{url}/refund", headers=owner) for _ in range(2)]

    assert [each.status_code for each in taps] == [204, 409]
    assert "Rp189.000 is refunded." in await text_of(http, url, agent)
    assert "Rusak atau cacat" in await text_of(http, "/console/reports/more", owner | INDONESIAN)


async def test_the_page_of_a_return_opens_while_the_return_is_being_completed(
    http, dresses, agent, monkeypatch
):
    url = page_of(await dresses.received(await dresses.shipped(M=1), "M", "S"))
    refund_shares = ReturnService.refund_shares

    async def complete_first(returns, tenant_id, return_id):
        await returns.replace(tenant_id, return_id, actor="Rina")
        return await refund_shares(returns, tenant_id, return_id)

    monkeypatch.setattr(ReturnService, "refund_shares", complete_first)

    assert (await http.get(url, headers=agent)).status_code == 200
    assert "Exchanged" in await text_of(http, url, agent)


async def test_a_refund_that_a_provider_has_not_paid_is_not_shown_as_done(
    http, dresses, gateway_db, shop, owner
):
    order = await dresses.placed(M=2)
    await rows.money(
        gateway_db, shop.id, order["id"], account="allocated", amount=order["total"]["amount"]
    )
    await gateway_db.execute(
        "UPDATE orders SET status = 'paid', paid = total WHERE id = $1", order["id"]
    )
    await dresses.must("POST", f"/orders/{order['id']}/ship", {})
    first, second = [page_of(await dresses.received(order, "M")) for _ in range(2)]
    assert "Through the payment provider" in await text_of(http, f"{first}/refund", owner)

    await http.post(f"{first}/refund", data={"by_hand": "false"}, headers=owner)

    page = await text_of(http, first, owner)
    assert ("is not paid out yet" in page, "is refunded" in page) == (True, False)
    assert "Try again when that is done" in await text_of(http, f"{second}/refund", owner)


async def test_a_photo_is_served_only_with_its_return_and_its_chat(
    dresses, gateway_db, shop, owner, tmp_path
):
    chat = await rows.a_conversation(gateway_db, shop.id, shop.channel_id)
    dresses.customer = str(chat.customer_id)
    file = await store_attachment(MediaFolder(tmp_path), shop.id, new_id(), PNG, name=None)
    photo, other = [await rows.an_inbound(gateway_db, chat, content={"file": file}) for _ in "ab"]
    not_fetched = await rows.an_inbound(gateway_db, chat)
    asked = await dresses.request(await dresses.shipped(M=1), "M")
    await gateway_db.execute(
        "UPDATE returns SET photo_ids = $2 WHERE id = $1", asked["id"], [photo, not_fetched]
    )
    url = page_of(asked)
    _, restricted = await console_member(gateway_db, shop, "agent", sees="own")

    async with running(settings_for(gateway_db, media_dir=tmp_path)) as http:
        rest = f"{dresses.base}/returns/{asked['id']}/photos/{photo}"
        assert (await http.get(rest, headers=dresses.key)).content == PNG
        for member, message in ((owner, other), (owner, not_fetched), (restricted, photo)):
            assert (await http.get(f"{url}/photos/{message}", headers=member)).status_code == 404
        shown, hidden = [await text_of(http, url, each) for each in (owner, restricted)]

    assert "A photo is still being fetched" in shown
    for each in (str(chat.id), str(photo)):
        assert (each in shown, each in hidden) == (True, False)


async def test_only_owners_and_admins_set_the_policy(http, dresses, owner, agent):
    page = "/console/settings/returns"
    policy = {"text": HOSTILE, "days": "7"}
    assert (await http.post(page, data=policy, headers=agent)).status_code == 403
    assert "days" in field_errors(await http.post(page, data={"days": "400"}, headers=owner))

    await http.post(page, data=policy, headers=owner)
    assert 'value="7"' in await opened_dialogs(http, page, owner)
    await http.post(page, data=policy | {"days": ""}, headers=owner)
    assert await dresses.must("GET", "/returns/policy") == {"text": HOSTILE, "days": None}


async def test_any_member_closes_a_received_return_from_its_menu(http, dresses, agent):
    url = page_of(await dresses.received(await dresses.shipped(M=1), "M"))
    assert "Tutup retur" in await opened_dialogs(http, url, agent)

    closed = await http.post(f"{url}/close", data={"reason": "<b>Hilang</b>"}, headers=agent)

    assert closed.is_success
    page = await text_of(http, url, agent)
    assert "Closed" in page
    assert "&lt;b&gt;Hilang" in page
