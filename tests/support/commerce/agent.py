"""A coffee shop with the real agent over the real database; a test chooses only the model."""

from collections.abc import AsyncIterator, Callable, Mapping
from contextlib import AbstractAsyncContextManager, aclosing, asynccontextmanager
from functools import partial
from pathlib import Path
from typing import Any, TypeAlias

import pytest

from commerce_agent.application.services.catalogue import ProductService
from commerce_agent.application.services.conversations.conversation_service import (
    ConversationService,
)
from commerce_agent.application.services.custom_tools import CustomToolCaller
from commerce_agent.bootstrap import assemble
from commerce_agent.infrastructure.cache.announcements import CacheChangeNotifier
from commerce_agent.infrastructure.custom_tools import HttpToolEndpoints
from commerce_agent.infrastructure.llm.budgeted_model import BudgetedModel
from commerce_agent.infrastructure.llm.crm_langgraph_runner import CRMLangGraphRunner
from commerce_agent.infrastructure.llm.lost_reason import ask_lost_reason
from commerce_agent.infrastructure.llm.proposals.reader import ModelChatReader
from commerce_agent.infrastructure.persistence.catalogue.queries import SqlProductQueries
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from commerce_agent.wiring.agent import shop_agent
from commerce_agent.wiring.resources import ModelServices
from llm_worker.infrastructure.llm.circuit_breaker import CircuitBreakerRegistry
from llm_worker.infrastructure.llm.llm_factory import LLMFactory
from llm_worker.infrastructure.llm.model_call import ModelCaller
from llm_worker.infrastructure.persistence.llm_settings import SqlLLMSettingsSource
from shared.cache.memory import MemoryCache
from shared.config.settings import HttpSettings, LlmSettings, PlatformSettings, SecuritySettings
from shared.health.service_failures import service_watch
from shared.kernel.clock import utc_now
from shared.kernel.ids import new_id
from shared.media.folder import MediaFolder
from shared.messaging.platform import open_queue_runtime
from shared.security.crypto import KeyRing
from tests.support import rows
from tests.support.commerce.chat import ChatEnv, FakeServers, chat_settings
from tests.support.commerce.coffee_shop import a_menu
from tests.support.commerce.payments.shop import an_account
from tests.support.fakes.fake_biteship import sandbox_shipping
from tests.support.fakes.memory_provider import MemoryGateways, MemoryProvider
from tests.support.fakes.scripted_agent import ScriptedAgent
from tests.support.fakes.scripted_model import ScriptedModel
from tests.support.servers.postgres import TestDatabase

OpenShop: TypeAlias = Callable[..., AbstractAsyncContextManager[ChatEnv]]


@pytest.fixture
def provider() -> MemoryProvider:
    """Where customers of the shop pay."""
    return MemoryProvider()


@pytest.fixture
def gateways() -> MemoryGateways:
    return MemoryGateways({})


@pytest.fixture
def open_shop(
    test_database: TestDatabase, provider: MemoryProvider, gateways: MemoryGateways
) -> OpenShop:
    """``open_shop()`` answers with the offline model, ``open_shop(ScriptedModel(…))`` with that
    one. ``open_shop(model, env)`` is another worker of the same shop. ``resources`` go to
    ``assemble``."""

    @asynccontextmanager
    async def opened(
        model: ScriptedModel | None = None,
        before: ChatEnv | None = None,
        *,
        media_dir: Path | None = None,
        proof_reader=None,
        resources: Mapping[str, Any] | None = None,
        allow_hosts: tuple[str, ...] = (),
        **tenant: Any,
    ) -> AsyncIterator[ChatEnv]:
        settings = PlatformSettings(
            database=test_database.settings,
            security=SecuritySettings(master_key=rows.MASTER_KEY, outbound_allow_hosts=allow_hosts),
            conversation=chat_settings(),
            http=HttpSettings(media_dir=media_dir),
        )
        async with (
            open_queue_runtime(settings) as work,
            aclosing(HttpToolEndpoints(["127.0.0.1"])) as endpoints,
        ):
            keys = KeyRing(rows.MASTER_KEY)
            cache = MemoryCache()
            uow = partial(SqlUnitOfWork, work.database)
            if before is None:
                name = "offline" if model is None else "scripted"
                chosen = {"name": "Kopi Braga", "llm_config_name": name} | tenant
                tenant_id = await rows.a_tenant(test_database, **chosen)
                channel_id = await rows.a_channel(test_database, tenant_id)
                await _a_scripted_config(test_database)
                await ProductService(uow, utc_now).create_many(tenant_id, a_menu())
            else:
                tenant_id = before.tenant
                channel_id = before.channel
            account = await an_account(test_database, tenant_id)
            gateways.accounts[account.id] = (account, provider)
            conversations = ConversationService(uow, CacheChangeNotifier(cache))
            llm = LlmSettings(llm_max_retries=0)
            factory = LLMFactory(llm, transport=_no_network, scripted=lambda _: _given(model))
            caller = ModelCaller(factory, CircuitBreakerRegistry(), llm)
            models = SqlLLMSettingsSource(work.database, keys)
            agent = shop_agent(
                work.database,
                conversations,
                gateways,
                models,
                partial(CRMLangGraphRunner, caller),
                shipping=sandbox_shipping(work.database, keys),
                tool_caller=CustomToolCaller(uow, keys, endpoints, service_watch(work.database)),
            )
            servers = FakeServers()
            yield ChatEnv(
                db=test_database,
                work=work,
                container=assemble(
                    settings,
                    work,
                    keys,
                    cache,
                    conversations,
                    agent,
                    gateways,
                    servers,
                    models=ModelServices(
                        proof_reader=proof_reader,
                        lost_reasons=partial(
                            ask_lost_reason,
                            BudgetedModel(work.database, models, caller, is_spare=True),
                        ),
                        chat_reader=ModelChatReader(
                            database=work.database,
                            settings=models,
                            caller=caller,
                            executors=agent.executors,
                            products=SqlProductQueries(work.database),
                            media=MediaFolder(media_dir),
                        ),
                    ),
                    **(resources or {}),
                ),
                agent=ScriptedAgent(),
                server=servers.server,
                cache=cache,
                tenant=tenant_id,
                channel=channel_id,
            )

    return opened


async def ask(chat_env: ChatEnv, *texts: str, **more: Any) -> list[str]:
    """Write to the shop and let it answer; returns the bubbles of this answer."""
    before = len(await chat_env.bubbles())
    await chat_env.hears(*texts, **more)
    assert await chat_env.do(await chat_env.claim("conversation.turn")) == "done"
    return (await chat_env.bubbles())[before:]


async def _a_scripted_config(db: TestDatabase) -> None:
    await db.execute(
        "INSERT INTO llm_configs (id, name, provider, model, temperature, max_tokens)"
        " VALUES ($1, 'scripted', 'scripted', 'scripted-1', 0, 1024) ON CONFLICT DO NOTHING",
        new_id(),
    )


def _given(model: ScriptedModel | None) -> ScriptedModel:
    assert model is not None
    return model


def _no_network() -> Any:
    raise AssertionError("these models need no network")
