"""`make test-live` as a process, and pytest with its variables, against fakes on this machine."""

import asyncio
import os
import sys
from base64 import b64encode
from contextlib import AsyncExitStack

import pytest

from shared.version import VERSION
from tests.support.fakes.fake_llm import Fault
from tests.support.fakes.fake_waha import Status
from tests.support.live.accounts import MODELS, PROVIDERS
from tests.support.live.fakes import RECIPIENT, fake_of
from tests.support.live.redaction import ROOT
from tests.support.live.waha import LIST, PERSONAL


class Machine:
    """A user's machine, whose LIVE_* variables lead only to the fakes that were started."""

    def __init__(self, stack, report):
        self._stack = stack
        self.report = report
        self.variables = {}

    async def start(self, *names):
        fakes = []
        for name in names:
            fake, variables = await self._stack.enter_async_context(fake_of(name))
            fakes.append(fake)
            self.variables |= variables
        return fakes

    async def python(self, *arguments):
        inherited = {k: v for k, v in os.environ.items() if not k.startswith("LIVE_")}
        process = await asyncio.create_subprocess_exec(
            sys.executable,
            *arguments,
            cwd=ROOT,
            env=inherited | self.variables,
            stdout=asyncio.subprocess.PIPE,
            stderr=asyncio.subprocess.STDOUT,
        )
        output, _ = await process.communicate()
        return process.returncode, output.decode()

    async def test_live(self, *names):
        return await self.python("-m", "tests.live", "--report", self.report, *names)


@pytest.fixture
async def machine(tmp_path):
    async with AsyncExitStack() as stack:
        yield Machine(stack, tmp_path / "report.txt")


async def test_every_provider_passes_and_nothing_stays_open(machine):
    waha, meta, midtrans, xendit, biteship, *models, moota = await machine.start(*PROVIDERS)

    status, output = await machine.test_live()

    report = machine.report.read_text()
    assert (status, "skipped" in report, "FAILED" in report) == (0, False, False), output
    assert "untried" not in report
    assert report in output
    assert report.startswith(f"AI Platform {VERSION}, commit ")
    assert "midtrans (a local fake)\n  passed  a page is opened and not paid yet (snap)" in report
    assert {chat: len(sent) for chat, sent in waha.sent.items()} == {f"{RECIPIENT[1:]}@c.us": 3}
    assert [each.to for each in meta.sent] == [RECIPIENT] * 5
    assert (meta.media, [each["name"] for each in meta.templates]) == ({}, ["hello_world"])
    assert {page.status for page in midtrans.pages.values() if not page.is_cancelled} == {"expire"}
    payments = [*xendit.sessions.values(), *xendit.requests.values()]
    assert {each["status"] for each in payments} == {"CANCELED"}
    assert [order["status"] for order in biteship.orders.values()] == ["cancelled"]
    assert moota.webhooks == []
    assert [len(llm.requests) - len(llm.refusals) for llm in models] == [5] * len(MODELS)


async def test_failures_are_reported_with_their_cause_and_without_secrets(machine):
    """One run for all providers, because starting it costs more than its checks."""
    providers = ("waha", "meta", "xendit", "biteship", "groq")
    waha, meta, xendit, biteship, llm = await machine.start(*providers)
    session = waha.sessions["default"]
    del waha.history[session.me_lid]
    del waha.history[LIST][0]["_data"]["Info"]["BroadcastRecipients"]
    waha.fault("/presence", Status(500, done=True))
    meta.verified_name = "Butik Ayu"
    basic = b64encode(f"{xendit.key}:".encode()).decode()
    echo = f"Bad channel for {xendit.key}, {basic}, 0812-3000-0001 at {xendit.url}/x?t=1"
    xendit.fault("/sessions", Status(400, {"error_code": "API_VALIDATION_ERROR", "message": echo}))
    xendit.fault("/cancel", Status(500))
    biteship.fault("/v1/orders", Status(502, done=True))
    llm.script(Fault(401, message=f"Wrong key {machine.variables['LIVE_GROQ_KEY']}"))

    status, output = await machine.test_live()

    assert status == 1
    assert "API_VALIDATION_ERROR: Bad channel for [secret], [secret], [number] at [url]" in output
    assert "FAILED  cleaning up after: a code waits for its amount" in output
    assert "ModelKeyInvalid at " in output
    assert "azure: skipped, not set: LIVE_AZURE_KEY, LIVE_AZURE_MODEL, LIVE_AZURE_URL" in output
    private = [v for k, v in machine.variables.items() if not k.endswith(("MODEL", "SESSION"))]
    assert [each for each in (*private, basic, "Butik Ayu", str(ROOT)) if each in output] == []
    assert [order["status"] for order in biteship.orders.values()] == ["cancelled"]
    assert "LIVE_META_NUMBER_ID is not Meta's test number" in output
    assert meta.calls == meta.made("GET", "/phone_numbers")

    # a phone's report tells untried from failed, and quotes no chat
    assert session.presence == "offline"
    assert "untried  the own chat is recognised\n          write a note to yourself" in output
    assert "FAILED  a broadcast list names its recipients" in output
    assert [each for each in (PERSONAL, RECIPIENT[1:], "@lid") if each in output] == []


async def test_a_production_key_stops_the_run_before_any_request(machine):
    fakes = await machine.start("midtrans", "xendit")
    machine.variables["LIVE_XENDIT_KEY"] = "xnd_production_rahasia"

    status, output = await machine.test_live()

    assert (status, [fake.calls for fake in fakes]) == (1, [[], []])
    assert "xendit: REFUSED, LIVE_XENDIT_KEY is not a test key" in output
    assert "rahasia" not in output


async def test_only_the_named_providers_are_checked(machine):
    [xendit] = await machine.start("xendit")

    status, output = await machine.test_live("biteship")

    assert (status, xendit.calls) == (0, [])
    assert "biteship: skipped, not set: LIVE_BITESHIP_KEY\n\nNo provider was checked." in output


async def test_pytest_ignores_the_variables(machine):
    [biteship] = await machine.start("biteship")

    status, output = await machine.python("-m", "pytest", "tests/live/test_couriers.py")

    assert (status, biteship.calls) == (0, []), output
    assert "skipped" not in output
