"""Queue tasks that read documents and compute embeddings."""

from typing import Final

from commerce_agent.domain.value_objects.ids import KnowledgeId
from shared.messaging.port import Queue, Task

READ_TASK: Final = "knowledge.read"
EMBED_TASK: Final = "search.embed"


def read_task(entry_id: KnowledgeId) -> Task:
    """Build the task that extracts the text of an entry's file or page."""
    return Task(queue=Queue.CRM_TASKS, kind=READ_TASK, key=str(entry_id), priority=-1)


def embed_task() -> Task:
    """Build the task, one per shop, that embeds whatever has no current embedding."""
    return Task(queue=Queue.CRM_TASKS, kind=EMBED_TASK, key="all", priority=-1)
