"""Run this folder's checks against real providers, and write a report.

docs/development/live-checks.md lists the accounts' variables. Only this module hands real accounts
to the checks: no option or variable makes pytest do so. Otherwise they run against the fakes.

The checks close, cancel or delete what they create, also after Ctrl-C. A failed clean-up is a
failure in the report. Each provider also gets a made-up key, which its client must see as refused.

To add a provider, list it in accounts.py and fakes.py of tests/support/live, and parametrize its
checks with the `account` fixture. To try this command on a fake, set LIVE_<PROVIDER>_URL. Except
for WAHA and Azure, that accepts only 127.0.0.1.
"""

import argparse
import os
import platform
import subprocess
import sys
from collections import Counter
from contextlib import redirect_stderr, redirect_stdout, suppress
from datetime import UTC, datetime
from io import StringIO
from pathlib import Path

import pytest

from shared.version import VERSION
from tests.support.live.accounts import PROVIDERS, Missing, Refused, read_account
from tests.support.live.redaction import ROOT, Redactor


class LiveRun:
    """A pytest plugin that holds the accounts and collects the results."""

    __name__ = "live"  # tests/live/conftest.py finds it by this name

    def __init__(self, names, environment):
        self.redact = Redactor(environment)
        self.accounts = {}
        self.sections = {}
        """The report's lines by provider. The first is the heading."""
        self.counts = Counter()
        self._proxies = {k: v for k, v in environment.items() if k.upper() == "HTTPS_PROXY"}
        self._progress = sys.stderr
        for name in names:
            try:
                account = self.accounts[name] = read_account(name, environment)
            except Missing as missing:
                self.sections[name] = [f"{name}: skipped, {missing}"]
            except Refused as refusal:
                self.sections[name] = [f"{name}: REFUSED, {refusal}"]
                self.counts["REFUSED"] += 1
            else:
                model = f", model {self.redact(account.model)}" if account.model else ""
                self.sections[name] = [name + model + (" (a local fake)" * account.is_fake)]

    def run(self):
        """Run the checks if all accounts are acceptable. Return the verdict and the exit status."""
        if self.counts:
            return "No request was made. Correct or unset what was refused.", 1
        if not self.accounts:
            return "No provider was checked. docs/development/live-checks.md has the variables.", 0
        os.environ.pop("PYTEST_ADDOPTS", None)
        # pytest's own output shows requests and keys, so it is dropped
        with redirect_stdout(StringIO()), redirect_stderr(StringIO()):
            status = pytest.main([str(Path(__file__).parent), "-vv", "-W", "ignore"], [self])
        counts = ", ".join(f"{count} {result.lower()}" for result, count in self.counts.items())
        if status not in (pytest.ExitCode.OK, pytest.ExitCode.TESTS_FAILED):
            return f"The run did not finish ({pytest.ExitCode(status).name}). {counts}", 1
        return counts, int(status)

    def pytest_sessionstart(self):
        os.environ.update(self._proxies)  # tests/conftest.py has removed them

    def pytest_collection_modifyitems(self, items):
        items[:] = [item for item in items if _provider(item) in self.accounts]

    def pytest_exception_interact(self, call, report):
        if report.when == "collect":
            self.sections[report.nodeid] = self.redact.explain(call.excinfo.value)

    def pytest_runtest_makereport(self, item, call):
        if call.excinfo is None and call.when != "call":
            return
        causes = self.redact.explain(call.excinfo.value) if call.excinfo else []
        result = "FAILED" if causes else "passed"
        if call.excinfo and call.excinfo.errisinstance(pytest.skip.Exception):
            result = "untried"
            causes = [self.redact(call.excinfo.value.msg)]
        details = [v for k, v in item.callspec.params.items() if k != "account"]
        check = item.originalname.removeprefix("test_").replace("_", " ")
        check += f" ({', '.join(details)})" if details else ""
        check = f"cleaning up after: {check}" if call.when == "teardown" else check
        self.counts[result] += 1
        self.sections[_provider(item)] += [f"  {result}  {check}", *(" " * 10 + c for c in causes)]

    def pytest_runtest_logfinish(self):
        self._progress.write(".")
        self._progress.flush()


def _provider(item):
    return item.callspec.params["account"]


def _commit():
    with suppress(OSError, subprocess.CalledProcessError):
        command = ["git", "describe", "--always", "--dirty", "--exclude=*"]
        return subprocess.check_output(command, cwd=ROOT, text=True, stderr=subprocess.DEVNULL)
    return "unknown"


def main():
    parser = argparse.ArgumentParser(prog="make test-live", description=__doc__.splitlines()[0])
    parser.add_argument("providers", nargs="*", help=f"only these of: {', '.join(PROVIDERS)}")
    parser.add_argument("--report", type=Path, default=ROOT / "build/live-report.txt")
    arguments = parser.parse_args()
    if not set(arguments.providers) <= set(PROVIDERS):
        parser.error(f"the providers are {', '.join(PROVIDERS)}")
    try:
        arguments.report.parent.mkdir(parents=True, exist_ok=True)
        arguments.report.write_text("")
    except OSError as error:
        parser.error(f"the report cannot be saved: {error}")

    live = LiveRun(dict.fromkeys(arguments.providers or PROVIDERS), os.environ)
    verdict, status = live.run()
    lines = [
        f"AI Platform {VERSION}, commit {_commit().strip()}, {datetime.now(UTC):%Y-%m-%d}",
        f"Python {platform.python_version()} on {platform.system()} {platform.machine()}\n",
        *(line for section in live.sections.values() for line in section),
        f"\n{verdict}\n",
    ]
    arguments.report.write_text("\n".join(lines), encoding="utf-8")
    sys.stdout.write("\n".join(["", *lines, f"Saved as {arguments.report}\n"]))
    return status


if __name__ == "__main__":
    sys.exit(main())
