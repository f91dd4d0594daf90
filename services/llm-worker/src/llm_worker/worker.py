"""The LLM worker: ``python -m llm_worker.worker``."""

import asyncio
import gc

if __name__ == "__main__":
    gc.disable()  # until the imports finish: collecting during them slows the start

from llm_worker.bootstrap import build
from llm_worker.infrastructure.llm.guards import ResilienceState
from shared.config.settings import PlatformSettings
from shared.kernel.tasks import Queue
from shared.messaging.consume import consume
from shared.observability.heartbeat import heartbeat
from shared.observability.process import run_service
from shared.standby.watch import run_while_live

NAME = "llm-worker"


async def serve(
    settings: PlatformSettings, stop: asyncio.Event, guards: ResilienceState | None = None
) -> None:
    """Consume ``ai_tasks`` until ``stop`` is set, then finish the running tasks.

    Pass ``guards`` if other services share the process. This service publishes the breaker states.
    """
    async with (
        build(settings, guards) as container,
        heartbeat(settings.observability.run_dir, NAME),
    ):

        async def run(ended: asyncio.Event) -> None:
            await consume(
                container.work.queue,
                [Queue.AI_TASKS],
                container.routes,
                stop=ended,
                settings=settings.queue,
            )

        await run_while_live(container.work.database, stop, run)


def main() -> None:
    run_service(NAME, serve)


if __name__ == "__main__":
    main()
