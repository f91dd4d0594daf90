"""Progress of a backup or a restore, on standard error."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass

from rich import progress as bars

from ai_platform.terminal import new_console


@dataclass(frozen=True, slots=True)
class Progress:
    """One bar for each step. Where the output is no terminal, a bar is printed once, when full."""

    quiet: bool = False

    @contextmanager
    def step(self, label: str, *, total: int) -> Iterator[Callable[[int], None]]:
        """Show a bar and yield the function that advances it. ``total`` may be an estimate."""
        if self.quiet:
            yield lambda _: None
            return
        total = max(total, 1)
        with bars.Progress(
            bars.TextColumn("{task.description:<18}"),
            bars.BarColumn(complete_style="green", finished_style="green"),
            bars.TaskProgressColumn(),
            bars.TimeRemainingColumn(elapsed_when_finished=True),
            console=new_console(stderr=True),
            redirect_stdout=False,
        ) as bar:
            task = bar.add_task(label, total=total)
            yield lambda amount: bar.advance(task, amount)
            bar.update(task, completed=total)
            bar.advance(task, 0)
