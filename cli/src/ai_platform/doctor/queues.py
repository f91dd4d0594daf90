"""The check that workers keep up with the queues."""

from pydantic import SecretStr
from sqlalchemy.exc import DBAPIError

from ai_platform.doctor.report import Finding, failed, note, ok
from ai_platform.errors import root_cause
from shared.config.settings import DatabaseSettings
from shared.messaging.port import Queue
from shared.messaging.status import queue_status
from shared.persistence.database import DatabaseUnavailable, open_database

_WORKERS = {
    Queue.AI_TASKS: "llm-worker",
    Queue.CRM_TASKS: "commerce-agent",
    Queue.WA_MESSAGES: "messenger",
}


async def check_queues(url: str) -> Finding:
    """Judge the workers by their backlog, because those on other machines cannot be seen."""
    try:
        async with open_database(DatabaseSettings(database_url=SecretStr(url))) as database:
            statuses = await queue_status(database)
    except (DatabaseUnavailable, DBAPIError) as error:
        return note("Queues", f"cannot be read ({root_cause(error)})")
    if stalled := sorted({_WORKERS[Queue(each.queue)] for each in statuses if each.is_stalled}):
        return failed(
            "Queues",
            f"tasks have waited over a minute: start or add {' and '.join(stalled)}, and see "
            "ai-platform queues status",
        )
    if dead := sum(each.dead for each in statuses):
        return note("Queues", f"{dead} failed permanently: see ai-platform dead-letters list")
    return ok("Queues", "no task is overdue")
