"""A shop's tests of its AI: a customer's messages and what must be true at the end."""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from hashlib import sha256
from typing import Any, Final, Literal, TypeAlias
from uuid import UUID

from commerce_agent.domain.entities.tenant import ShopProfile
from shared.kernel.errors import Invalid, NotFound
from shared.kernel.ids import ConversationId, new_id

Verdict: TypeAlias = Literal["passed", "failed", "no_verdict"]


class AiTestNotFound(NotFound):
    code = "ai_test_not_found"
    message = "There is no such test or test run."


class IncompleteAiTest(Invalid):
    code = "incomplete_ai_test"
    message = "A test needs a customer's message and something that must be true at the end."


@dataclass(frozen=True, slots=True, kw_only=True)
class Ending:
    """The end of a chat, as expected or as found. An empty field expects nothing."""

    words: str = ""
    """The reply, or a description of it. The checking model judges this, and code the rest."""
    order_placed: bool | None = None
    lines: Mapping[str, int | float] | None = None
    """The quantities by SKU, in steps."""
    total: int | None = None
    """In minor units, without what the payment method adds, such as a unique amount."""
    handed_over: bool | None = None

    def unmet_in(self, found: Ending) -> str | None:
        """Return the first field that code judges and that differs."""
        names = ("handed_over", "order_placed", "lines", "total")
        return next((n for n in names if getattr(self, n) not in (None, getattr(found, n))), None)


NOTHING: Final = Ending()


@dataclass(frozen=True, slots=True, kw_only=True)
class Outcome:
    """One play of a test."""

    verdict: Verdict
    cause: str = ""
    """The field of `Ending` that failed, or the code of what prevented a verdict."""
    reason: str = ""
    """The checking model's explanation."""
    chat: tuple[tuple[str, str], ...] = ()
    """Each message of the customer with its reply."""
    found: Ending = NOTHING
    cost_nanos: int = 0
    settings: str = ""
    """A digest of the model's name and the profile that it was played with."""


@dataclass(frozen=True, slots=True, kw_only=True)
class AiTest:
    """A test. Each message gets a reply before the next is sent. Raises `IncompleteAiTest`."""

    id: UUID = field(default_factory=new_id)
    messages: tuple[str, ...]
    expected: Ending
    conversation_id: ConversationId | None = None
    baseline: Outcome | None = None
    """The last verdict with the shop's saved settings."""
    is_starter: bool = False
    """True if it is made from the catalogue and the settings, and changes with them."""
    is_deleted: bool = False
    """True for a deleted starter, which is kept so that it is not made again."""

    def __post_init__(self) -> None:
        if not self.messages or self.expected == NOTHING:
            raise IncompleteAiTest

    def baseline_with(self, settings: str) -> Outcome | None:
        return self.baseline if self.baseline and self.baseline.settings == settings else None


@dataclass(frozen=True, slots=True)
class AiTestResult:
    test_id: UUID
    messages: tuple[str, ...]
    outcome: Outcome | None = None
    """``None`` until the test is played."""
    before: Outcome | None = None

    @property
    def verdict(self) -> Verdict | Literal["waiting"]:
        return self.outcome.verdict if self.outcome else "waiting"

    @property
    def is_worse(self) -> bool:
        return bool(self.before and self.before.verdict == "passed" and self.verdict == "failed")


@dataclass(frozen=True, slots=True, kw_only=True)
class AiTestRun:
    """Settings to try and, once it is started, a result for each test."""

    id: UUID = field(default_factory=new_id)
    model: str | None = None
    """A model configuration in place of the shop's."""
    profile: Mapping[str, Any] = field(default_factory=dict)
    """Fields of `ShopProfile` in place of the saved ones."""
    replaces: Mapping[str, Any] | None = None
    """Set for the console's trial, which the owner may save: the saved values of ``profile``."""
    results: tuple[AiTestResult, ...] = ()

    @property
    def waiting(self) -> list[AiTestResult]:
        return [each for each in self.results if each.outcome is None]

    @property
    def status(self) -> Literal["running", "completed"]:
        return "running" if self.waiting else "completed"

    def count(self, verdict: str) -> int:
        return sum(each.verdict == verdict for each in self.results)

    def count_before(self, verdict: str) -> int:
        """Count the tests that had this verdict with the saved settings."""
        return sum(each.before.verdict == verdict for each in self.results if each.before)

    def settings(self, profile: ShopProfile, model: str) -> str:
        """Return a digest of what it plays with in a shop that has saved these."""
        played = (self.model or model, replace(profile, **self.profile))
        return sha256(repr(played).encode()).hexdigest()[:16]
