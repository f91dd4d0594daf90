"""The messenger process, which sends the outgoing messages queued on ``wa_messages``.

python -m messenger.worker
"""

import asyncio
import gc

if __name__ == "__main__":
    gc.disable()  # until the imports finish: collecting during them slows the start

from messenger.bootstrap import build
from shared.config.settings import PlatformSettings
from shared.kernel.tasks import Queue
from shared.messaging.consume import consume
from shared.observability.heartbeat import heartbeat
from shared.observability.process import run_service
from shared.standby.watch import run_while_live

NAME = "messenger"


async def serve(settings: PlatformSettings, stop: asyncio.Event) -> None:
    """Send until ``stop`` is set, then finish or release what is on its way."""
    async with build(settings) as messenger, heartbeat(settings.observability.run_dir, NAME):

        async def run(ended: asyncio.Event) -> None:
            await consume(
                messenger.work.queue,
                [Queue.WA_MESSAGES],
                messenger.routes,
                stop=ended,
                settings=settings.queue,
            )

        await run_while_live(messenger.work.database, stop, run)


def main() -> None:
    """Run until SIGTERM or SIGINT."""
    run_service(NAME, serve)


if __name__ == "__main__":
    main()
