"""Queue task for a ticket's timers, one per ticket."""

from datetime import datetime
from typing import Final, Protocol
from uuid import UUID

from shared.messaging.port import Queue, Task

TICKET_TASK: Final = "ticket.clock"


class TimedTicket(Protocol):
    """A ticket, or the columns of its row that the sweep reads."""

    @property
    def id(self) -> UUID: ...

    @property
    def next_at(self) -> datetime | None: ...


def clock_task(ticket: TimedTicket) -> Task:
    return Task(
        queue=Queue.CRM_TASKS, kind=TICKET_TASK, key=str(ticket.id), available_at=ticket.next_at
    )
