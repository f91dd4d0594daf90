"""A voided sale that was typed comes back as the form that made it."""

import pytest
from selectolax.lexbor import LexborHTMLParser

from shared.kernel.ids import new_id
from tests.support.money.owner.phone import values_of

SALES = {
    "cash": {"paid_now": "cash", "note": "tanpa plastik"},
    "tab": {"paid_now": "tab", "agreed_price": "90000", "discount": "10%", "reason": "langganan"},
    "credit": {"is_handed_over": "true", "payment_method": "bank_transfer"},
}


@pytest.mark.parametrize("kind", SALES)
async def test_a_voided_sale_is_entered_again_from_its_form(erring, kind):
    item = erring.work._items["GAMIS-M"]
    form = {"order_id": new_id(), "product": item["product_id"], "variant": item["variant_id"]}
    form |= {"quantity": "2", "customer": erring.customer} | SALES[kind]
    await erring.post("/orders/new", **form)
    columns = "total, paid, fulfilment_status, collect_later, note"
    [entered] = await erring.stored("orders", columns)

    voided = await erring.post(f"/activity/orders/{form['order_id']}/void")
    page = LexborHTMLParser(await erring.page(voided.headers["hx-redirect"]))
    again = await erring.post("/orders/new", **values_of(page.css_first("#order-form")))

    assert again.is_success, again.text
    assert (await erring.stored("orders", columns))[1:] == [entered]


async def test_the_day_and_the_credit_stay_when_the_customer_is_changed(erring):
    item = erring.work._items["GAMIS-M"]
    terms = {"sold_at": "2027-01-02T09:30", "pay_by": "2027-01-25", "is_handed_over": "true"}
    rows = {"product": item["product_id"], "variant": item["variant_id"], "quantity": "2"}

    chosen = await erring.post(
        f"/orders/new/customer/preview?chosen={erring.customer}", **rows | terms
    )

    page = await erring.page(chosen.headers["hx-redirect"])
    assert 'value="2027-01-02T09:30"' in page
    assert 'value="2027-01-25"' in page
