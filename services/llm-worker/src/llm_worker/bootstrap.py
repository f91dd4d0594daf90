"""The composition root of the LLM worker."""

import random
from collections.abc import AsyncIterator, Mapping, Sequence
from contextlib import asynccontextmanager
from dataclasses import dataclass
from datetime import timedelta
from functools import partial

import shared.jobs
from llm_worker.application.services.processing_service import ProcessingService
from llm_worker.domain.value_objects.preset import service_hosts
from llm_worker.domain.value_objects.provider import ProviderType
from llm_worker.infrastructure.cache.breaker_status import BreakerStatusPublisher
from llm_worker.infrastructure.cache.job_notifier import CacheJobNotifier
from llm_worker.infrastructure.cache.text_deltas import text_deltas
from llm_worker.infrastructure.job_files import MediaJobFiles
from llm_worker.infrastructure.llm.circuit_breaker import CircuitBreakerRegistry
from llm_worker.infrastructure.llm.guards import ResilienceState
from llm_worker.infrastructure.llm.langgraph_runner import LangGraphRunner
from llm_worker.infrastructure.llm.llm_factory import LLMFactory, switch_tracing_off
from llm_worker.infrastructure.llm.model_call import ModelCaller, breaker_config
from llm_worker.infrastructure.llm.probe import ModelProbe
from llm_worker.infrastructure.persistence.jobs import SqlJobStore
from llm_worker.infrastructure.persistence.llm_settings import SqlLLMSettingsSource
from llm_worker.infrastructure.persistence.template_versions import SqlTemplateVersions
from llm_worker.interface.handlers import probe_handler
from llm_worker.interface.handlers.message_handler import RUN_LIMIT, MessageHandler, RunningJobs
from llm_worker.interface.handlers.probe_handler import ProbeHandler
from shared.cache.open import open_cache
from shared.config.settings import LlmSettings, PlatformSettings
from shared.media.open import open_media
from shared.messaging.platform import QueueRuntime, open_queue_runtime
from shared.messaging.port import Route
from shared.security.crypto import KeyRing
from shared.security.outbound import safe_transport
from shared.security.transport import CheckedTransport

_MARGIN = timedelta(minutes=1)
"""Extra time for the work that a job does before and after its model calls."""


@dataclass(frozen=True, slots=True)
class Models:
    """The process-wide objects that call models."""

    factory: LLMFactory
    circuits: CircuitBreakerRegistry
    caller: ModelCaller


@dataclass(frozen=True, slots=True)
class Container:
    work: QueueRuntime
    models: Models
    routes: Mapping[str, Route]


@asynccontextmanager
async def open_models(
    settings: LlmSettings, *, allow_hosts: Sequence[str], guards: ResilienceState | None = None
) -> AsyncIterator[Models]:
    """Create the model clients and their caller, for this worker or the commerce agent.

    Imports the SDK of each provider that has a key, so that the first request is not delayed.
    ``allow_hosts`` is OUTBOUND_ALLOW_HOSTS: the private addresses that a ``base_url`` may name.
    Pass ``guards`` to share breakers and limits between services in one process.
    """
    switch_tracing_off()
    factory = LLMFactory(settings, transport=lambda: model_transport(allow_hosts))
    guards = guards or ResilienceState()
    guards.circuits.config = breaker_config(settings)
    guards.limiter.limit = settings.llm_provider_concurrency
    for provider in _configured_providers(settings):
        await factory.load(provider)
    try:
        caller = ModelCaller(
            factory, guards.circuits, settings, limiter=guards.limiter, budgets=guards.budgets
        )
        yield Models(factory, guards.circuits, caller)
    finally:
        await factory.aclose()


def model_transport(allow_hosts: Sequence[str]) -> CheckedTransport:
    """Return the HTTP transport for one provider, without a connection limit.

    LLM_PROVIDER_CONCURRENCY already limits calls. Time spent waiting for a pooled connection would
    look like a slow model and could open its circuit.
    """
    # providers' own hosts need no check, so a proxy gets them by name, also without local DNS
    return safe_transport([*allow_hosts, *service_hosts()], max_connections=None)


@asynccontextmanager
async def build(
    settings: PlatformSettings, guards: ResilienceState | None = None
) -> AsyncIterator[Container]:
    """Open the worker's resources and close them on exit. For ``guards`` see `open_models`.

    Raises:
        WeakKey: MASTER_KEY is missing or invalid.
        DatabaseUnavailable: the database cannot be reached.
    """
    keys = KeyRing.from_settings(settings.security)
    async with (
        open_queue_runtime(settings) as work,
        open_cache(settings.cache) as cache,
        open_models(
            settings.llm, allow_hosts=settings.security.outbound_allow_hosts, guards=guards
        ) as models,
        BreakerStatusPublisher(cache, models.circuits, "llm-worker").running(),
        RunningJobs(SqlJobStore(work.database)).watched() as running,
    ):
        probe = ProbeHandler(
            work.database,
            cache,
            ModelProbe(work.database, keys, models.caller, models.circuits, models.factory),
        )
        jobs = MessageHandler(
            store=running.store,
            news=CacheJobNotifier(cache),
            processing=ProcessingService(
                SqlLLMSettingsSource(work.database, keys),
                LangGraphRunner(models.caller, may_decline=settings.llm.job_refusal_is_result),
                versions=SqlTemplateVersions(work.database),
                files=MediaJobFiles(open_media(settings.http.media_dir, settings.bucket)),
            ),
            running=running,
            streams=partial(text_deltas, cache),
            rng=random.Random(),
        )
        routes = {
            probe_handler.KIND: Route(handle=probe),
            shared.jobs.RUN: Route(
                handle=jobs, give_up=SqlJobStore.give_up, deadline=RUN_LIMIT + _MARGIN
            ),
        }
        yield Container(work, models, routes)


def _configured_providers(settings: LlmSettings) -> list[ProviderType]:
    providers = [ProviderType.OFFLINE]
    if settings.openai_api_key is not None:
        providers.append(ProviderType.OPENAI)
    if settings.anthropic_api_key is not None:
        providers.append(ProviderType.ANTHROPIC)
    return providers
