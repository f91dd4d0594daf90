"""A page's address may be typed with a slash at its end."""

import pytest


@pytest.mark.parametrize(
    ("typed", "page"),
    [
        ("/console/", "/console"),
        ("/console/inbox/", "/console/inbox"),
        ("/console/orders//?q=kain%20batik", "/console/orders?q=kain%20batik"),
        ("/console/products/a%3Fb/", "/console/products/a%3Fb"),
        ("/simulator/", "/simulator"),
        ("/docs/", "/docs"),
    ],
)
async def test_it_leads_to_the_page(http, typed, page):
    response = await http.get(typed)
    assert (response.status_code, response.headers["location"]) == (307, page)


@pytest.mark.parametrize(
    ("method", "path"),
    [("GET", "/v1/jobs/"), ("GET", "/console/nothing"), ("POST", "/console/inbox/")],
)
async def test_other_addresses_are_not_found(http, method, path):
    assert (await http.request(method, path)).status_code == 404
