"""Debts of the shirt shop's customer, and the forms that pay them."""

import re

from tests.support.gateway.console import text_of
from tests.support.gateway.returns import idr


async def old_debt(shirts, amount):
    path = f"/customers/{shirts.customer}/opening-balances"
    return await shirts.must("POST", path, {"amount": idr(amount)})


async def tab(shirts):
    """Sell Rp100.000 on credit."""
    return await shirts.do(await shirts.sent_on_credit(M=1), "deliver")


def hidden(page):
    return dict(re.findall(r'type="hidden" name="(\w+)" value="([^"]*)"', page))


async def form_of(shirts, url, member, **fields):
    return hidden(await text_of(shirts.http, url, member)) | fields
