"""Opt-in: every request to Meta is valid by the OpenAPI document at ``TEST_META_OPENAPI``.

The document is ``business-messaging-api_v23.0.yaml`` of github.com/facebook/openapi.
"""

import json
import os
import re
from base64 import b64encode
from pathlib import Path

import pytest
import pytest_asyncio
import yaml
from jsonschema import Draft202012Validator, ValidationError

from tests.support.fakes import fake_meta
from tests.support.fakes.fake_meta_templates import FakeMetaTemplates
from tests.support.fakes.meta_webhooks import message, text
from tests.support.images import qr_file

DOCUMENT = os.environ.get("TEST_META_OPENAPI")
GRAPH_WIDE_PARAMETERS = {"fields", "limit", "after", "appsecret_proof"}
"""The Graph API takes these everywhere, and the document declares them only on some paths."""
NEWER_FIELDS = {"biz_opaque_callback_data", "typing_indicator"}
"""Meta documents these, but the schemas of v23.0 omit them."""
FILE = {"data": b64encode(b"bytes").decode()}
ATTACHMENTS = (
    {"type": "image", "mimetype": "image/png", "data": b64encode(qr_file("RGB PNG")).decode()},
    {"type": "image", "path": "shop/products/not-on-this-machine.jpg"},
    FILE | {"type": "voice", "mimetype": "audio/ogg"},
    FILE | {"type": "video", "mimetype": "video/mp4"},
    FILE | {"type": "document", "mimetype": "application/pdf", "filename": "nota.pdf"},
    {"type": "location", "latitude": -6.9, "longitude": 107.6},
)


class MetaDocument:
    def __init__(self, path):
        self.root = yaml.load(Path(path).read_text(), Loader=yaml.CSafeLoader)

    def resolve(self, value):
        while "$ref" in value:
            _, *steps = value["$ref"].split("/")
            value = self.root
            for step in steps:
                value = value[step]
        return value

    def validate(self, call):
        """Validate a request and return its operation."""
        template = _template_of(call.path)
        item = self.root["paths"][template]
        operation = item[call.method.lower()]
        listed = [*item.get("parameters", ()), *operation.get("parameters", ())]
        self._validate_parameters(call, template, [self.resolve(each) for each in listed])
        if call.body:
            media_type = call.headers["content-type"].partition(";")[0]
            schema = self.resolve(operation["requestBody"])["content"][media_type]["schema"]
            if call.json is None:
                assert schema["properties"].keys() <= fake_meta.form_of(call).keys()
            elif template.endswith("/messages"):
                self.validate_message(call.json)
            else:
                self._check(call.json, schema)
        else:
            assert not operation.get("requestBody", {}).get("required")
        return f"{call.method} {template.removeprefix('/{Version}/')}"

    def validate_message(self, body):
        """Validate the body of ``/messages`` against the schema of its type.

        Each of those joins two objects with ``allOf`` and closes one, which no message satisfies,
        so the two are merged. A read receipt has a schema that the path does not name.
        """
        schemas = self.root["components"]["schemas"]
        if "status" in body:
            parts = [schemas["MarkMessageRequestPayload"]]
        else:
            name = schemas["Message"]["discriminator"]["mapping"][body["type"]]
            parts = [self.resolve(part) for part in self.resolve({"$ref": name})["allOf"]]
        merged = {
            "properties": {key: each for part in parts for key, each in part["properties"].items()},
            "required": [key for part in parts for key in part["required"]],
            "additionalProperties": False,
        }
        # ``recipient`` replaces ``to`` for users without a number, who are newer than the document.
        known = {
            "to" if key == "recipient" else key: body[key] for key in body.keys() - NEWER_FIELDS
        }
        self._check(known, merged)

    def _validate_parameters(self, call, template, declared):
        names = (step.strip("{}") for step in template.split("/"))
        given = {
            "path": dict(zip(names, call.path.split("/"), strict=False)),
            "query": call.query,
            "header": {"Authorization": call.headers["authorization"]},
        }
        for parameter in declared:
            value = given[parameter["in"]].get(parameter["name"])
            if value is not None:
                is_integer = parameter["schema"].get("type") == "integer"
                self._check(int(value) if is_integer else value, parameter["schema"])
            elif parameter.get("required"):
                assert parameter["name"].lower() in call.headers, parameter["name"]
        if "{Media-URL}" not in template:
            assert call.query.keys() <= {each["name"] for each in declared} | GRAPH_WIDE_PARAMETERS

    def _check(self, value, schema):
        Draft202012Validator(schema | {"components": self.root["components"]}).validate(value)


def _template_of(path):
    if path.startswith("/whatsapp_business/"):
        return "/{Version}/{Media-URL}"
    path = path.replace(fake_meta.PHONE_NUMBER_ID, "{Phone-Number-ID}")
    path = path.replace(fake_meta.BUSINESS_ACCOUNT_ID, "{WABA-ID}")
    return re.sub(r"/\d+$", "/{Media-ID}", re.sub(r"^/v[\d.]+", "/{Version}", path))


@pytest_asyncio.fixture(loop_scope="session")
async def meta():
    async with FakeMetaTemplates() as server:
        yield server


async def manage_templates(shop):
    """Create, list and delete templates, and return the payload that sends an approved one."""
    path = f"/v1/crm/tenants/{shop.chat_env.tenant}/whatsapp-templates"
    channel = {"channel_id": shop.channel["id"]}
    draft = {"name": "promo", "language": "id", "body": "Halo {{name}}, ada menu baru di toko."}
    created = await shop.api("POST", path, json=channel | draft)
    await shop.api("POST", f"{path}/sync", json=channel)
    await shop.api("DELETE", f"{path}/{created.json()['id']}")
    shop.meta.add("siap", [{"type": "BODY", "text": "Halo {{1}}, pesanan siap."}])
    values = [{"type": "body", "parameters": [{"type": "text", "text": "Ani"}]}]
    return {"type": "template", "name": "siap", "language": "id", "components": values}


async def make_every_request(shop):
    await shop.api("POST", f"/{shop.channel['id']}/register", json={"pin": fake_meta.PIN})
    await shop.chat(text("halo", sender=None))
    await shop.chat(message("image", {"id": shop.meta.add_media(b"\xff\xd8\xff", "image/jpeg")}))
    for count in (2, 5):
        await shop.notify(choices=[{"id": str(n), "title": f"Pilihan {n}"} for n in range(count)])
    for media in (*ATTACHMENTS, await manage_templates(shop)):
        send_id = await shop.notify()
        await shop.db.execute(
            "UPDATE sends SET media = $2, reply_to = 'wamid.Q' WHERE id = $1",
            send_id,
            json.dumps(media),
        )
        await shop.send_all()
    assert await shop.chat_env.count("sends", "state <> 'sent'") == 0


@pytest.mark.skipif(not DOCUMENT, reason="set TEST_META_OPENAPI to Meta's OpenAPI document")
async def test_every_request_matches_metas_openapi_document(shop):
    document = MetaDocument(DOCUMENT)
    await make_every_request(shop)

    operations = {document.validate(call) for call in shop.meta.calls}

    assert operations == {
        "GET {Phone-Number-ID}",
        "POST {Phone-Number-ID}/register",
        "POST {Phone-Number-ID}/messages",
        "POST {Phone-Number-ID}/media",
        "GET {Media-ID}",
        "GET {Media-URL}",
        "GET {WABA-ID}/phone_numbers",
        "POST {WABA-ID}/subscribed_apps",
        "GET {WABA-ID}/message_templates",
        "POST {WABA-ID}/message_templates",
        "DELETE {WABA-ID}/message_templates",
    }
    kinds = {"text", "interactive", "image", "audio", "video", "document", "location", "template"}
    assert {each.json["type"] for each in shop.meta.sent} == kinds
    for broken in ({"text": {"message": "halo"}}, {"recipient_type": "all"}, {"surprise": 1}):
        with pytest.raises(ValidationError):
            document.validate_message(shop.meta.sent[0].json | broken)
