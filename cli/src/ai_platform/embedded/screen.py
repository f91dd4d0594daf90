"""The terminal output of ``ai-platform up``."""

import os
import shutil
import sys
from collections.abc import Mapping, Sequence
from datetime import timedelta

from rich.markup import escape

from ai_platform.embedded.credentials import DemoCredentials
from ai_platform.embedded.options import UpOptions
from ai_platform.terminal import new_console

_REAL_MODEL_HINT = (
    "For a real one, set OPENAI_API_KEY or ANTHROPIC_API_KEY and start with: "
    "make run ARGS=--real-model"
)


class Screen:
    """Prints plain lines, since progress displays would hide the children's logs.

    A closed terminal or pipe stops the output but not the platform.
    """

    def __init__(self) -> None:
        self._console = new_console()
        self._is_open = True

    def note(self, line: str) -> None:
        """Print a status message."""
        self._line(f"[bold]·[/bold] {escape(line)}")

    def log(self, line: str) -> None:
        """Print a line from a child's log."""
        self._line(f"[dim]{escape(line)}[/dim]")

    def ready(
        self,
        options: UpOptions,
        *,
        took: timedelta,
        demo: DemoCredentials | None,
        other_demos: Sequence[DemoCredentials] = (),
        catalogues: Sequence[str] = (),
        has_simulator: bool = True,
        setup_link: str | None = None,
        real_model: str | None = None,
        chosen_models: Mapping[str, str] | None = None,
    ) -> None:
        """Print the addresses and credentials once the platform is ready.

        ``catalogues`` has the slugs of the demo shops whose public catalogue is on.
        """
        self._line("")
        self._line(f"[bold green]AI Platform is ready[/] after {took.total_seconds():.1f} s")
        rows = _addresses(options) | (_demo(options, demo) if demo else {})
        if not has_simulator:
            rows["Simulator"] = f"off; SIMULATOR_ENABLED=true serves it at {rows['Simulator']}"
            rows.pop("Chat here", None)
        self._rows(rows)
        for other in other_demos:
            login = f", same sign-in at {options.base_url}/console/login?shop={other.tenant_slug}"
            self._rows({"Also": other.tenant_slug + (login if other.password else "")})
        for slug in catalogues:
            self._rows({"Catalogue": f"{options.base_url}/shop/{slug}"})
        if real_model is not None:
            self._line(f"The demo shops use [bold]{escape(real_model)}[/], which spends your key.")
            self._line("Start without --real-model to stop that.")
        elif demo is not None:
            self._line("Answers come from the [bold]offline demo model[/], not from a real one.")
            self._line(_REAL_MODEL_HINT)
        for slug, model in (chosen_models or {}).items():
            self._line(escape(f"But {slug} keeps {model}, which was chosen in the console."))
        if demo is None or demo.api_key is None:
            self._line(escape(_without_login(options)))
        if setup_link is not None:
            self._line("[bold]Create your own shop[/] with this link, which works once:")
            self._rows({"Set up": setup_link})
        self._line("Stop with Ctrl-C.")

    def _rows(self, rows: dict[str, str]) -> None:
        for name, value in rows.items():
            self._line(f"  {name:10} {escape(value)}")

    def _line(self, text: str) -> None:
        if not self._is_open:
            return
        try:
            # output may be piped to a program, so it must not be wrapped or highlighted
            self._console.print(text, soft_wrap=True, highlight=False)
        except OSError, SystemExit:  # rich leaves the program when a pipe breaks
            self._is_open = False


def _addresses(options: UpOptions) -> dict[str, str]:
    return {
        "Console": f"{options.base_url}/console",
        "Simulator": f"{options.base_url}/simulator",
        "API docs": f"{options.base_url}/docs",
        "Data": str(options.data_dir.path),
    }


def _demo(options: UpOptions, demo: DemoCredentials) -> dict[str, str]:
    rows = {"Demo shop": demo.tenant_slug}
    if demo.api_key is not None:
        rows["Sign in"] = f"{demo.email} with {demo.password}"
        rows["API key"] = demo.api_key
        rows["Chat here"] = f"{_own_command()} chat --url {options.base_url}"
    return rows


def _without_login(options: UpOptions) -> str:
    create = (
        f"{_own_command()} keys create --tenant SLUG --name NAME --data-dir {options.data_dir.path}"
    )
    if options.demo and not options.is_private:
        address = options.public_base_url or options.host
        return f"Others can reach {address}, so there is no demo login; make a key with: {create}"
    return f"Make an API key with: {create}"


def _own_command() -> str:
    """Return the command that runs this CLI. Under `make run` it is not on the PATH."""
    return "ai-platform" if shutil.which("ai-platform") else os.path.relpath(sys.argv[0])
