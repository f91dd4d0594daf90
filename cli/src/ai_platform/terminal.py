"""The console that every command prints to."""

from functools import partial

from rich.console import Console

new_console = partial(Console, emoji=False)
"""Rich would otherwise print the ``:m:`` in a name or a message as an emoji."""
