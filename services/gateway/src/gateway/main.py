"""The gateway's application. Run `serve`, or give ``app`` to any ASGI server."""

import asyncio
import contextlib
import gc
from collections.abc import AsyncIterator, Mapping
from functools import partial
from typing import Any

if __name__ == "__main__":
    gc.disable()  # until the imports finish: collecting during them slows the start

import structlog
from fastapi import FastAPI
from starlette.types import ASGIApp, Lifespan, Receive, Scope, Send

from commerce_agent.domain.services.delivery.regions import load_regions
from gateway.application.public_urls import CLOUD_WEBHOOK_PREFIX, WAHA_WEBHOOK_PREFIX
from gateway.bootstrap import build
from gateway.infrastructure.heartbeat_url import call_monitor
from gateway.interface import error_pages, openapi
from gateway.interface.controllers.crm import webhook_controller
from gateway.interface.controllers.crm.payments import (
    webhook_controller as payment_webhook_controller,
)
from gateway.interface.controllers.whatsapp_cloud.webhook import CloudWebhook
from gateway.interface.http.compression import Compression
from gateway.interface.http.console_session import SignedOut, redirect_to_login
from gateway.interface.http.context import RequestContext
from gateway.interface.http.limits import RequestLimits
from gateway.interface.http.route_access import require_key_by_default
from gateway.interface.http.server import serve_http
from gateway.interface.http.standby import ReadOnlyOnStandby
from gateway.interface.http.stream_guard import StreamGuard
from gateway.interface.i18n.negotiation import PageLanguage
from gateway.interface.pages import VendoredFiles, register_forms
from gateway.interface.routes.api import include_routes
from gateway.wiring.container import Container
from shared.config.env_file import load_env_file
from shared.config.settings import PlatformSettings
from shared.messaging.cancellation import cancel_and_wait
from shared.messaging.heartbeats import beat_for_webhooks, record_gateway_start
from shared.observability import logging
from shared.observability.heartbeat import heartbeat
from shared.observability.process import run_service
from shared.standby.watch import watch_state
from shared.version import VERSION

log = structlog.get_logger()

SERVICE = "gateway"
_PRELOAD_DELAY_SECONDS = 10
"""Leaves the processor to the start of the other services."""


def create_app(
    settings: PlatformSettings, container: Container | None = None, *, watches_workers: bool = False
) -> ASGIApp:
    """Create the application. Without a ``container``, its lifespan builds one.

    Raises:
        SettingMissing, DatabaseUnavailable: from the lifespan, when it builds the container.
    """

    webhook = webhook_controller.WhatsAppWebhook()
    payment_webhook = payment_webhook_controller.PaymentWebhook()

    def state(container: Container) -> dict[str, object]:
        return {
            "container": container,
            "webhook": webhook,
            "payment_webhook": payment_webhook,
        }

    @contextlib.asynccontextmanager
    async def lifespan(_: FastAPI) -> AsyncIterator[dict[str, object]]:
        if container is not None:
            yield state(container)
            return
        async with (
            build(settings, asyncio.Event()) as own,
            _monitor(own) if watches_workers else contextlib.nullcontext(),
        ):
            yield state(own)

    api = create_api(lifespan)
    webhooks = {
        WAHA_WEBHOOK_PREFIX: webhook,
        payment_webhook_controller.PREFIX: payment_webhook,
        CLOUD_WEBHOOK_PREFIX: CloudWebhook(),
    }
    pages = PageLanguage(Compression(StreamGuard(api)))
    return _WebhookRouter(webhooks, RequestContext(RequestLimits(pages)))


def create_api(lifespan: Lifespan[FastAPI] | None = None) -> FastAPI:
    """Create the FastAPI application: every route but the webhooks, and the OpenAPI document."""
    api = FastAPI(
        title="AI Platform",
        version=VERSION,
        lifespan=lifespan,
        openapi_url=None,  # `openapi.install` serves it
        redirect_slashes=False,
        # The gateway has its own metrics and logs; probing for telemetry slows each request.
        telemetry={"tracing": False, "metrics": False, "logs": False},
    )
    api.add_middleware(ReadOnlyOnStandby)
    error_pages.install(api)
    api.add_exception_handler(SignedOut, redirect_to_login)
    openapi.install(api)
    include_routes(api)
    api.mount("/static", VendoredFiles(), name="static")
    require_key_by_default(api, public_paths=(openapi.PATH, "/static"))
    register_forms(api.routes)
    return api


class _WebhookRouter:
    """Route webhook paths to their own ASGI apps, and the rest, including lifespan, to the API."""

    def __init__(self, webhooks: Mapping[str, ASGIApp], api: ASGIApp) -> None:
        self._webhooks = tuple(webhooks.items())
        self._api = api

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] == "http":
            path: str = scope["path"]
            for prefix, webhook in self._webhooks:
                if path.startswith(prefix):
                    await webhook(scope, receive, send)
                    return
        await self._api(scope, receive, send)


async def serve(
    settings: PlatformSettings, stop: asyncio.Event, *, logs_setup_link: bool = False
) -> None:
    """Serve on HTTP_HOST and HTTP_PORT until ``stop``, then give open requests ten seconds.

    With ``logs_setup_link``, an installation without a shop logs the link that creates one.

    Raises:
        CannotListen: the address cannot be bound.
        SettingMissing, DatabaseUnavailable: from `build`.
    """
    async with build(settings, stop) as container:
        if logs_setup_link and (link := await container.setup.links.issue_first()):
            log.warning("setup_needed", hint="Open this link to create your shop", setup_link=link)
        app = create_app(settings, container)
        async with heartbeat(settings.observability.run_dir, SERVICE), _monitor(container):
            await serve_http(app, settings.http, stop)


@contextlib.asynccontextmanager
async def _monitor(container: Container) -> AsyncIterator[None]:
    """Expect the workers' heartbeats from now on, and run the background checks."""
    database = container.health.database
    settings = container.settings
    await record_gateway_start(database)
    async with watch_state(database):
        tasks = [
            asyncio.create_task(container.health.watch()),
            asyncio.create_task(beat_for_webhooks(database), name="heartbeat-webhooks"),
            asyncio.create_task(_preload_regions()),
        ]
        if url := settings.observability.heartbeat_url:
            tasks.append(
                asyncio.create_task(call_monitor(database, settings, url.get_secret_value()))
            )
        if settings.observability.metrics_port is not None:  # its requests run no checks
            tasks.append(asyncio.create_task(container.readiness.watch()))
        try:
            yield
        finally:
            await cancel_and_wait(tasks)


async def _preload_regions() -> None:
    """Load the regions in a thread, or the first request with an address holds up the others."""
    await asyncio.sleep(_PRELOAD_DELAY_SECONDS)
    await asyncio.to_thread(load_regions)


def main() -> None:
    run_service(SERVICE, partial(serve, logs_setup_link=True))


def __getattr__(name: str) -> Any:
    """Create ``app`` lazily when a server asks for it, not at import time."""
    if name != "app":
        raise AttributeError(name)
    load_env_file()
    settings = PlatformSettings.from_environment()
    logging.configure(SERVICE, settings.observability)
    return create_app(settings, watches_workers=True)


if __name__ == "__main__":
    main()
