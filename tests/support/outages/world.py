"""The gateway and the workers in this process, and every outside service behind a `Wire`."""

import asyncio
import time
from contextlib import AsyncExitStack, asynccontextmanager
from email import message_from_bytes, policy

import pyrage
import pytest
from aiosmtpd.smtp import SMTP
from langchain_core.messages import convert_to_messages

import commerce_agent.worker
import llm_worker.worker
import messenger.worker
from ai_platform.backup.create import Source
from ai_platform.backup.folder import BackupFolder
from ai_platform.backup.schedule import BackupSchedule
from llm_worker.infrastructure.llm.offline_model import OfflineChatModel
from shared.config.settings import PlatformSettings
from tests.support.audit.auditor import Auditor
from tests.support.bank.fake_moota import FakeMoota
from tests.support.commerce.documents import local_site
from tests.support.fakes import fake_transcription
from tests.support.fakes.fake_biteship import FakeBiteship
from tests.support.fakes.fake_llm import CallTools, FakeLlm
from tests.support.fakes.fake_meta_templates import FakeMetaTemplates
from tests.support.fakes.fake_midtrans import FakeMidtrans
from tests.support.fakes.fake_waha import FakeWaha
from tests.support.fakes.fake_xendit_payments import FakeXenditPayments
from tests.support.fakes.receiver import Receiver
from tests.support.faults.live_platform import at_work
from tests.support.gateway.app import MASTER_KEY, PEPPER, running
from tests.support.outages import bucket
from tests.support.outages.clock import skipping_clock
from tests.support.outages.wire import BucketWire, SmtpWire, Wire

_DAY = 86_400
_TEN_IN_JAKARTA = 3 * 3600
_WRONG_KEY = (401, {"error": {"message": "Incorrect API key provided", "code": "invalid_api_key"}})
_SETTINGS = {
    "MASTER_KEY": MASTER_KEY.get_secret_value(),
    "API_KEY_PEPPER": PEPPER.get_secret_value(),
    "OUTBOUND_ALLOW_HOSTS": "127.0.0.1",
    "SMTP_HOST": "127.0.0.1",
    "SMTP_FROM": "Toko <halo@example.com>",
    "TRANSCRIPTION_MODEL": fake_transcription.MODEL,
    "TRANSCRIPTION_API_KEY": fake_transcription.KEY,
    # Each of these short waits would take a whole step of the clock.
    "MESSAGE_BUFFER_INITIAL_DELAY": "0",
    "MESSAGE_BUFFER_MAX_DELAY": "0",
    "SEND_PACE_SECONDS": "0",
    "TYPING_SECONDS_PER_CHARACTER": "0",
    # Fewer sweeps than by default save CPU, and can only make an alert later.
    "QUEUE_SWEEP_SECONDS": "25",
}


def _seller(request):
    """Answer as the offline model does."""
    model = OfflineChatModel(tools=request.body.get("tools", []))
    answer = model.invoke(convert_to_messages(request.messages))
    calls = [(call["name"], call["args"]) for call in answer.tool_calls]
    return CallTools(*calls) if calls else answer.text


class World:
    def __init__(self, db, clock, stack, patch):
        self.db = db
        self.clock = clock
        self.wires = {}
        self.mails = []
        self._stack = stack
        self._enter = stack.enter_async_context
        self._patch = patch

    async def handle_DATA(self, server, session, envelope):
        mail = message_from_bytes(envelope.content, policy=policy.default)
        self.mails.append((time.time(), mail))
        return "250 OK"

    async def start_outside(self):
        unauthorized = (401, {"message": "Unauthorized", "statusCode": 401})
        self.waha = await self._fake("waha", FakeWaha(engine="GOWS"), unauthorized)
        self.llm = await self._fake("model", FakeLlm(_seller), _WRONG_KEY)
        self.push = await self._fake("push", Receiver(), (403, {}))
        self.meta = await self._fake("meta", FakeMetaTemplates())
        self.midtrans = await self._fake("midtrans", FakeMidtrans())
        self.xendit = await self._fake("xendit", FakeXenditPayments())
        self.biteship = await self._fake("biteship", FakeBiteship())
        self.moota = await self._fake("moota", FakeMoota())
        self.auditor = Auditor(self.db, wahas=[self.waha], llms=[self.llm])

        await self._site("transcription", fake_transcription.FakeTranscription(), Wire, _WRONG_KEY)
        self.media = bucket.FakeBucket()
        await self._site("media_bucket", self.media, BucketWire, bucket.REJECTION)
        await self._site("backup_bucket", bucket.FakeBucket(), BucketWire, bucket.REJECTION)
        self.clock.is_bucket_hanging = lambda: any(wire.hanging for wire in self.wires.values())

        loop = asyncio.get_running_loop()
        smtp = await loop.create_server(lambda: SMTP(self, hostname="localhost"), "127.0.0.1", 0)
        self._stack.callback(smtp.close)
        self.wires["smtp"] = await self._enter(SmtpWire(smtp.sockets[0].getsockname()[1]))

    async def start_platform(self, *, runs_waha):
        """Start the services. Without ``runs_waha``, the WAHA server is the shop's own."""
        self._set(**_SETTINGS, DATABASE_URL=self.db.url, SMTP_PORT=str(self.wires["smtp"].port))
        self._set(TRANSCRIPTION_BASE_URL=f"{self.wires['transcription'].url}/v1")
        for name in ("midtrans", "xendit", "biteship", "moota"):
            self._patch.setenv(f"{name.upper()}_SERVER_URL", self.wires[name].url)
        if runs_waha:
            self._set(WAHA_SERVER_URL=self.waha.url, WAHA_API_KEY=self.waha.api_key)
        self._set_bucket("media")

        settings = PlatformSettings.from_environment()
        self.http = await self._enter(running(settings, watches_workers=True))
        await self._enter(self._workers(settings))

    async def start_backups(self, folder):
        self._set_bucket("backup")
        self._set(RECOVERY_KEY=str(pyrage.x25519.Identity.generate()))

        said = []
        backups = BackupFolder(folder, Source(owner_url=self.db.owner_url, media=None))
        await self._enter(at_work(BackupSchedule(folder=backups, keep=0, say=said.append).run()))
        await self.clock.skip()
        assert "Uploaded and verified" in str(said)

    @asynccontextmanager
    async def _workers(self, settings):
        stop = asyncio.Event()
        workers = (commerce_agent.worker, llm_worker.worker, messenger.worker)
        serving = asyncio.gather(*(worker.serve(settings, stop) for worker in workers))
        try:
            await self.clock.idle()
            yield
        finally:
            stop.set()
            while not serving.done():
                await self.clock.skip(1)
            await serving

    async def _fake(self, name, fake, rejection=None):
        await self._enter(fake)
        self.wires[name] = await self._enter(Wire(fake.port, rejection or fake.unauthorized()))
        fake.port = self.wires[name].port  # so that the addresses it gives out lead to the wire
        return fake

    async def _site(self, name, fake, wire, rejection):
        host = await self._enter(local_site(fake.handle))
        self.wires[name] = await self._enter(wire(int(host.rpartition(":")[2]), rejection))

    def _set_bucket(self, name):
        self._patch.setenv(f"{name.upper()}_S3_ENDPOINT", self.wires[f"{name}_bucket"].url)
        for part in ("BUCKET", "ACCESS_KEY_ID", "SECRET_ACCESS_KEY"):
            self._patch.setenv(f"{name.upper()}_S3_{part}", name)

    def _set(self, **variables):
        for name, value in variables.items():
            self._patch.setenv(name, value)


@asynccontextmanager
async def open_world(db, *, runs_waha):
    """Start everything at the next ten in the morning."""
    async with skipping_clock(db) as clock, AsyncExitStack() as stack:
        await clock.skip((_TEN_IN_JAKARTA - time.time()) % _DAY)
        world = World(db, clock, stack, stack.enter_context(pytest.MonkeyPatch.context()))
        await world.start_outside()
        await world.start_platform(runs_waha=runs_waha)
        yield world
