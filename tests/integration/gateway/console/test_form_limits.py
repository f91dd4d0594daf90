"""A text field's `maxlength` is the limit that the server applies."""

import re

from shared.kernel import limits


def maxlengths(html):
    fields = re.findall(r'<(?:input|textarea) name="(\w+)"[^>]* maxlength="(\d+)"', html)
    return {name: int(length) for name, length in fields}


async def test_fields_take_their_limits_from_the_form_model(http, owner):
    cases = [
        (
            "/console/settings/labels/new",
            {"name": limits.LABEL_NAME, "description": limits.LABEL_TEXT},
        ),
        (
            "/console/inbox/new",
            {"phone": limits.PHONE, "name": limits.NEW_CHAT_NAME, "text": limits.MESSAGE},
        ),
        ("/console/settings/delivery/zone", {"name": limits.ZONE_NAME, "places": limits.RAW_TEXT}),
    ]
    for page, expected in cases:
        assert maxlengths((await http.get(page, headers=owner)).text) == expected, page


async def test_a_field_offers_the_domains_limit_where_the_form_takes_more(http, owner):
    page = await http.get("/console/settings/shop", headers=owner)

    assert maxlengths(page.text)["about"] == limits.SHOP_ABOUT


async def test_a_limit_on_the_number_of_entries_is_no_maxlength(http, owner):
    page = await http.get("/console/settings/shipping", headers=owner)

    assert 'name="kilometres"' in page.text
    assert "kilometres" not in maxlengths(page.text)
