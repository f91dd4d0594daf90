"""Run the frozen programs against ``ai-platform up``, with fakes for the model and all providers.

    python -m tests.compat.run_program <results file> [<part> ...]

records what they see. To record an earlier release, run this in a checkout of that release.
"""

import asyncio
import json
import subprocess
import sys
import tempfile
import time
from collections.abc import Collection, Mapping, Sequence
from contextlib import AsyncExitStack
from dataclasses import dataclass, field
from datetime import timedelta
from pathlib import Path
from typing import Any
from uuid import uuid4

import httpx2

from ai_platform.embedded.data_dir import DataDir
from commerce_agent.infrastructure.persistence.tables import IS_UNREVIEWED_SQL
from shared.messaging.port import Queue
from shared.persistence.connect import connect
from tests.compat.frozen import program, program_0_6, program_0_7
from tests.compat.schemas import ResponseSchemas, schemas_of
from tests.support.bank.fake_moota import FakeMoota
from tests.support.fakes.fake_biteship import KEY, PICK_UP_FROM, FakeBiteship
from tests.support.fakes.fake_llm import CallTools, FakeLlm, Fault, LlmRequest, Say, Step
from tests.support.fakes.fake_waha import FakeWaha, Status
from tests.support.fakes.fake_xendit_payments import FakeXenditPayments
from tests.support.fakes.receiver import Receiver, verified
from tests.support.fakes.verdicts import judged
from tests.support.fakes.waha_webhooks import CUSTOMER, Webhook, Webhooks, file
from tests.support.images import product_photo
from tests.support.servers.database_clock import set_clock
from tests.support.servers.stack import LONG_LEASES, QUICK
from tests.support.servers.up import NO_DELAYS, Up, ai_platform
from tests.support.waiting import until
from tests.upgrade.release import server_folder

_PROGRAMS = {"9fb715cf": program, "b5473b54": program_0_6, "48c974a9": program_0_7}
"""The programs, by the release that each was written against."""
_RELEASE_OF = {part: commit for commit, each in _PROGRAMS.items() for part in each.PARTS}
PARTS = {part: _PROGRAMS[commit].PARTS[part] for part, commit in _RELEASE_OF.items()}
_PHONE = CUSTOMER.removesuffix("@c.us")
_ENVIRONMENT = QUICK | LONG_LEASES | NO_DELAYS | {"OUTBOUND_ALLOW_HOSTS": "127.0.0.1"}
_IS_DELIVERED = """
    SELECT NOT EXISTS (SELECT FROM webhook_endpoints p JOIN domain_events e USING (tenant_id)
                       WHERE tenant_id = $1 AND (e.tx, e.id) > (p.seen_tx, p.seen_id))
       AND NOT EXISTS (SELECT FROM webhook_deliveries WHERE tenant_id = $1 AND state = 'pending')
    """
_HAS_REPLY = "SELECT count(*) > 0 FROM proposals WHERE tenant_id = $1 AND kind = 'reply'"
_ASK_FOR_READING = f"""
    UPDATE conversations SET is_reading_asked = true, reading_due_at = platform_now()
    WHERE tenant_id = $1 AND address = $2
    RETURNING enqueue_task(gen_random_uuid(), tenant_id, '{Queue.CRM_TASKS.value}',
        'conversation.reading', CAST(id AS text), '{{}}', NULL, NULL, 0, NULL, 0)
    """
_IS_SENT = "SELECT bool_and(state = 'sent') FROM sends WHERE tenant_id = $1"
_IS_IDLE = """
    SELECT NOT EXISTS (SELECT FROM queue_messages WHERE tenant_id = $1 AND kind <> 'send' AND (
        lease_id IS NOT NULL OR available_at < platform_now() + interval '1 second'))
    """
"""A send stays due for as long as its number is logged out."""
_IS_PROBED = """
    SELECT NOT EXISTS (SELECT FROM model_health WHERE tenant_id = $1 AND check_at < platform_now())
    """
_IS_REVIEWED = f"""
    SELECT NOT EXISTS (SELECT FROM conversations c WHERE tenant_id = $1 AND ({IS_UNREVIEWED_SQL}))
    """
_READING_TASK = """tenant_id = $1 AND kind = 'conversation.reading' AND key = (
    SELECT CAST(id AS text) FROM conversations WHERE tenant_id = $1 AND address = $2)"""
_READ_NOW = f"UPDATE queue_messages SET available_at = platform_now() WHERE {_READING_TASK}"
_IS_READ = f"SELECT NOT EXISTS (SELECT FROM queue_messages WHERE {_READING_TASK})"
_MAX_PARTS_AT_ONCE = 4
"""More would use up the gateway's database connections."""
_CLOCK_SHIFTS = (timedelta(minutes=20), timedelta(hours=3), timedelta(days=20))
"""The times since the start that a part can wait for. All shops share one clock."""
_OUTAGE = (Status(503),) * 1_000


@dataclass
class Run:
    results: dict[str, Any] = field(default_factory=dict)
    """What the parts saw, by ``part: name``."""
    violations: set[tuple[str, str]] = field(default_factory=set)
    """Each release whose schema refused a response to its own program, with the fault."""


class Schedule:
    """Lets a few parts start at once, and moves the clock when each has ended or waits for that."""

    def __init__(self, up: Up, parts: int) -> None:
        self.slots = asyncio.Semaphore(_MAX_PARTS_AT_ONCE)
        self._shift = timedelta(0)
        self._url = DataDir(up.data_dir).running().database_migration_url
        self._all_parts = asyncio.Barrier(parts)

    async def wait_for(self, shift: timedelta) -> None:
        """Give up a part's slot, and wait until the clock has moved that far."""
        assert shift in _CLOCK_SHIFTS
        if not self._shift:
            self.slots.release()
        while self._shift < shift:
            if await self._all_parts.wait() == 0:
                await self._move_clock()
            await self._all_parts.wait()

    async def _move_clock(self) -> None:
        self._shift = min(shift for shift in _CLOCK_SHIFTS if shift > self._shift)
        database = await connect(self._url)
        await set_clock(database, shift=self._shift)
        await database.close()


class Shop:
    """A new shop with a key, a number, a webhook endpoint and its customers' phones."""

    until = staticmethod(until)

    def __init__(
        self,
        up: Up,
        slug: str,
        schemas: ResponseSchemas,
        schedule: Schedule,
        moota: FakeMoota,
        xendit: FakeXenditPayments,
    ) -> None:
        """The installation has one Moota and one Xendit, so only one part may use each."""
        self._moota = moota
        self._xendit = xendit
        self._up = up
        self._schedule = schedule
        self._slug = slug
        self._schemas = schemas
        self.violations: set[str] = set()

    async def open(self, stack: AsyncExitStack) -> None:
        client = httpx2.AsyncClient(base_url=self._up.base_url, timeout=60, trust_env=False)
        self._http = await stack.enter_async_context(client)
        self._waha = await stack.enter_async_context(FakeWaha())
        self._llm = await stack.enter_async_context(FakeLlm())
        self._receiver = await stack.enter_async_context(Receiver())
        self._tool = await stack.enter_async_context(Receiver())
        self.tool_url = self._tool.url
        self._database = await connect(DataDir(self._up.data_dir).running().database_migration_url)
        stack.push_async_callback(self._database.close)

        self._use_new_key("--platform")
        tenant = await self.post("/v1/crm/tenants", {"slug": self._slug, "name": "Toko Sari"})
        self.id = tenant["id"]
        self._use_new_key("--tenant", self._slug, "--scope", "*")
        await self.call("PUT", "/selling", {"quiet_hours": {"begins": "00:00", "ends": "00:00"}})
        number = {"kind": "waha", "name": "main", "session": self._slug}
        server = {"base_url": self._waha.url, "api_key": self._waha.api_key}
        self._channel = await self.post("/channels", number | server)
        self._hooks = Webhooks(session=self._slug, secret=self._channel["webhook_secret"])
        endpoint = {"url": self._receiver.url, "events": ["*"]}
        self._secret = (await self.post("/v1/crm/webhook-endpoints", endpoint))["secret"]

    def _use_new_key(self, *options: str) -> None:
        data_dir = str(self._up.data_dir)
        done = ai_platform("keys", "create", "--name", self._slug, *options, "--data-dir", data_dir)
        assert done.returncode == 0, done.stderr
        self._key = done.stdout.strip()
        self._http.headers["Authorization"] = f"Bearer {self._key}"

    async def command(self, *arguments: str, name: str, content: str) -> tuple[int | None, str]:
        """Run a command on a file. Return its exit code, or None after 20 seconds, and its text."""
        env = {"AI_PLATFORM_URL": self._up.base_url, "AI_PLATFORM_API_KEY": self._key}

        def run() -> subprocess.CompletedProcess[str]:
            with tempfile.TemporaryDirectory() as folder:
                path = Path(folder, name)
                path.write_text(content)
                names = {"folder": folder, "shop": self._slug, "data": self._up.data_dir}
                filled = [argument.format_map(names) for argument in arguments]
                return ai_platform(*filled, str(path), env=env, timeout=20)

        try:
            done = await asyncio.to_thread(run)
        except TimeoutError:
            return None, ""
        return done.returncode, done.stdout + done.stderr

    async def send(self, method, path, body=None, *, key=None, content=None) -> httpx2.Response:
        url = path if path.startswith("/v1") else f"/v1/crm/tenants/{self._slug}{path}"
        headers = {"Idempotency-Key": key or uuid4().hex}
        sent = {"json": body, "content": content, "headers": headers}
        response = await self._http.request(method, url, **sent)
        self.violations |= self._schemas.violations(response)
        return response

    async def call(self, method, path, body=None, **options):
        response = await self.send(method, path, body, **options)
        assert response.is_success, f"{method} {path}: {response.text}"
        return response.json() if response.content else None

    async def post(self, path, body=None, **options):
        return await self.call("POST", path, body, **options)

    async def get(self, path):
        return await self.call("GET", path)

    async def rows(self, path):
        return (await self.get(path))["data"]

    async def use_own_model(self, **fields: Any) -> None:
        """Replace the offline model with the fake one, as the configuration ``own``."""
        model = {"name": "own", "provider": "openai_compatible", "model": "fake-model"}
        server = {"base_url": self._llm.openai_url, "api_key": "test-model-key"}
        await self.post("/v1/llm-configs", model | server | fields)
        await self.call("PATCH", "", {"llm_config_name": "own"})

    async def connect_couriers(self) -> None:
        account = {"api_key": KEY, "couriers": ["jne"], "origin_postal_code": "40111"}
        await self.call("PUT", "/courier-account", account | PICK_UP_FROM)

    async def connect_moota(self) -> None:
        await self.call("PUT", "/bank-feed", {"token": self._moota.key})
        await self.settle()

    async def moota_reports(self, *lines: tuple[int, str]) -> None:
        """Let the feed fetch new lines, each with an amount and Moota's ``type``."""
        for amount, kind in lines:
            self._moota.transfer(amount)
            self._moota.read_bank()[0]["type"] = kind
        await self.post("/bank-feed/poll")
        await until(lambda: self.rows("/bank-lines"))
        await self.settle()

    async def moota_fails(self) -> None:
        """Let every call fail from now on, and wait until a poll has met that."""
        self._moota.fault("/bank", *_OUTAGE)
        before = len(self._moota.calls)
        await self.post("/bank-feed/poll")
        await until(lambda: len(self._moota.calls) > before)
        await self.settle()

    async def connect_xendit(self, *, longest_session: timedelta) -> None:
        self._xendit.longest_session = longest_session
        account = {"provider": "xendit", "name": "Xendit", "is_production": False}
        options = {"simulated_only": False, "uses_invoices": False}
        secrets = {"secret_key": self._xendit.key, "webhook_secret": self._xendit.token}
        await self.post("/v1/crm/payment-accounts", account | secrets | options)

    def xendit_pages(self) -> dict[str, int]:
        return {"sessions": len(self._xendit.sessions), "invoices": len(self._xendit.invoices)}

    def xendit_fails(self) -> None:
        for path in ("/sessions", "/invoices"):
            self._xendit.fault(path, *_OUTAGE)

    def model_says(self, text: str, *, after_seconds: float = 0) -> None:
        self._llm.rule = lambda _: Say(text, delay=after_seconds)

    def model_calls(self, *calls: tuple[str, Any]) -> None:
        """Let the model make these calls, one in each of its next completions."""
        self._llm.script(*map(CallTools, calls))

    def model_keeps_calling(self, tool: str, arguments: Any) -> None:
        self._llm.rule = lambda _: CallTools((tool, arguments))

    def model_stays_silent(self) -> None:
        """Let the model choose silence where it can, and the checking model agree."""
        otherwise = self._llm.rule

        def rule(request: LlmRequest) -> Step | str:
            if "stay_silent" not in request.tool_names:
                return otherwise(request)
            self._llm.verdicts('{"silence": "yes"}')
            return CallTools(("stay_silent", {"reason": "Hanya penutup"}))

        self._llm.rule = rule

    async def model_holds_answer(self, job: Mapping[str, Any]) -> asyncio.Event:
        """Submit a job after the breaker's pause. The model answers once the event is set."""
        answer = asyncio.Event()
        self._llm.rule = lambda _: Say("Topi katun.", after=answer)
        before = len(self._llm.requests)
        await asyncio.sleep(float(QUICK["CIRCUIT_BREAKER_TIMEOUT_SECONDS"]))
        await self.post("/v1/jobs", job)
        await until(lambda: len(self._llm.requests) > before)
        return answer

    def model_drafts_a_doubt(self, text: str) -> None:
        """Let the model write this once, and the checking model find it right."""
        self._llm.script(text)
        self._llm.verdicts(judged("right"))

    def tests_of_checking_model(self) -> int:
        return len(self._llm.doubt_tests)

    def model_fails(self, status: int, *, retry_after: int | None = None) -> None:
        headers = {"Retry-After": str(retry_after)} if retry_after else {}
        self._llm.rule = lambda _: Fault(status, headers)

    async def model_is_asked(self) -> None:
        await until(lambda: self._llm.requests)

    async def model_is_probed(self) -> None:
        """Wait until no check of the model is due."""
        await until(lambda: self._database.fetchval(_IS_PROBED, self.id))
        await self.settle()

    def offered_tools(self) -> list[dict[str, Any]]:
        return self._llm.requests[0].body["tools"]

    def tool_calls(self) -> list[dict[str, Any]]:
        """Return the requests that arrived at ``tool_url``."""
        return [got.json for got in self._tool.got]

    def texts_to(self, phone: str) -> list[str | None]:
        return self._waha.texts(f"{phone}@c.us")

    def last_sent(self, phone: str) -> str:
        """Return WhatsApp's id of the shop's last message to a phone."""
        return self._waha.sent[f"{phone}@c.us"][-1].native_id

    async def customer_writes(
        self,
        text: str,
        *,
        phone: str = _PHONE,
        reply_to: str | None = None,
        awaits_reply: bool = True,
    ) -> None:
        """Receive a message, and wait until its whole reply is sent or its turn has ended."""
        before = len(self.texts_to(phone))
        await self._receive(self._hooks.message(text, chat=f"{phone}@c.us", reply_to=reply_to))
        if awaits_reply:
            await until(lambda: len(self.texts_to(phone)) > before)
        else:
            await self.settle()
        await until(lambda: self._database.fetchval(_IS_SENT, self.id))

    async def customer_sends_proof(self, amount: int, *, phone: str, loads: bool = True) -> None:
        """Receive a photo in which the model reads this amount, unless its download fails."""
        name = f"{amount}.jpg"
        path = f"/api/files/{self._slug}/{name}"
        if loads:
            self._waha.files[path] = (product_photo(amount), "image/jpeg")
            self._llm.script(json.dumps({"receipt": True, "amount": amount}))
        else:
            self._waha.fault(path, *_OUTAGE)
        media = file(name=name, session=self._slug)
        await self._receive(self._hooks.message(None, chat=f"{phone}@c.us", media=media))
        await until(lambda: self._waha.paths(name))
        if loads:
            await self.settle()

    async def customer_reacts(self, emoji: str, *, phone: str) -> None:
        """Receive a reaction to the shop's last message, and wait for what follows."""
        await self._receive(
            self._hooks.reaction(self.last_sent(phone), emoji, chat=f"{phone}@c.us")
        )
        await self.settle()

    missing_cases: Sequence[str] = ()
    """The cases whose result came only after a request that the program does not make."""

    async def chat_is_read(self, texts: Sequence[str], *, phone: str, **reading: Any) -> None:
        """Receive messages, and let the model propose at once. The owner's start with ">".

        ``reading`` has the arguments of 0.6.0's tool. That tool is not public: if it changes,
        translate them here.
        """
        chat = f"{phone}@c.us"
        for number, text in enumerate(texts, -len(texts)):
            at = time.time() + 20 * number  # a faster reply would pass for an automatic greeting
            is_own = text.startswith(">")
            await self._receive(
                self._hooks.message(text.lstrip("> "), chat=chat, from_me=is_own, at=at)
            )
            await self.settle()
        self._llm.rule = lambda _: CallTools(("propose", reading))
        await self._database.execute(_READ_NOW, self.id, chat)
        await until(lambda: self._database.fetchval(_IS_READ, self.id, chat))
        if "reply" in reading and not await self._database.fetchval(_HAS_REPLY, self.id):
            # The program would stop here. Its case reports the loss, and the later ones still run.
            self.missing_cases = ("a reply",)
            await self._database.execute(_ASK_FOR_READING, self.id, chat)
            await until(lambda: self._database.fetchval(_IS_READ, self.id, chat))

    async def chats_are_reviewed(self) -> None:
        """Wait until each chat has been checked for a lost sale."""
        await until(lambda: self._database.fetchval(_IS_REVIEWED, self.id))

    async def link_phone(self) -> None:
        """Link a phone without old chats, for which a reading would otherwise wait."""
        self._waha.history_status = 400
        await self._receive(self._hooks.session_status("WORKING"))
        await self.settle()

    async def log_number_out(self) -> None:
        self._waha.sessions[self._slug].status = "SCAN_QR_CODE"
        await self._receive(self._hooks.session_status("SCAN_QR_CODE"))
        await self.settle()

    async def log_number_in(self) -> None:
        self._waha.sessions[self._slug].status = "WORKING"
        await self.link_phone()

    async def time_passes(self, **since_start: int) -> None:
        """Wait for one of `_CLOCK_SHIFTS`, and until the work that is queued for then is done."""
        await self._schedule.wait_for(timedelta(**since_start))
        await self.settle()

    async def _receive(self, webhook: Webhook) -> None:
        path = httpx2.URL(self._channel["webhook_url"]).path
        response = await self._http.post(path, content=webhook.body, headers=webhook.headers)
        assert response.is_success, response.text

    async def settle(self) -> None:
        await until(lambda: self._database.fetchval(_IS_IDLE, self.id))

    async def events(self, *prefixes: str) -> list[dict[str, Any]]:
        """Wait for the webhooks of all that has happened, and return those of these types."""
        await until(lambda: self._database.fetchval(_IS_DELIVERED, self.id))
        assert all(verified(got, self._secret) for got in self._receiver.got)
        by_id = {got.message_id: got.json for got in self._receiver.got}
        return [event for event in by_id.values() if event["type"].startswith(prefixes)]

    async def event(self, *types: str, **data: str) -> dict[str, Any]:
        """Wait for the one event of these types that has this data."""

        async def matching():
            events = await self.events(*types)
            return [event for event in events if data.items() <= event["data"].items()]

        [event] = await until(matching)
        return event


async def _run_part(up: Up, part: str, commit: str, schedule: Schedule, *providers: Any) -> Run:
    await schedule.slots.acquire()
    async with AsyncExitStack() as stack:
        shop = Shop(up, f"toko-{part}".replace("_", "-"), schemas_of(commit), schedule, *providers)
        await shop.open(stack)
        seen = {f"{part}: {name}": value async for name, value in PARTS[part](shop)}
        seen |= {f"{part}: {name}": None for name in shop.missing_cases}
        await schedule.wait_for(_CLOCK_SHIFTS[-1])
    return Run(seen, {(commit, fault) for fault in shop.violations})


async def run_program(parts: Collection[str], settings: Mapping[str, str], **commits: str) -> Run:
    """Run the parts on a new installation. ``commits`` gives a part another release's schemas."""
    commits = _RELEASE_OF | commits
    async with FakeBiteship() as couriers, FakeMoota() as moota, FakeXenditPayments() as xendit:
        env = {**_ENVIRONMENT, "BITESHIP_SERVER_URL": couriers.url, **settings}
        env |= {"MOOTA_SERVER_URL": moota.url, "XENDIT_SERVER_URL": xendit.url}
        with server_folder() as folder, Up(folder / "data", "--no-demo", env=env) as up:
            await asyncio.to_thread(up.ready)
            schedule = Schedule(up, len(parts))
            async with asyncio.TaskGroup() as group:
                runs = [
                    group.create_task(_run_part(up, part, commits[part], schedule, moota, xendit))
                    for part in parts
                ]
    whole = Run()
    for run in runs:
        whole.results |= run.result().results
        whole.violations |= run.result().violations
    return whole


if __name__ == "__main__":
    results = asyncio.run(run_program(sys.argv[2:] or PARTS, {})).results
    lines = ",\n".join(f"{json.dumps(case)}: {json.dumps(seen)}" for case, seen in results.items())
    Path(sys.argv[1]).write_text(f"{{\n{lines}\n}}\n")
