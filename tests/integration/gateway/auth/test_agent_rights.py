"""A shop decides whether its agents may refund and export."""

import pytest

from tests.support.gateway.app import a_key, a_member, is_problem
from tests.support.gateway.full_shop import a_full_shop, digest

ROUTES = {
    "refund": ["/v1/crm/orders/{order_id}/refund", "/v1/crm/payments/{payment_id}/refund"],
    "export": ["{shop}/products/export", "{shop}/customers/export"],
}


@pytest.mark.parametrize("right", ROUTES)
async def test_an_agent_needs_the_right_and_others_do_not(http, gateway_db, right):
    shop, ids = await a_full_shop(gateway_db)
    base = f"/v1/crm/tenants/{shop.slug}"
    _, agent = await a_member(gateway_db, shop)
    _, admin = await a_member(gateway_db, shop, "admin")
    key = await a_key(gateway_db, shop, "orders:write", "products:read", "customers:read")

    async def ask(headers):
        urls = [url.format(shop=base, **ids) for url in ROUTES[right]]
        if right == "refund":
            return [await http.post(url, json={}, headers=headers) for url in urls]
        return [await http.get(url, headers=headers) for url in urls]

    async def change(headers, **rights):
        return await http.patch(f"{base}/agent-rights", json=rights, headers=headers)

    none = dict.fromkeys(("refund", "export", "discount", "take_cash", "check_proofs"), False)
    assert (await http.get(f"{base}/agent-rights", headers=agent)).json() == none
    before = await digest(gateway_db, shop)
    for answer in await ask(agent):
        is_problem(answer, 403, "right_missing")
    is_problem(await change(agent, **{right: True}), 403, "scope_missing")
    assert await digest(gateway_db, shop) == before
    assert all(answer.status_code != 403 for answer in await ask(admin) + await ask(key))

    assert (await change(admin, **{right: True})).json() == none | {right: True}
    assert all(answer.status_code != 403 for answer in await ask(agent))

    await change(admin, **{right: False})
    assert all(answer.status_code == 403 for answer in await ask(agent))
