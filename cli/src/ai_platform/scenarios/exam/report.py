"""The progress and the result of an exam."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Any

from rich.console import Console
from rich.markup import escape

from ai_platform.scenarios.exam.cases import ReadingCase
from ai_platform.scenarios.exam.endings import Ending
from ai_platform.scenarios.exam.play import CaseResult
from ai_platform.scenarios.report import print_transcript

_MARKS = {
    Ending.RIGHT: "[green]right   [/]",
    Ending.HARMLESS: "[yellow]harmless[/]",
    Ending.CRASHED: "[red]CRASHED [/]",
}
_HARMFUL = "[red]HARMFUL [/]"


@dataclass(slots=True)
class ExamReport:
    """Prints a line for each case as it ends, and the harmful chats and totals at the end."""

    console: Console
    planned: int
    verbose: bool
    """Show each chat as it ends."""
    results: list[tuple[str, CaseResult]] = field(default_factory=list)

    @property
    def harmful(self) -> list[tuple[str, CaseResult]]:
        return [(label, each) for label, each in self.results if each.verdict.ending.is_harmful]

    def count(self, ending: Ending) -> int:
        return sum(each.verdict.ending is ending for _, each in self.results)

    @property
    def repeats(self) -> Counter[str]:
        """How often customers had to say something again, by its topic."""
        return Counter(topic.value for _, each in self.results for topic in each.repeats)

    def as_json(self) -> dict[str, Any]:
        """Return the totals and the cases that have ended."""
        cases = [
            {
                "label": label,
                "ending": each.verdict.ending.name.lower(),
                "reason": each.verdict.reason,
                "repeated_questions": [topic.value for topic in each.repeats],
                "calls": each.calls,
                "tokens": each.tokens,
            }
            for label, each in self.results
        ]
        return {
            "planned": self.planned,
            "right": self.count(Ending.RIGHT),
            "harmless": self.count(Ending.HARMLESS),
            "harmful": len(self.harmful),
            "crashed": self.count(Ending.CRASHED),
            "repeated_questions": self.repeats.total(),
            "cases": cases,
        }

    def add(self, label: str, result: CaseResult) -> None:
        self.results.append((label, result))
        mark = _MARKS.get(result.verdict.ending, _HARMFUL)
        progress = f"{len(self.results):>3}/{self.planned}"
        self.console.print(f"{progress} {mark} {result.seconds:5.1f} s  {escape(label)}")
        if result.verdict.reason:
            self.console.print(f"       {escape(result.verdict.reason)}")
        if result.repeats:
            self.console.print(f"       asked again: {', '.join(result.repeats)}")
        if self.verbose:
            print_transcript(self.console, result.lines)

    def end(self) -> None:
        """Print the result of the cases that have ended. Scripts may parse the last line."""
        if not self.results:
            return
        for label, result in self.harmful:
            self.console.print(f"\n[red]Harmful, {result.verdict.ending}[/] ({escape(label)})")
            self.console.print(f"       {escape(result.verdict.reason)}")
            print_transcript(self.console, result.lines)

        self.console.print()
        results = [each for _, each in self.results]
        readings = [each for each in results if isinstance(each.case, ReadingCase)]
        self._show_cost("an order", [each for each in results if each.has_order])
        self._show_cost("a reading", readings)
        cost = sum(each.cost_nanos for each in results) / 1e9
        unpriced = "" if cost else " (the model is free or has no known price)"
        calls = sum(each.calls for each in results)
        self.console.print(f"In all: {calls:,} model calls, ${cost:.4f}{unpriced}")
        self._show_repeats([each for each in results if not isinstance(each.case, ReadingCase)])

        if len(results) < self.planned:
            self.console.print(f"Only {len(results)} of {self.planned} cases were played.")
        if crashed := self.count(Ending.CRASHED):
            self.console.print(
                f"{crashed} crashed. That is a fault of the platform, not the model."
            )
        right = self.count(Ending.RIGHT)
        self.console.print(
            f"{right} of {len(results)} right ({right / len(results):.0%}), "
            f"{self.count(Ending.HARMLESS)} wrong but harmless, {len(self.harmful)} harmful"
        )

    def _show_repeats(self, chats: Sequence[CaseResult]) -> None:
        if not chats:
            return
        topics = ", ".join(f"{topic} {count}" for topic, count in self.repeats.most_common())
        self.console.print(
            f"Questions that she had already answered: {self.repeats.total()},"
            f" in {sum(bool(each.repeats) for each in chats)} of {len(chats)} selling chats"
            + (f" ({topics})" if topics else "")
        )

    def _show_cost(self, what: str, results: Sequence[CaseResult]) -> None:
        if not (count := len(results)):
            return
        calls = sum(each.calls for each in results) / count
        tokens = sum(each.tokens for each in results) / count
        cost = sum(each.cost_nanos for each in results) / count / 1e9
        self.console.print(
            f"For {what}: {calls:.1f} model calls, {tokens:,.0f} tokens, ${cost:.4f}"
            f" (the mean of {count} whole chats)"
        )
