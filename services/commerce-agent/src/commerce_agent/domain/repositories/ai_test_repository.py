"""The repository of a shop's AI tests and their runs."""

from collections.abc import Sequence
from datetime import datetime
from typing import Protocol
from uuid import UUID

from commerce_agent.domain.entities.ai_test import AiTest, AiTestResult, AiTestRun, Outcome
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.value_objects.ids import OrderId


class AiTestRepository(Protocol):
    """Writes at once. A test made from a chat that the viewer may not see is not found."""

    async def all(self) -> Sequence[AiTest]:
        """Return the tests, newest first, deleted starters included."""
        ...

    async def save(self, test: AiTest) -> None: ...

    async def remove(self, test_id: UUID) -> None: ...

    async def set_baseline(self, test_id: UUID, outcome: Outcome | None) -> None:
        """Store the outcome as the test's baseline, if it has a verdict."""
        ...

    async def find_run(
        self, run_id: UUID | None = None, *, trial: bool = False
    ) -> AiTestRun | None:
        """Find a run, or else the console's trial or the latest with the saved settings."""
        ...

    async def find_running(self) -> AiTestRun | None: ...

    async def save_run(self, run: AiTestRun) -> None:
        """Store the run, and add its new results. Old runs that have ended are deleted."""
        ...

    async def remove_trial(self) -> None: ...

    async def record(self, run_id: UUID, result: AiTestResult) -> None:
        """Store a result, unless its test or run was deleted meanwhile."""
        ...

    async def ending_of(self, chat: Conversation, since: datetime) -> tuple[OrderId | None, bool]:
        """Return the last order placed since then, and whether the AI handed the chat over."""
        ...
