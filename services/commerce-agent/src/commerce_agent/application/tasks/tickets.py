"""The one keyed row per ticket that has its clocks looked at when they have something to say."""

from datetime import datetime
from typing import Final, Protocol
from uuid import UUID

from shared.messaging.port import Queue, Task

TICKET_TASK: Final = "ticket.clock"


class TimedTicket(Protocol):
    """A ticket, or as much of its row as the sweep sees."""

    @property
    def id(self) -> UUID: ...

    @property
    def next_at(self) -> datetime | None: ...


def clock_task(ticket: TimedTicket) -> Task:
    return Task(
        queue=Queue.CRM_TASKS, kind=TICKET_TASK, key=str(ticket.id), available_at=ticket.next_at
    )
