"""PATCH keeps the nested fields that are left out."""

from tests.support.gateway.app import a_key


async def test_a_profile_changes_field_by_field(http, gateway_db, shop):
    key = await a_key(gateway_db, shop)
    profile = {
        "about": "Kopi.",
        "address": "Jl. Braga 1",
        "hours": "08-20",
        "persona": "",
        "policies": ["No refunds."],
        "links": ["https://kopi.example"],
    }
    for sent, changed in (
        (profile, {}),
        ({"persona": "Ramah."}, {"persona": "Ramah."}),
        ({}, {}),
        ({"about": "", "links": []}, {"about": "", "links": []}),
        ({"hours": None, "policies": None}, {"hours": "", "policies": []}),
    ):
        answer = await http.patch(
            f"/v1/crm/tenants/{shop.slug}", json={"profile": sent}, headers=key
        )
        profile = profile | changed
        assert answer.json()["profile"] == profile


async def test_a_variant_keeps_its_other_attributes_and_its_currency(http, gateway_db, shop):
    key = await a_key(gateway_db, shop)
    products = f"/v1/crm/tenants/{shop.slug}/products"
    variant = {"sku": "A", "price": {"amount": 1, "currency": "IDR"}, "attributes": {"size": "M"}}
    made = (
        await http.post(products, json={"name": "Kaos", "variants": [variant]}, headers=key)
    ).json()
    url = f"{products}/{made['id']}/variants/{made['variants'][0]['id']}"
    for body, attributes in (
        ({"price": {"amount": 5}}, {"size": "M"}),
        ({"attributes": {"colour": "red"}}, {"size": "M", "colour": "red"}),
        ({"attributes": {"size": None}}, {"colour": "red"}),
        ({"attributes": {}}, {}),
    ):
        (changed,) = (await http.patch(url, json=body, headers=key)).json()["variants"]
        assert changed["attributes"] == attributes
        assert changed["price"] == {"amount": 5, "currency": "IDR"}


async def test_no_other_patch_body_has_a_nested_object(http):
    """One that gets one must merge it, and get a test above."""
    document = (await http.get("/openapi.json")).json()
    schemas = document["components"]["schemas"]

    def resolved(schema):
        return schemas[schema["$ref"].rpartition("/")[2]] if "$ref" in schema else schema

    bodies = [
        resolved(path["patch"]["requestBody"]["content"]["application/json"]["schema"])
        for path in document["paths"].values()
        if "patch" in path
    ]
    nested = {
        name
        for body in bodies
        for name, field in body["properties"].items()
        if any(resolved(each).get("type") == "object" for each in field.get("anyOf", [field]))
    }
    replaced_whole = {
        "amount_off",
        "cost",
        "deposit",
        "fee",
        "max_discount",
        "min_spend",
        "pack",
        "sale",
    }
    assert nested == {"profile", "attributes", "price", "fields", "unit"} | replaced_whole
