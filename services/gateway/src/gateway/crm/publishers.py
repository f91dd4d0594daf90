"""Publisher of webhook events to the commerce agent."""

from asyncio import Future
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


def get_crm_publisher(connection: HTTPConnection) -> CRMTaskPublisher:
    """Return the publisher of the application that serves this request."""
    return CRMTaskPublisher(cast(Container, connection.state.container).inbox)
