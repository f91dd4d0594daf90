"""Meta's report of a reviewed template, and the sweep that makes up for a lost one."""

from datetime import timedelta
from functools import partial

import pytest_asyncio

from commerce_agent.application.services.whatsapp_templates import WhatsAppTemplateService
from commerce_agent.application.tasks import TEMPLATE_SYNC_TASK
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from commerce_agent.infrastructure.whatsapp_cloud import GraphClients, MetaTemplateCatalog
from shared.messaging.port import Route
from shared.security.crypto import KeyRing
from tests.support import rows
from tests.support.fakes.fake_meta_templates import FakeMetaTemplates


@pytest_asyncio.fixture(loop_scope="session")
async def meta():
    async with FakeMetaTemplates() as server:
        yield server


async def test_the_sweep_finds_a_template_and_the_webhook_updates_its_state(shop, meta):
    graph = GraphClients(KeyRing(rows.MASTER_KEY), (meta.host,), timedelta(seconds=5))
    uow = partial(SqlUnitOfWork, shop.chat_env.work.database)
    templates = WhatsAppTemplateService(uow, MetaTemplateCatalog(graph))
    shop.chat_env.container.routes[TEMPLATE_SYNC_TASK] = Route(handle=templates.handle)
    meta.add("siap", [{"type": "BODY", "text": "Sudah siap."}], status="PENDING")

    assert await shop.chat_env.container.sweeper.sync_templates() == 1
    await shop.chat_env.drain()
    assert [each.status for each in await templates.list(shop.chat_env.tenant)] == ["pending"]

    meta.review("siap", "APPROVED")
    value = {"event": "APPROVED", "message_template_id": 1, "message_template_name": "siap"}
    await shop.post({"field": "message_template_status_update", "value": value})
    assert [each.status for each in await templates.list(shop.chat_env.tenant)] == ["approved"]
