"""An owner sells by a Status, a voice note and a photo of a bill, and types nothing."""

from selectolax.lexbor import LexborHTMLParser

from commerce_agent.domain.value_objects.tenants.role import Role
from tests.support.commerce.own_number.posts import quoting
from tests.support.commerce.voice_notes import server as server
from tests.support.fakes.fake_llm import CallTools
from tests.support.fakes.fake_transcription import KEY, MODEL, voice_note
from tests.support.fakes.waha_webhooks import file
from tests.support.gateway.console import INDONESIAN, signed_in, text_of
from tests.support.product_pages import a_photo
from tests.support.servers.stack import LONG_LEASES, PASSWORD, Stack
from tests.support.waiting import until

STATUS = "puding mangga cup 8rb"
ASKED = "sama risol lima ya, antar ke Jalan Mawar"
SPOKEN = "siap bu, risolnya tiga ribu satu"
ORDER = {
    "messages": [1, 2, 3, 4],
    "items": [
        {"name": "Puding mangga", "quantity": 10, "price": 8000},
        {"name": "Risol", "quantity": 5, "price": 3000},
    ],
    "delivery": "shipping",
    "address": "Jalan Mawar",
    "shipping_fee": 20000,
    "total": 115000,
}
BILL = {"message": 4, "amounts": [20000, 115000]}
IS_STORED = """
    SELECT NOT EXISTS (SELECT FROM queue_messages WHERE kind LIKE ANY('{inbox.%,message.%}'))
"""


async def sell(shop, waha):
    hooks = shop.hooks

    def media(name, data, mimetype):
        waha.files[f"/api/files/{hooks.session}/{name}"] = (data, mimetype)
        return file(mimetype, name=name, session=hooks.session)

    for webhook in (
        hooks.message("mau 10", **quoting(STATUS)),
        hooks.message(None, media=media("asked.oga", voice_note(ASKED), "audio/ogg")),
        hooks.own(None, media=media("spoken.oga", voice_note(SPOKEN), "audio/ogg")),
        hooks.own(None, media=media("bill.jpg", a_photo("tan"), "image/jpeg")),
        hooks.message(None, media=media("map.pdf", b"%PDF-1.4", "application/pdf")),
    ):
        await shop.receives(webhook)
        await until(lambda: shop.stack.database.fetchval(IS_STORED))


async def test_she_sells_by_status_voice_note_and_a_photo_of_a_bill(
    tmp_path, embedded_postgres, waha, llm, server
):
    waha.engine = "GOWS"
    llm.rule = lambda _: CallTools(("propose", {"orders": [ORDER], "pictures": [BILL]}))
    settings = LONG_LEASES | {
        "TRANSCRIPTION_MODEL": MODEL,
        "TRANSCRIPTION_BASE_URL": f"http://{server.host}/v1",
        "TRANSCRIPTION_API_KEY": KEY,
    }
    async with Stack(tmp_path, postgres=embedded_postgres, settings=settings) as stack:
        db = stack.database
        shop = await stack.a_shop("warung", llm=llm, waha=waha, engine="GOWS")
        await db.execute("UPDATE channels SET ai_mode = 'assist'")
        await db.execute("UPDATE llm_configs SET sees_images = true")
        email = await stack.hire(shop.id, name="Rina", role=Role.OWNER)
        await sell(shop, waha)
        await db.jump(200)  # the chat goes quiet

        await until(lambda: db.fetchval("SELECT count(*) FROM proposals"))
        owner = await signed_in(stack.http, email, PASSWORD)
        page = await text_of(stack.http, "/console/proposals", owner | INDONESIAN)
        card = LexborHTMLParser(page).css_first(".proposal")
        for words in (STATUS, SPOKEN, "Tidak terbaca oleh AI"):
            assert words in card.text()
        photo, audio = [
            await stack.http.get(card.css_first(each).attrs["src"], headers=owner)
            for each in ("img", ".from-shop audio")
        ]
        assert (photo.headers["content-type"], audio.content) == ("image/jpeg", voice_note(SPOKEN))

        [proposal] = (await shop.call("GET", "/proposals"))["data"]
        status, spoken, bill = proposal["review"]["sources"]
        assert (status["post"], spoken["transcript"]) == (STATUS, SPOKEN)
        assert bill["has_picture"]
        [unread] = proposal["review"]["unread_files"]
        assert unread["content_type"] == "document"
        await shop.call("POST", f"/proposals/{proposal['id']}/accept", {})

        [order] = (await shop.call("GET", "/orders"))["data"]
        assert order["total"]["amount"] == 115000
        [request] = llm.requests
        for words in (STATUS, ASKED, SPOKEN, "picture in message 4", "data:image/jpeg"):
            assert words in str(request.body)
        assert await db.fetchval("SELECT count(*) FROM sends") == 0
