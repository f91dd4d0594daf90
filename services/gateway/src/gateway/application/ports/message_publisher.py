"""Interface for publishing job tasks to the workers."""

from typing import Protocol

from gateway.domain.value_objects.job_id import JobId


class MessagePublisher(Protocol):
    """A publisher of LLM worker tasks. Tasks become visible when the transaction commits."""

    async def publish_task(self, job_id: JobId, *, priority: int = 0) -> None:
        """Enqueue a job; a higher ``priority`` runs first within the tenant."""
        ...

    async def publish_callback(self, job_id: JobId) -> None:
        """Enqueue the notification of a finished job's ``callback_url``."""
        ...
