"""Reads the question about a difference in a page."""

from urllib.parse import unquote
from uuid import UUID

from selectolax.lexbor import LexborHTMLParser

from tests.support.commerce.own_number.cards import PAGE
from tests.support.gateway.payments import ACCOUNT
from tests.support.gateway.work import send_proof


def answers_in(html):
    """Return the answers on offer. The default has a star."""
    radios = LexborHTMLParser(html).css(".question [type=radio]")
    return [radio.attrs["value"] + "*" * ("checked" in radio.attrs) for radio in radios]


def as_answered(html, answer=None):
    """Return the hidden and ticked fields around a question, with this answer or the default."""
    fields = LexborHTMLParser(html).css("input[type=hidden], input[checked]")
    values = {field.attrs["name"]: field.attrs["value"] for field in fields}
    return values | ({"answer": answer} if answer else {})


async def ask(sale, where, order, amount, method="bank_transfer"):
    """Return the page with the question, the address that books it, and the form so far."""
    form = {"amount": amount, "method": method}
    if where == "card":
        card = await sale.payment(order, amount, method)
        return await sale.page(), f"{PAGE}/{card}/accept", {}
    if where == "line":
        line = {"id": "1", "account_number": ACCOUNT["number"], "text": "TRSF"}
        line |= {"booked_at": sale.paid_at.isoformat()}
        line |= {"amount": {"amount": amount, "currency": "IDR"}}
        await sale.work.must("POST", "/bank-lines", {"lines": [line]})
        [line_id] = await sale.stored("bank_lines", "id")
        url = f"/console/payments/bank/lines/{line_id}/orders"
        return await sale.page(f"{url}?order={order}"), url, {}

    url = f"/console/orders/{order}/record-payment"
    if where == "proof":
        await send_proof(sale.work.uow, sale.work.shop.id, UUID(sale.customer), claimed=True)
        url = f"/console/orders/{order}/approve-proof"
    return (await sale.http.post(url, data=form, headers=sale.owner)).text, url, form


async def submit(sale, url, form, member=None):
    response = await sale.http.post(url, data=form, headers=member or sale.owner)
    return unquote(response.headers.get("x-done", response.text))
