"""The owner's posts, voice notes and pictures count in a reading, and what is unread is stored."""

import time
from functools import partial

import pytest
import pytest_asyncio

from commerce_agent.application.ports.channels import FileGone
from commerce_agent.application.services.conversations.ai_modes import follow_mode
from commerce_agent.application.services.conversations.conversation_service import (
    ConversationService,
)
from commerce_agent.application.services.inbound.attachments import store_attachment
from commerce_agent.application.tasks import reading_task
from commerce_agent.infrastructure.llm.proposals.images import MAX_IMAGES
from commerce_agent.infrastructure.persistence.proposals.queries import SqlProposalQueries
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from commerce_agent.infrastructure.transcription import open_transcriber
from shared.kernel.ids import new_id
from shared.media.folder import MediaFolder
from tests.support.commerce.agent import gateways as gateways
from tests.support.commerce.agent import open_shop as open_shop
from tests.support.commerce.agent import provider as provider
from tests.support.commerce.own_number.posts import GROUP, quoting
from tests.support.commerce.own_number.readings import PhoneChat, proposes
from tests.support.commerce.voice_notes import server as server
from tests.support.fakes.fake_transcription import voice_note
from tests.support.fakes.scripted_model import ScriptedModel
from tests.support.fakes.waha_webhooks import file
from tests.support.gateway.work import Unheard
from tests.support.product_pages import a_photo

PHOTO = a_photo("navy")
POST = "puding mangga cup 8rb"
PUDDING = {"messages": [1, 2], "items": [{"name": "Puding", "quantity": 10, "price": 8000}]}
COFFEE = {"product": "Es Kopi Susu Gula Aren Regular", "quantity": 2}


class Files:
    def __init__(self):
        self.stored = {}

    async def fetch(self, tenant, channel, wanted):
        data = self.stored.get((wanted.path or "").rpartition("/")[2])
        if data is None:
            raise FileGone
        return data

    def add(self, data, mimetype="image/jpeg"):
        name = f"file{len(self.stored)}"
        self.stored[name] = data
        return file(mimetype, name=name)


class FileChat(PhoneChat):
    files: Files

    async def gets(self, text=None, *, is_loaded=True, **fields):
        await self.wait(20)
        await self.deliver(self.env.hooks.message(text, at=time.time() + self.ahead, **fields))
        if is_loaded:
            await self.load()

    async def shows(self, data=PHOTO, mimetype="image/jpeg", **fields):
        await self.gets(media=self.files.add(data, mimetype), **fields)

    async def speaks(self, words, **fields):
        await self.shows(voice_note(words), "audio/ogg; codecs=opus", **fields)

    async def load(self):
        for kind in ("message.file", "message.transcribe", "message.match"):
            for _ in range(await self.env.count("queue_messages", f"kind = '{kind}'")):
                assert await self.env.do(await self.env.claim(kind)) == "done"

    async def sources(self, proposal):
        found = await SqlProposalQueries(self.env.work.database).quotes(self.env.tenant, [proposal])
        return [found[key] for key in proposal.source_ids]

    async def unread(self):
        files = await SqlProposalQueries(self.env.work.database).unread_files(self.env.tenant)
        return [(unread.content_type, unread.reason) for unread in files]

    @property
    def request(self):
        return self.model.calls[-1][1]

    @property
    def picture_labels(self):
        return [part["text"].strip() for part in self.request.content[1::2]]


@pytest_asyncio.fixture(loop_scope="session")
async def chat(open_shop, server, tmp_path):
    model = ScriptedModel()
    files = Files()
    async with open_transcriber(server.settings()) as transcriber:
        resources = {"files": files, "transcriber": transcriber}
        async with open_shop(model, media_dir=tmp_path, resources=resources) as env:
            await env.db.execute("UPDATE channels SET ai_mode = 'assist'")
            await env.db.execute("UPDATE llm_configs SET sees_images = true")
            chat = FileChat(env, model)
            chat.files = files
            yield chat


async def test_her_quoted_post_gives_the_price(chat):
    await chat.gets("mau 10", **quoting(POST, source=GROUP))
    await chat.says("> siap")
    await chat.read(proposes(orders=[PUDDING]))

    [order] = await chat.proposals()
    assert order.content.lines[0].agreed_price.amount == 8000
    assert [source.post for source in await chat.sources(order)] == [POST]


async def test_another_persons_post_gives_no_price(chat):
    await chat.gets("mau 10", **quoting(POST, author="62899000111@c.us", source=GROUP))
    await chat.says("> siap")
    await chat.read(proposes(orders=[PUDDING]), proposes(orders=[PUDDING]))

    [order] = await chat.proposals()
    assert order.content.lines[0].agreed_price is None
    assert "is not the shop's" in chat.request.text


async def test_pictures_of_a_status_the_phone_and_the_console_come_in_one_call(chat, tmp_path):
    await chat.gets("mau 10", **quoting(None, picture=chat.files.add(PHOTO)))
    await chat.shows(from_me=True)
    await chat.shows()
    await chat.wait(20)
    env = chat.env
    bill = await store_attachment(MediaFolder(tmp_path), env.tenant, new_id(), PHOTO, name=None)
    console = ConversationService(partial(SqlUnitOfWork, env.work.database), Unheard())
    await console.send_as_staff(
        env.tenant, await env.conversation_id(), "", actor="Rina", file=bill
    )
    pictures = [{"message": 1, "amounts": [8000]}, {"message": 4, "amounts": [80000]}]
    await chat.read(proposes(orders=[PUDDING | {"total": 80000}], pictures=pictures))

    [order] = await chat.proposals()
    assert order.content.stated_total.amount == 80000
    assert [source.has_picture for source in await chat.sources(order)] == [True, True]
    assert len(chat.model.calls) == 1
    owners = enumerate(("shop", "shop", "customer", "shop"), 1)
    assert chat.picture_labels == [f"The {who}'s picture in message {n}:" for n, who in owners]


@pytest.mark.parametrize(
    "pictures", [[], pytest.param([{"message": 2, "amounts": [15000]}], marks=pytest.mark.quick)]
)
async def test_her_photo_does_not_grant_the_customers_price(chat, pictures):
    await chat.says("es kopi aren 2, 15rb aja ya")
    await chat.shows(from_me=True)
    sale = {"messages": [1, 2], "items": [COFFEE | {"price": 15000}]}
    await chat.read(proposes(orders=[sale], pictures=pictures))

    [order] = await chat.proposals()
    assert order.content.lines[0].agreed_price is None
    assert order.content.claimed.lines[0].agreed_price.amount == 15000


async def test_her_photo_does_not_confirm_the_customers_payment(chat):
    await chat.says("udah tf 130rb ya")
    await chat.shows(from_me=True)
    await chat.read(proposes(payments=[{"messages": [1, 2], "amount": 130000, "confirmed": True}]))

    [payment] = await chat.proposals()
    assert payment.content.is_question


@pytest.mark.parametrize("is_hers", [True, False])
async def test_an_unseen_picture_or_the_customers_gives_no_price(chat, is_hers):
    await chat.env.db.execute("UPDATE llm_configs SET sees_images = $1", not is_hers)
    await chat.says("mau puding", "> siap")
    await chat.shows(from_me=is_hers)
    answer = partial(proposes, orders=[PUDDING], pictures=[{"message": 3, "amounts": [8000]}])
    await chat.read(answer(), answer())

    [order] = await chat.proposals()
    assert order.content.lines[0].agreed_price is None
    assert await chat.env.count("file_readings", "reason = 'no_vision'") == is_hers


async def test_her_voice_note_gives_the_price_and_stops_nothing(chat):
    await chat.says("mau puding 10")
    await chat.speaks("siap, delapan ribu satunya", from_me=True)
    await chat.speaks("stop", from_me=True)
    await chat.read(proposes(orders=[PUDDING]))

    [order] = await chat.proposals()
    [source] = await chat.sources(order)
    assert (source.text, source.has_audio) == ("siap, delapan ribu satunya", True)
    async with chat.uow() as uow:
        customer = await uow.customers.get((await chat.env.conversation())["customer_id"])
    assert not customer.opted_out


@pytest.mark.quick
async def test_her_voice_note_is_not_transcribed_without_a_mode(chat, server):
    await chat.env.db.execute("UPDATE channels SET ai_mode = NULL")
    await chat.says("halo")
    await chat.speaks("halo juga", from_me=True)

    assert server.forms == []


@pytest.mark.quick
async def test_a_spoken_code_is_masked(chat):
    await chat.says("> halo")
    await chat.speaks("kode verifikasi Anda 482913")

    text = await chat.env.db.fetchval("SELECT max(content->'transcript'->>'text') FROM messages")
    assert text.startswith("kode verifikasi")
    assert "482913" not in text


@pytest.mark.quick
async def test_files_of_a_one_sided_chat_wait_for_its_first_reading(chat, server):
    await chat.speaks("mau puding sepuluh")
    await chat.shows()
    assert server.forms == []
    assert await chat.env.count("messages", "content::text LIKE '%held_back%'") == 2

    await chat.wait(86400)
    await chat.says("> siap")
    assert await chat.read() == "postponed"
    await chat.load()
    assert await chat.read(proposes()) == "done"
    assert "mau puding sepuluh" in chat.request.text
    assert await chat.env.count("messages", "content::text LIKE '%held_back%'") == 0


async def test_a_paused_chat_is_not_transcribed(chat, server):
    await chat.says("halo", "> halo ma")
    await chat.env.db.execute("UPDATE conversations SET personal_since = platform_now()")
    await chat.speaks("sudah makan?")
    await chat.speaks("sudah", from_me=True)

    assert server.forms == []


async def test_a_reading_that_she_asks_for_hears_one_side_and_lists_nothing(chat):
    await chat.speaks("mau puding sepuluh")
    await chat.shows(b"%PDF-1.4", "application/pdf")
    async with chat.uow() as uow:
        conversation = await uow.conversations.get(await chat.env.conversation_id())
        conversation.ask_for_reading(at=await uow.now())
        await uow.tx.enqueue(reading_task(conversation.id))
        await uow.commit()
    assert await chat.read() == "postponed"
    await chat.load()
    await chat.read(proposes())

    assert "mau puding sepuluh" in chat.request.text
    assert await chat.unread() == []


async def test_the_ai_hears_a_held_voice_note_before_it_answers(chat, server):
    await chat.speaks("ada kopi?")
    await chat.wait(1800)
    await chat.env.db.execute("UPDATE channels SET ai_mode = 'answer'")
    async with chat.uow() as uow:
        conversation = await uow.conversations.get(await chat.env.conversation_id())
        await follow_mode(uow, conversation, at=await uow.now(), actor="Rina")
        await uow.commit()

    assert await chat.env.do(await chat.env.claim("conversation.turn")) == "postponed"
    await chat.load()
    assert len(server.forms) == 1


async def test_a_slow_download_is_named_and_read_when_it_comes(chat):
    await chat.says("berapa semuanya?")
    await chat.shows(from_me=True, is_loaded=False)
    assert await chat.read(proposes()) == "done"
    assert await chat.unread() == [("image", "not_loaded")]

    await chat.load()
    await chat.read(proposes())
    assert chat.picture_labels == ["The shop's picture in message 2:"]
    assert await chat.unread() == []


async def test_each_unread_file_is_stored_with_its_reason(chat):
    await chat.gets("mau", **quoting(None, thumbnail=PHOTO))
    await chat.shows(None, from_me=True)
    await chat.speaks("...")
    await chat.shows(b"%PDF-1.4", "application/pdf")
    await chat.shows(None, "video/mp4")
    await chat.shows(None, "image/webp", _data={"message": {"stickerMessage": {"url": "x"}}})
    await chat.read(proposes())

    assert await chat.unread() == [
        ("image", "only_preview"),
        ("image", "not_loaded"),
        ("voice", "not_transcribed"),
        ("document", "unsupported"),
        ("video", "unsupported"),
    ]


async def test_only_a_picture_that_no_reading_saw_is_one_too_many(chat):
    await chat.shows(from_me=True)
    for _ in range(MAX_IMAGES):
        await chat.shows()
    await chat.read(proposes())
    await chat.shows(from_me=True)
    await chat.read(proposes())

    assert len(chat.picture_labels) == MAX_IMAGES
    assert chat.picture_labels[0] == "The shop's picture in message 1:"
    assert await chat.unread() == [("image", "too_many")]


@pytest.mark.parametrize(("messages", "prices"), [([1, 2], []), ([2, 3], [8000])])
async def test_her_broadcast_gives_the_price_but_agrees_to_no_order(chat, messages, prices):
    await chat.says(f"> {POST}", "mau 10", "> siap")
    mark = (
        "UPDATE messages SET content = jsonb_build_object('broadcast_list', true) WHERE body = $1"
    )
    await chat.env.db.execute(mark, POST)
    await chat.read(proposes(orders=[PUDDING | {"messages": messages}]), proposes())

    orders = await chat.proposals()
    assert [order.content.lines[0].agreed_price.amount for order in orders] == prices
