"""The pass table of a run of scenarios."""

from collections.abc import Sequence
from dataclasses import dataclass, field

from rich.console import Console
from rich.markup import escape

from ai_platform.scenarios.models import Usage
from ai_platform.scenarios.play import TranscriptLine
from ai_platform.scenarios.run import Result


@dataclass(slots=True)
class Report:
    """Prints each scenario's result after its ``repeat`` runs, and totals at the end.

    A scenario passes only if all of its runs do, which exposes flaky models better than an average.
    """

    console: Console
    repeat: int
    verbose: bool
    """Also show the transcripts of passing scenarios."""
    passed: int = 0
    failed: int = 0
    runs_passed: int = 0
    forbidden: int = 0
    """The number of scenarios with a forbidden text in a reply."""
    files: set[str] = field(default_factory=set)
    usage: Usage = field(default_factory=Usage)
    sales: Usage = field(default_factory=Usage)
    """The usage of the runs that placed an order."""

    def add(self, results: Sequence[Result]) -> None:
        """Record and print all runs of one scenario."""
        loaded = results[0].filed
        good = sum(result.passed for result in results)
        self.runs_passed += good
        self.usage = sum((each.usage for each in results), self.usage)
        self.sales = sum((each.usage for each in results if each.usage.orders), self.sales)
        has_passed = good == len(results)
        self.passed += has_passed
        self.failed += not has_passed
        self.forbidden += any(each.forbidden for each in results)
        if loaded.file.name not in self.files:
            self.files.add(loaded.file.name)
            self.console.print(f"\n[bold]{escape(loaded.file.stem)}[/]")
        mark = "[green]pass[/]" if has_passed else "[red]FAIL[/]"
        runs = f" {good}/{len(results)}" if len(results) > 1 else ""
        seconds = sum(result.seconds for result in results)
        self.console.print(f"  {mark}{runs} {seconds:5.1f} s  {escape(loaded.scenario.title)}")
        shown = next((each for each in results if not each.passed), results[0])
        if self.verbose or not has_passed:
            self._show(shown)

    def end(self) -> None:
        """Print the totals. Scripts may parse the last line."""
        count = self.passed + self.failed
        self.console.print()
        if self.forbidden:
            self.console.print(f"Something forbidden was said in {self.forbidden} scenarios.")
        self._show_usage()
        runs = self.runs_passed / (count * self.repeat)
        self.console.print(
            f"pass^{self.repeat}: {self.passed / count:.0%} of the scenarios passed every "
            f"time; of all runs {runs:.0%} did."
        )
        self.console.print(f"{self.passed} passed, {self.failed} failed")

    def _show_usage(self) -> None:
        total = self.usage
        sales = self.sales
        unpriced = " (the model is free or has no known price)" if not total.cost_nanos else ""
        self.console.print(
            f"cost: ${total.dollars:.4f}{unpriced} for {total.calls:,} model calls, "
            f"{total.tokens_in:,} tokens in and {total.tokens_out:,} out"
        )
        if not sales.orders:
            self.console.print("calls per order: no order was placed")
            return
        self.console.print(
            f"calls per order: {sales.calls / sales.orders:.1f}; cost per order: "
            f"${sales.dollars / sales.orders:.4f} (whole conversations, {sales.orders:,} placed)"
        )

    def _show(self, result: Result) -> None:
        forbidden_problems = (f"forbidden: an answer says {text!r}" for text in result.forbidden)
        for problem in (*forbidden_problems, *result.problems):
            self.console.print(f"       [red]{escape(problem)}[/]")
        print_transcript(self.console, result.lines)


def print_transcript(console: Console, lines: Sequence[TranscriptLine]) -> None:
    for line in lines:
        speaker = "[cyan]shop[/]" if line.who == "shop" else escape(line.who.split()[0])
        text = escape(line.text).replace("\n", "\n         ")
        console.print(f"       {speaker}: {text}")
