"""The public catalogue over HTTP: its switch, pages, basket, photos and limits."""

import re
from html import unescape
from io import BytesIO
from urllib.parse import parse_qs, urlsplit

import pytest
import pytest_asyncio
from PIL import Image

from commerce_agent.domain.services.customer_texts.storefront import read_basket_message
from gateway.application.services.storefront.basket import option_code
from shared.kernel.cart import CartItem
from tests.support.gateway.app import JPEG, a_key, a_shop, running, settings_for
from tests.support.gateway.console import console_member, field_errors, text_of
from tests.support.gateway.orders import OrdersApi
from tests.support.storefront import a_dress, a_fish, rupiah


@pytest_asyncio.fixture(loop_scope="session")
async def api(test_database, tmp_path):
    """The staff of a published shop with a dress, on a gateway with fresh limits."""
    shop = await a_shop(test_database, "butik", kind="waha")
    await test_database.execute("UPDATE channels SET phone = '+628123456789'")
    async with running(settings_for(test_database, media_dir=tmp_path)) as http:
        api = OrdersApi(http, shop, await a_key(test_database, shop))
        api.shop = shop
        api.product = await api.must("POST", "/products", a_dress())
        assert (await api.must("GET", "/storefront"))["enabled"] is False
        assert (await http.get("/shop/butik")).status_code == 404
        switched = await api.must("PUT", "/storefront", {"enabled": True})
        assert switched["url"].endswith("/shop/butik")
        yield api


def link(html, pattern):
    found = re.search(pattern, html)
    return found and unescape(found[1])


async def names(api, query):
    """Return the listed products, from all pages."""
    found = []
    while query:
        html = (await api.http.get(f"/shop/butik{query}")).text
        found += re.findall(r'class="name">(.*?)<', html)
        query = link(html, r'rel="next"\s+href="(.*?)"')
    return found


async def test_the_switch_and_a_suspension_act_at_once_in_another_process(api, test_database):
    paths = ["/shop/butik", f"/shop/butik/products/{api.product['id']}", "/shop/butik/basket"]
    async with running(settings_for(test_database)) as other:

        async def statuses():
            return {(await other.get(path)).status_code for path in paths}

        assert await statuses() == {200}
        await api.must("PUT", "/storefront", {"enabled": False})
        assert await statuses() == {404}
        await api.must("PUT", "/storefront", {"enabled": True})
        assert await statuses() == {200}
        await test_database.execute("UPDATE tenants SET status = 'suspended'")
        assert await statuses() == {404}
        off = await other.get("/shop/butik")
        unknown = await other.get("/shop/nobody")
        assert off.json()["detail"] == unknown.json()["detail"]


@pytest.mark.quick
async def test_a_product_shows_prices_and_resized_photos_but_no_stock_or_cost(api):
    photo = BytesIO()
    Image.new("RGB", (3000, 1500), "navy").save(photo, "PNG")
    url = f"{api.base}/products/{api.product['id']}/images"
    headers = api.key | {"content-type": "image/png"}
    assert (await api.http.post(url, content=photo.getvalue(), headers=headers)).is_success

    html = (await api.http.get(f"/shop/butik/products/{api.product['id']}")).text

    for shown in ("Mulai Rp185.000", "Beli 6 atau lebih", "Rp160.000", "Ukuran", "&lt;b&gt;adem"):
        assert shown in html
    assert not re.search(r"\b(7\.?351|91\.?234)\b", html.replace(api.product["id"], ""))
    preview = urlsplit(link(html, r'og:image"\s+content="(.*?)"')).path
    assert Image.open(BytesIO((await api.http.get(preview)).content)).size == (1000, 500)
    for bad in (preview.replace("large", "huge"), preview.replace(".png", ".jpg")):
        assert (await api.http.get(bad)).status_code == 404


async def test_a_product_names_its_deposit_and_its_old_link_leads_into_the_shop(api):
    for deposit, shown in (({"percent": 50}, "(DP): 50%"), ({"amount": 20_000}, "Rp20.000 per")):
        variants = [{"sku": f"K{len(shown)}", "price": rupiah(90_000), "track_stock": False}]
        body = {"name": "Kue", "deposit": deposit, "variants": variants}
        product = await api.must("POST", "/products", body)
        assert shown in (await api.http.get(f"/shop/butik/products/{product['id']}")).text

    await api.must("DELETE", f"/products/{api.product['id']}")
    for method in ("GET", "POST"):
        gone = await api.http.request(method, f"/shop/butik/products/{api.product['id']}")
        assert gone.status_code == 404
        assert link(gone.text, r'href="([^"]*)">Lihat produk') == "/shop/butik"


async def test_paging_reaches_each_product_on_sale_once(api, test_database):
    for number in range(30):
        variants = [{"sku": f"H{number}", "price": rupiah(30_000), "stock": 0}]
        body = {"name": f"Hijab {number}", "category": "Hijab & Ciput", "variants": variants}
        await api.must("POST", "/products", body)
    await test_database.execute("UPDATE products SET active = false WHERE name = 'Hijab 3'")
    await test_database.execute("UPDATE variants SET active = false WHERE sku = 'H4'")

    hijabs = [f"Hijab {number}" for number in reversed(range(30)) if number not in (3, 4)]
    assert await names(api, "?") == [*hijabs, "Gamis Aisyah"]
    assert await names(api, "?category=Hijab+%26+Ciput") == hijabs
    assert await names(api, "?q=gamis") == ["Gamis Aisyah"]
    assert await names(api, "?category=nothing") == []


async def test_the_owners_choices_come_first_and_products_without_a_photo_last(api, test_database):
    ids = []
    for number in range(54):
        variants = [{"sku": f"H{number}", "price": rupiah(30_000), "stock": 1}]
        body = {"name": str(number), "category": "Hijab", "variants": variants}
        body["images"] = [] if number % 2 else ["demo/a.jpg"]
        ids.append((await api.must("POST", "/products", body))["id"])
    _, owner = await console_member(test_database, api.shop)
    chosen = {"enabled": True, "first_products": [ids[1], api.product["id"], ids[50], ids[3]]}
    await api.must("PUT", "/storefront", chosen)

    for action in (ids[50], f"{ids[3]}?to_top=false"):
        await api.http.post(f"/console/settings/storefront/first/{action}", headers=owner)

    others = [str(n) for n in (*range(52, -1, -2), *range(53, 1, -2)) if n != 50]
    assert await names(api, "?") == ["50", "1", "Gamis Aisyah", *others]
    assert await names(api, "?category=Hijab") == ["50", "1", *others]
    saved = await api.must("PUT", "/storefront", {"enabled": True})
    assert saved["first_products"] == [ids[50], ids[1], api.product["id"]]


@pytest.mark.quick
@pytest.mark.parametrize(
    ("address", "city"), [("Jl. Melati 7, Coblong, Bandung", "Bandung"), ("Jl. Melati 7", "")]
)
async def test_the_page_shows_no_street_unless_she_chooses(api, test_database, address, city):
    await test_database.execute(
        "UPDATE tenants SET version = version + 1, profile = profile || jsonb_build_object("
        "'address', $1::text, 'about', 'Butik di jl melati 7')",
        address,
    )
    await api.must("PUT", "/storefront", {"enabled": True})
    for path in ("", "/basket", f"/products/{api.product['id']}"):
        html = (await api.http.get(f"/shop/butik{path}")).text
        assert ("melati" in html.lower(), "Coblong" in html, city in html) == (False, False, True)

    await api.must("PUT", "/storefront", {"enabled": True, "shows_address": True})
    assert address in (await api.http.get("/shop/butik")).text


async def test_the_owner_shows_a_city_and_a_logo(api, test_database):
    settings = "/console/settings/storefront"
    _, owner = await console_member(test_database, api.shop)
    await test_database.execute(
        "UPDATE tenants SET version = version + 1, profile = profile || jsonb_build_object("
        "'address', 'Jl. Melati 7', 'about', 'Butik di Jl. Melati 7')"
    )

    def save(logo, **fields):
        files = {"logo": ("logo.jpg", logo)} if logo else None
        return api.http.post(f"{settings}/upload", data=fields, files=files, headers=owner)

    assert field_errors(await save(b"<svg>", city="Bogor")).keys() == {"logo"}
    await save(JPEG)
    await save(None, city="Bandung")

    assert "Melati" not in await text_of(api.http, settings, owner)
    for path in ("", "/basket", f"/products/{api.product['id']}"):
        html = (await api.http.get(f"/shop/butik{path}")).text
        assert ("Melati" in html, "Bandung" in html) == (False, True)
        assert (await api.http.get(link(html, r'<img src="(.*?)"'))).status_code == 200
    await save(None, remove_logo="true")
    assert (await api.must("GET", "/storefront"))["logo"] == ""
    stored = await api.http.put(f"{api.base}/storefront/logo", content=JPEG, headers=api.key)
    assert (await api.http.get(f"/media/{stored.json()['logo']}")).status_code == 200
    assert (await api.must("PUT", "/storefront", {"enabled": True, "logo": ""}))["logo"] == ""


@pytest.mark.quick
async def test_the_basket_keeps_the_terms_and_opens_whatsapp_with_its_message(api):
    wrap = {"name": "Bungkus", "required": True}
    wrap["choices"] = [{"name": "Kado", "surcharge": rupiah(5_000)}]
    body = a_dress() | {"name": "Tunik", "min_quantity": 3, "option_groups": [wrap]}
    body["variants"] = [each | {"sku": f"T{each['sku']}"} for each in body["variants"]]
    url = f"/shop/butik/products/{(await api.must('POST', '/products', body))['id']}"

    async def add(colour, size, quantity, option=option_code("Bungkus", "Kado")):  # noqa: B008
        form = {"axis0": colour, "axis1": size, "quantity": quantity, "option0": option}
        return await api.http.post(url, data=form, follow_redirects=True)

    refused = [("Sage", "L", 1), ("Pink", "M", 1), ("Navy", "M", 10_001), ("Navy", "M", 1, "")]
    assert {(await add(*each)).status_code for each in refused} == {422}
    too_few = (await add("Navy", "M", 2)).text
    assert "Minimal pesan: 3" in too_few
    assert "?text=" not in too_few
    html = (await add("Sage", "S", 4)).text

    assert "Rp990.000" in html
    order = urlsplit(link(html, r'href="([^"]*\?text=.*?)"'))
    assert (order.netloc, order.path) == ("wa.me", "/628123456789")
    cart = read_basket_message(parse_qs(order.query)["text"][0], slug="butik")
    options = ("Bungkus: Kado",)
    assert cart.items == (
        CartItem(sku="TGA-Navy-M", name="Tunik, Navy / M", quantity=2, options=options),
        CartItem(sku="TGA-Sage-S", name="Tunik, Sage / S", quantity=4, options=options),
    )
    emptied = await api.http.post("/shop/butik/basket", follow_redirects=True)
    assert "masih kosong" in emptied.text
    gone = f"basket=junk|{'a' * 32}.{'b' * 32}:1"
    lost = await api.http.get("/shop/butik/basket", headers={"cookie": gone})
    assert "tidak dijual" in lost.text


async def test_a_flood_is_refused_and_the_api_still_answers(api):
    for _ in range(200):
        if (answer := await api.http.get("/shop/butik?q=gamis")).status_code != 200:
            break

    assert (answer.status_code, answer.headers["retry-after"]) == (429, "1")
    assert (await api.must("GET", "/storefront"))["enabled"]


async def test_a_large_minimum_fits_the_basket_and_an_outdated_quantity_price_is_hidden(api):
    steps = [{"min_quantity": 300, "price": rupiah(4_500)}]
    box = {"sku": "BOX", "price": rupiah(4_000), "track_stock": False, "quantity_prices": steps}
    body = {"name": "Kotak", "min_quantity": 200, "variants": [box]}
    url = f"/shop/butik/products/{(await api.must('POST', '/products', body))['id']}"
    assert "Rp4.500" not in (await api.http.get(url)).text

    basket = await api.http.post(url, data={"quantity": 200}, follow_redirects=True)
    form = {"line": link(basket.text, r'name="line"\s+value="(.*?)"'), "quantity": 250}
    basket = await api.http.post("/shop/butik/basket", data=form, follow_redirects=True)
    assert "Rp1.000.000" in basket.text


async def test_an_address_with_a_null_character_is_no_server_error(api):
    for path in ("butik?category=%00", "butik?q=a%00b", "bu%00tik", "butik/images/small/a%00"):
        assert (await api.http.get(f"/shop/{path}")).status_code < 500, path


async def test_a_sale_strikes_out_the_regular_price(api):
    sale = {"price": rupiah(150_000), "last_day": "2099-12-31"}
    await api.must(
        "POST", "/products/bulk-update", {"variants": [{"sku": "GA-Navy-S", "sale": sale}]}
    )
    for path in ("/shop/butik", f"/shop/butik/products/{api.product['id']}"):
        page = (await api.http.get(path)).text
        assert "Rp150.000" in page
        assert "<s>Rp185.000</s>" in page
        assert "Promo sampai 31 Des 2099" in page
    assert re.findall(r'"sale": (\d)', page) == ["0", "1", "1", "1", "1", "1"]


async def test_a_name_that_the_file_system_refuses_is_not_found(api):
    for route in ("/shop/butik/images/small", "/media", "/static"):
        for name in ("a" * 300, "é" * 200, "a/" * 2500 + "b"):
            assert (await api.http.get(f"{route}/{name}.jpg")).status_code == 404


SAUCE = option_code("Bumbu", "Kuning")
FISH_FORM = {"axis0": "Kiloan", "quantity": "0,25", "option0": SAUCE, f"count-{SAUCE}": "2"}


async def page_of(api, body):
    return f"/shop/butik/products/{(await api.must('POST', '/products', body))['id']}"


async def test_fractions_packs_and_counts_are_priced_and_written_into_the_message(api):
    url = await page_of(api, a_fish())
    assert "Mulai Rp40.000/kg" in (await api.http.get("/shop/butik")).text
    html = (await api.http.get(url)).text
    for shown in ("kelipatan 0,05 kg", "2 kg atau lebih", "Rp38.000/kg", "Isi 5 kg", "tepat 2"):
        assert shown in html

    await api.http.post(url, data=FISH_FORM)
    await api.http.post(url, data=FISH_FORM | {"axis0": "Box", "quantity": "2"})
    html = (await api.http.get("/shop/butik/basket")).text

    assert re.findall("<strong>(Rp.*?)<", html) == ["Rp18.000", "Rp376.000", "Rp394.000"]
    order = urlsplit(link(html, r'href="([^"]*\?text=.*?)"'))
    assert parse_qs(order.query)["text"][0].splitlines()[2:5] == [
        "0,25 kg x Nila, Kiloan [#NILA]",
        "+ 2 x Bumbu: Kuning",
        "2 box x Nila, Box [#NILA-BOX]",
    ]

    form = {"line": link(html, r'name="line"\s+value="(.*?)"'), "quantity": "0,33"}
    refused = await api.http.post("/shop/butik/basket", data=form)
    assert (refused.status_code, 'value="0,33"' in refused.text) == (422, True)
    assert "?text=" not in refused.text
    await api.http.post("/shop/butik/basket", data=form | {"quantity": "2.5"})
    assert "Rp103.000" in (await api.http.get("/shop/butik/basket")).text


async def test_a_refused_quantity_or_count_names_its_cause_and_stays_typed(api):
    url = await page_of(api, a_fish())
    for change, cause in (
        ({"quantity": "0,33"}, "0,35 kg"),
        ({"quantity": "0"}, "lebih dari 0"),
        ({"quantity": "banyak"}, "1/4"),
        ({"quantity": "999999"}, "paling banyak"),
        ({"axis0": "Box"}, "utuh|bulat"),
        ({f"count-{SAUCE}": "3"}, "tepat 2"),
        ({f"count-{SAUCE}": "0"}, "1 sampai 99"),
    ):
        form = FISH_FORM | change
        refused = await api.http.post(url, data=form)

        assert (refused.status_code, "set-cookie" in refused.headers) == (422, False)
        assert re.search(cause, link(refused.text, "autofocus>(.*?)<"))
        for name in ("quantity", f"count-{SAUCE}"):
            assert link(refused.text, rf'name="{name}"\s+value="(.*?)"') == form[name]


async def test_goods_that_are_not_counted_sell_unless_they_are_sold_out_today(api):
    dish = {"price": rupiah(15_000), "stock_mode": "not_counted"}
    soto = await page_of(api, {"name": "Soto", "variants": [dish | {"sku": "SOTO"}]})
    body = {"name": "Rawon", "variants": [dish | {"sku": "RAWON"}]}
    rawon = await api.must("POST", "/products", body)
    path = f"/products/{rawon['id']}"
    variant = f"{path}/variants/{rawon['variants'][0]['id']}"
    await api.must("PATCH", variant, {"sold_out_today": True})

    listing = (await api.http.get("/shop/butik")).text
    assert re.findall('class="badge.*?>(.*?)<', listing) == ["Habis hari ini"]
    assert (await api.http.post(soto, data={"quantity": 40})).status_code == 303
    assert (await api.http.post(f"/shop/butik{path}", data={"quantity": 1})).status_code == 422


async def test_a_cookie_without_counts_or_fractions_keeps_its_meaning(api):
    key = f"{api.product['id']}.{api.product['variants'][0]['id']}".replace("-", "")

    basket = await api.http.get("/shop/butik/basket", headers={"cookie": f"basket={key}:2"})

    assert "Rp370.000" in basket.text
    assert basket.cookies["basket"] == f"{key}:2"


async def test_a_minimum_counts_a_packs_content_that_is_off_sale(api):
    fish = await api.must("POST", "/products", a_fish() | {"min_quantity": 10})
    path = f"/products/{fish['id']}"
    await api.must("PATCH", f"{path}/variants/{fish['variants'][0]['id']}", {"active": False})
    html = (await api.http.get(f"/shop/butik{path}")).text
    assert "10 kg" in html
    assert link(html, r'name="quantity"\s+value="(.*?)"') == "1"

    one_box = FISH_FORM | {"axis0": "Box", "quantity": "1"}
    for can_order in (False, True):
        await api.http.post(f"/shop/butik{path}", data=one_box)
        assert ("?text=" in (await api.http.get("/shop/butik/basket")).text) == can_order
