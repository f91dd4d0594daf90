"""Meta's Cloud API: the test number sends five messages to the named recipient."""

import re
from contextlib import nullcontext
from dataclasses import replace
from datetime import timedelta
from types import SimpleNamespace

import pytest

from commerce_agent.application.ports.channels import FileReference
from commerce_agent.domain.entities.channels.template import TemplateCategory, WhatsAppTemplate
from commerce_agent.domain.value_objects.whatsapp_templates import TemplateContent
from commerce_agent.infrastructure.whatsapp_cloud import (
    CloudChannelFiles,
    GraphCloudNumbers,
    MetaTemplateCatalog,
)
from shared.channels.choices import Choice, Choices
from shared.kernel.ids import new_id
from shared.security.outbound import open_client
from shared.whatsapp_cloud import send
from shared.whatsapp_cloud.graph import CloudAccount, GraphClient
from tests.support.images import qr_file
from tests.support.live.accounts import Refused

pytestmark = pytest.mark.parametrize("account", ["meta"], indirect=True)
TEXT = "AI Platform: make test-live"
CHANNEL = SimpleNamespace(id=new_id(), tenant_id=new_id())


def clients(graph):
    """Stand in for `GraphClients`, which reads the account from a stored channel."""
    return SimpleNamespace(open=lambda _tenant, _channel: nullcontext(graph))


@pytest.fixture
async def graph(account):
    """A client of Meta's test number. A token does not show its use, so Meta is asked first."""
    cloud = CloudAccount(
        phone_number_id=account.number_id,
        business_account_id=account.account_id,
        access_token=account.key,
        base_url=account.url,
    )
    async with open_client(account.hosts, timeout=timedelta(seconds=30)) as http:
        graph = GraphClient(http, cloud, timedelta(seconds=30))
        listed = await graph.request("GET", f"{account.account_id}/phone_numbers")
        # Meta also gives +1 555 numbers to real businesses, under their own names.
        if not any(
            (each["id"], each.get("verified_name")) == (account.number_id, "Test Number")
            and re.sub(r"\D", "", each["display_phone_number"]).startswith("1555")
            for each in listed["data"]
        ):
            raise Refused("LIVE_META_NUMBER_ID is not Meta's test number in LIVE_META_ACCOUNT_ID")
        yield graph


@pytest.fixture
async def picture(graph):
    """The id of an uploaded picture."""
    media_id = await send.CloudSender(graph).upload(qr_file("RGB PNG"), "image/png", "qr.png")
    yield media_id
    await graph.request("DELETE", media_id)


@pytest.fixture
async def template(graph):
    """A template that was submitted for review."""
    catalog = MetaTemplateCatalog(clients(graph))
    draft = WhatsAppTemplate.draft(
        tenant_id=CHANNEL.tenant_id,
        channel_id=CHANNEL.id,
        name=f"live_test_{new_id().hex[-8:]}",
        language="id",
        category=TemplateCategory.UTILITY,
        content=TemplateContent(body="Halo {{name}}, pesanan Anda sudah kami kirim hari ini."),
    )
    submitted = await catalog.submit(None, CHANNEL, draft)
    yield submitted
    await catalog.delete(None, CHANNEL, submitted)


async def test_the_number_may_send(graph):
    health = await GraphCloudNumbers(clients(graph)).read_health(None, CHANNEL)

    assert (health.problem, health.detail) == (None, None)
    assert health.phone, "the answer has no number"


async def test_a_template_a_text_buttons_and_a_location_are_accepted(graph, account):
    for content in (
        send.template_content("hello_world", "en_US", []),
        send.text_content(TEXT),
        send.choices_content(TEXT, Choices((Choice("yes", "Ya"), Choice("no", "Tidak")))),
        send.location_content(-6.91, 107.6, TEXT),
    ):
        sent = await send.CloudSender(graph).send(account.chat, content, callback_data="live")
        assert sent.startswith("wamid.")


async def test_a_picture_is_uploaded_downloaded_and_accepted(graph, picture, account):
    wanted = FileReference(chat=account.chat, native_id="", from_me=True, path=picture)
    content = send.media_content("image", {"id": picture}, caption=TEXT)

    downloaded = await CloudChannelFiles(clients(graph)).fetch(None, CHANNEL, wanted)

    assert downloaded[:4] == b"\x89PNG"
    assert (await send.CloudSender(graph).send(account.chat, content)).startswith("wamid.")


async def test_a_submitted_template_is_listed(graph, template):
    listed = await MetaTemplateCatalog(clients(graph)).list(None, CHANNEL)

    bodies = [each.content.body for each in listed if each.native_id == template.native_id]
    assert bodies == [template.content.body]


async def test_a_wrong_token_is_told_apart(graph, account):
    wrong = replace(graph, account=replace(graph.account, access_token=account.wrong_key))

    health = await GraphCloudNumbers(clients(wrong)).read_health(None, CHANNEL)

    assert health.problem == "token_refused"
