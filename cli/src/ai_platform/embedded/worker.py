"""The worker process of the embedded profile: commerce agent and LLM worker in one event loop."""

import gc
from functools import partial

gc.disable()  # until the imports finish: collecting during them slows the start

import commerce_agent.worker  # noqa: E402
import llm_worker.worker  # noqa: E402
from llm_worker.infrastructure.llm.guards import ResilienceState  # noqa: E402
from shared.observability.process import run_services  # noqa: E402


def main() -> None:
    guards = ResilienceState()
    run_services(
        "worker",
        {
            "commerce-agent": partial(commerce_agent.worker.serve, guards=guards),
            "llm-worker": partial(llm_worker.worker.serve, guards=guards),
        },
    )


if __name__ == "__main__":
    main()
