"""Broadcasts."""

from functools import partial

from commerce_agent.application.services.broadcasts.broadcast_service import BroadcastService
from commerce_agent.infrastructure.persistence.broadcasts.queries import SqlBroadcastQueries
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from gateway.wiring.container import BroadcastServices
from gateway.wiring.resources import Resources


def build_broadcasts(resources: Resources) -> BroadcastServices:
    return BroadcastServices(
        service=BroadcastService(partial(SqlUnitOfWork, resources.database)),
        queries=SqlBroadcastQueries(resources.database),
    )
