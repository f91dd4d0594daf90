"""Released methods and functions of the unit of work, built on the services and event handlers."""

from collections.abc import Iterator, Sequence

from commerce_agent.application.event_handlers import EVENT_HANDLERS, Enqueue
from commerce_agent.application.services.customers import erasure, merge
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.customer import Customer
from shared.kernel.events import DomainEvent
from shared.messaging.port import Task


async def merge_customers(self: UnitOfWork, kept: Customer, gone: Customer) -> None:
    await merge.merge_customers(self, kept, gone)


async def forget_customer(self: UnitOfWork, customer: Customer) -> None:
    await erasure.forget(self, customer)


async def plan_follow_ups(uow: UnitOfWork, events: Sequence[DomainEvent]) -> None:
    await EVENT_HANDLERS["follow-ups"].run(uow, events)


def notification_tasks_for(event: DomainEvent) -> Iterator[Task]:
    step = EVENT_HANDLERS["notifications"]
    if isinstance(step, Enqueue):
        yield from filter(None, (handler(event) for handler, _ in step.match([event])))
