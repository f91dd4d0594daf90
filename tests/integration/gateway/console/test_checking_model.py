"""Choosing the checking model on ``/console/ai``."""


async def test_declining_choosing_and_returning_to_the_default(http, owner, gateway_db, shop):
    query = "SELECT checking_model, checking_off FROM tenants WHERE id = $1"
    for value, stored in (
        ("", (None, True)),
        ("default-fast", ("default-fast", False)),
        ("*", (None, False)),
    ):
        await http.post("/console/ai/check", data={"checker": value}, headers=owner)
        assert tuple((await gateway_db.fetch(query, shop.id))[0]) == stored
        page = (await http.get("/console/ai", headers=owner)).text
        assert f'<option value="{value}" selected' in page
        assert "notice warn" not in page.partition("/console/ai/check")[2].partition("</form>")[0]

    await gateway_db.execute("UPDATE tenants SET checking_model = 'gone' WHERE id = $1", shop.id)
    page = (await http.get("/console/ai", headers=owner)).text
    assert "notice warn" in page.partition("/console/ai/check")[2].partition("</form>")[0]
