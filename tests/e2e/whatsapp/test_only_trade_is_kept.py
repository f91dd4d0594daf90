"""Marked words on an owner's own number are searched for wherever the platform writes or sends."""

import asyncio
import zipfile
from dataclasses import dataclass, replace

from tests.support import backups
from tests.support.commerce.own_number.private_contacts import tables_with
from tests.support.fakes.fake_llm import CallTools
from tests.support.fakes.fake_waha import FakeWaha
from tests.support.fakes.waha_webhooks import CUSTOMER, SHOP, file, new_native_id
from tests.support.servers.stack import LONG_LEASES, Shop, Stack
from tests.support.waiting import until

OWN_LID = "55500011122@lid"
GROUP = "120363000000000001@g.us"
STRANGER = "6281230000002@c.us"
MOTHER = "6281230000003@c.us"
CODE = "48291377"
DAY = 24 * 3600
"""Passes an evening's reading, whenever the test starts."""
IS_IDLE = """
    SELECT NOT EXISTS (
        SELECT FROM queue_messages WHERE available_at <= platform_now() OR lease_until IS NOT NULL
    )
"""


@dataclass
class Phone:
    """The owner's phone, whose clock is the database's."""

    shop: Shop
    waha: FakeWaha
    shift: int = 0

    async def write(self, chat, text, *, from_me=False):
        """Send the text as a webhook, into the history alone, and inside a document."""
        hooks = replace(self.shop.hooks, me_lid=OWN_LID)
        now = await self.shop.stack.database.fetchval("SELECT platform_now()")
        options = {"chat": chat, "from_me": from_me, "at": now.timestamp()}
        name = f"{new_native_id()}.pdf"
        content = f"%PDF-1.4 {text}-document".encode()
        self.waha.files[f"/api/files/{hooks.session}/{name}"] = (content, "application/pdf")
        document = file("application/pdf", name=name, session=hooks.session)

        self.waha.remember(chat, hooks.payload(f"{text}-history", **options))
        await self.shop.receives(hooks.message(f"{text}-webhook", **options))
        if CODE not in text:  # files are not masked
            await self.shop.receives(hooks.message(None, media=document, **options))

    async def sweep_history(self):
        """Restart the agent, which reads the history when it starts."""
        stack = self.shop.stack
        await self._until_idle()
        await asyncio.to_thread(stack.stop, "commerce-agent")
        await stack.database.execute("UPDATE channels SET gap_repair = 'unknown'")
        stack.start("commerce-agent")
        await until(lambda: stack.database.fetchval("SELECT gap_repair = 'ok' FROM channels"))
        await self._until_idle()

    async def wait(self, seconds):
        await self._until_idle()
        self.shift += seconds
        await self.shop.stack.database.jump(self.shift)
        await self._until_idle()

    async def _until_idle(self):
        await until(lambda: self.shop.stack.database.fetchval(IS_IDLE))


def count_requests(llm, word):
    return sum(word in str(request.body) for request in llm.requests)


def read_backup(stack):
    path = stack.folder / "backup.zip"
    done = backups.run("backup", "--out", path, env=stack.environment)
    assert done.returncode == 0, done.stderr
    with zipfile.ZipFile(path) as archive:
        content = b"".join(map(archive.read, archive.namelist()))
    path.unlink()
    return content


async def find_places(stack, llm, *words):
    """Map each word to the kinds of place that hold it, as text or as hexadecimal bytes."""
    files = [path for path in stack.folder.rglob("*") if path.is_file()]
    contents = {
        "file": b"".join(path.read_bytes() for path in files if path.suffix != ".log"),
        "log": b"".join(path.read_bytes() for path in files if path.suffix == ".log"),
        "model": str([request.body for request in llm.requests]).encode(),
        "backup": await asyncio.to_thread(read_backup, stack),
    }
    places = {}
    for word in words:
        forms = (word.encode(), word.encode().hex().encode())
        places[word] = {
            place for place, content in contents.items() if any(form in content for form in forms)
        }
        if await tables_with(stack.database, word):
            places[word].add("table")
    return places


async def test_only_trade_is_kept_and_read(tmp_path, embedded_postgres, waha, llm):
    waha.engine = "GOWS"
    llm.rule = lambda request: CallTools(("propose", {"personal": "xfamily" in str(request.body)}))
    settings = LONG_LEASES | {"LOG_LEVEL": "DEBUG"}
    async with Stack(tmp_path, postgres=embedded_postgres, settings=settings) as stack:
        db = stack.database
        shop = await stack.a_shop("warung", llm=llm, waha=waha, engine="GOWS")
        await db.execute("UPDATE channels SET ai_mode = 'assist'")
        waha.sessions[shop.hooks.session].me_lid = OWN_LID
        phone = Phone(shop, waha)
        await phone.sweep_history()  # the first only marks where the next one starts

        for from_me in (False, True):
            await phone.wait(30)  # a quicker reply could pass for a greeting
            await phone.write(CUSTOMER, f"Kode OTP Anda {CODE}. xtrade", from_me=from_me)
            await phone.write(GROUP, "xgroup", from_me=from_me)
            await phone.write(MOTHER, "xfamily", from_me=from_me)
        await phone.write(SHOP, "xnote", from_me=True)
        await phone.write(OWN_LID, "xnote", from_me=True)
        await phone.write(STRANGER, "xonesided")
        await phone.sweep_history()
        assert "inbox_events" in await tables_with(db, "xonesided-history")  # in a bytea

        # Searched before any clean-up could remove them.
        nowhere = {"xnote": set(), CODE: set(), "xgroup": set()}
        assert await find_places(stack, llm, *nowhere) == nowhere

        await phone.wait(DAY)
        await until(lambda: db.fetchval("SELECT count(personal_since) FROM conversations"))
        await phone.write(STRANGER, "xonesided")
        for from_me in (False, True):
            await phone.wait(30)
            await phone.write(MOTHER, "xlater", from_me=from_me)
            await phone.write(CUSTOMER, "xreorder", from_me=from_me)
        await phone.wait(DAY)
        await until(lambda: count_requests(llm, "xreorder"))
        await phone.wait(DAY)

        stored = {"table", "backup"}
        expected = nowhere | {
            "xonesided-webhook": stored,
            "xonesided-history": stored,
            "xonesided-document": {"file", "backup"},
            "xfamily": stored | {"file", "model"},
            "xlater": stored | {"file"},
            "••••••. xtrade-webhook": stored | {"model"},
            "••••••. xtrade-history": stored | {"model"},
        }
        assert await find_places(stack, llm, *expected) == expected
        assert count_requests(llm, "xfamily") == 1
        assert waha.texts() == []

        # No message is logged, so the shop's id proves that the logs are searched.
        places = await find_places(stack, llm, str(shop.id))
        assert "log" in places[str(shop.id)]
