"""Fast path for WhatsApp webhooks: verify the signature and store the event without ASGI."""

from collections.abc import Reversible
from functools import partial
from time import perf_counter

from gateway.application.public_urls import WAHA_WEBHOOK_PREFIX
from gateway.application.services.webhooks import UnknownEndpoint
from gateway.crm.publishers import CRMTaskPublisher
from gateway.interface.controllers.crm.webhook_controller import (
    SIGNATURE_HEADER,
    WhatsAppWebhook,
    channel_of,
)
from gateway.interface.fast_path.protocol import FastPathReply
from gateway.interface.http.webhook_endpoint import CONTENT_LENGTH, TooBusy, WebhookTarget
from gateway.wiring.container import Container
from shared.inbox import InboxEvent


class WhatsAppFastPath:
    """A `FastPath` for events signed with a cached secret, within the concurrency limit."""

    begins = f"POST {WAHA_WEBHOOK_PREFIX}".encode()

    def __init__(self, door: WhatsAppWebhook, container: Container) -> None:
        self._endpoint = door
        self._access = container.webhook_access
        self._publisher = CRMTaskPublisher(container.inbox)

    def take(
        self,
        target: bytes,
        headers: Reversible[tuple[bytes, bytes]],
        body: bytes,
        reply: FastPathReply,
    ) -> bool:
        started = perf_counter()
        stored_headers = self._endpoint.headers(headers)
        signature = stored_headers.pop(SIGNATURE_HEADER, None)
        if (
            stored_headers.pop(CONTENT_LENGTH, None) is None
        ):  # chunked bodies may carry trailer headers
            return False
        try:
            destination = self._endpoint.address(target.decode("latin-1"))
            signed_by = self._access.recognise(
                destination.tenant_id, channel_of(destination), body, signature
            )
            if signed_by is None:
                return False
            if self._endpoint.is_discarded(body):  # the ASGI endpoint acknowledges it
                return False
            self._endpoint.room.enter(destination.tenant_id)
        except UnknownEndpoint, TooBusy:  # the ASGI endpoint sends the error
            return False
        event = InboxEvent(
            destination.tenant_id, destination.source, signed_by, body, stored_headers
        )
        self._publisher.submit_webhook_task(
            event, partial(self._respond, destination, started, reply)
        )
        return True

    def abandon(self, reply: FastPathReply) -> None:
        """Do nothing: the event is stored even if the client disconnects."""

    def _respond(
        self,
        destination: WebhookTarget,
        started: float,
        reply: FastPathReply,
        error: Exception | None,
    ) -> None:
        self._endpoint.room.leave(destination.tenant_id)
        if error is not None:
            reply(error)
        else:
            reply(destination.body["body"])
            self._endpoint.count_stored(started)
