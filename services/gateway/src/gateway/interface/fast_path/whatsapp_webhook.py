"""Fast path for WhatsApp webhooks: verify the signature and store the event without ASGI."""

from collections.abc import Reversible
from functools import partial
from time import perf_counter

from gateway.application.services.webhooks.whatsapp_signature import UnknownEndpoint
from gateway.container import Container
from gateway.interface.controllers.crm.webhook_controller import (
    PREFIX,
    SIGNATURE_HEADER,
    WhatsAppWebhook,
    channel_of,
)
from gateway.interface.fast_path.protocol import FastPathReply
from gateway.interface.http.webhook_endpoint import (
    CONTENT_LENGTH,
    TooBusy,
    WebhookTarget,
)
from shared.inbox import InboxEvent


class WhatsAppFastPath:
    """A `Shortcut` for events that a secret in memory has signed and that find a place."""

    begins = f"POST {PREFIX}".encode()

    def __init__(self, door: WhatsAppWebhook, container: Container) -> None:
        self._door = door
        self._access = container.webhook_access
        self._inbox = container.inbox

    def take(
        self,
        target: bytes,
        headers: Reversible[tuple[bytes, bytes]],
        body: bytes,
        reply: FastPathReply,
    ) -> bool:
        began, kept = perf_counter(), self._door.headers(headers)
        signature = kept.pop(SIGNATURE_HEADER, None)
        if kept.pop(CONTENT_LENGTH, None) is None:  # in chunks, behind which more headers may stand
            return False
        try:
            to = self._door.address(target.decode("latin-1"))
            signed_by = self._access.recognise(to.tenant_id, channel_of(to), body, signature)
            if signed_by is None:
                return False
            self._door.room.enter(to.tenant_id)
        except (UnknownEndpoint, TooBusy):  # the door will say so
            return False
        event = InboxEvent(to.tenant_id, to.source, signed_by, body, kept)
        self._inbox.submit(event, partial(self._answer, to, began, reply))
        return True

    def abandon(self, reply: FastPathReply) -> None:
        """The event is stored all the same."""

    def _answer(
        self, to: WebhookTarget, began: float, reply: FastPathReply, error: Exception | None
    ) -> None:
        self._door.room.leave(to.tenant_id)
        if error is not None:
            reply(error)
        else:
            reply(to.body["body"])
            self._door.count_stored(began)
