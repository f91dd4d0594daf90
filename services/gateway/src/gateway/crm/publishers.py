"""Publisher of webhook events to the commerce agent."""

from asyncio import Future
from collections.abc import Callable
from dataclasses import dataclass
from typing import cast

from starlette.requests import HTTPConnection

from gateway.wiring.container import Container
from shared.inbox import InboxEvent, InboxWriter


@dataclass(frozen=True, slots=True)
class CRMTaskPublisher:
    """Publisher that stores events in the inbox table, so accepting one needs no broker."""

    inbox: InboxWriter

    def publish_webhook_task(self, event: InboxEvent) -> Future[None]:
        """Store the event for the commerce agent. The future resolves after the commit.

        Raises:
            InboxUnavailable: the event was not stored; the sender should retry.
        """
        return self.inbox.accept(event)

    def submit_webhook_task(
        self, event: InboxEvent, on_done: Callable[[Exception | None], None]
    ) -> None:
        """Store the event like `publish_webhook_task`, but report the result to a callback.

        For the HTTP fast path, which has no task to await in. ``on_done`` is never called before
        this returns.
        """
        self.inbox.submit(event, on_done)


def get_crm_publisher(connection: HTTPConnection) -> CRMTaskPublisher:
    """Return the publisher of the application that serves this request."""
    return CRMTaskPublisher(cast(Container, connection.state.container).inbox)
