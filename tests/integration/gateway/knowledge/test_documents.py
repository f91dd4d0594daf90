"""Files and web pages are accepted at once and read by a worker."""

import asyncio
from datetime import timedelta
from functools import partial

import pytest
from aiohttp import web

from commerce_agent.application.ports.documents import Document
from commerce_agent.application.services.knowledge import documents, knowledge_service
from commerce_agent.application.services.knowledge.documents import DocumentImport
from commerce_agent.application.tasks import READ_TASK
from commerce_agent.domain.value_objects.knowledge import UnreadableDocument
from commerce_agent.infrastructure.documents.reader import IsolatedDocumentReader
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.tasks import Queue
from shared.messaging.platform import open_queue_runtime
from tests.support.commerce.documents import a_docx, a_pdf, a_picture, a_workbook, local_site
from tests.support.gateway.app import settings_for


async def read_all(database, *allow_hosts):
    async with open_queue_runtime(settings_for(database)) as work:
        uow = partial(SqlUnitOfWork, work.database)
        worker = DocumentImport(uow, IsolatedDocumentReader(allow_hosts))
        for claim in await work.queue.claim(Queue.CRM_TASKS, 50, wait=timedelta(0)):
            if claim.kind == READ_TASK:
                await worker.handle(claim)


async def current(knowledge, response):
    assert response.status_code == 202, response.text
    return (await knowledge.call("GET", f"/{response.json()['id']}")).json()


@pytest.mark.quick
async def test_a_file_becomes_searchable_and_a_broken_one_says_so(knowledge, gateway_db):
    pdf = a_pdf("Garansi penggiling berlaku dua tahun.")
    good = await knowledge.call("POST", "/files", params={"name": "syarat.pdf"}, content=pdf)
    broken = await knowledge.call("POST", "/files", content=pdf[:200])
    assert good.json()["status"] == "reading"

    await read_all(gateway_db)

    [hit] = await knowledge.search("garansinya berapa lama?")
    assert (hit["entry_id"], hit["source"]) == (good.json()["id"], "syarat.pdf")
    failed = await current(knowledge, broken)
    assert (failed["status"], failed["error"]) == ("failed", "broken")
    assert failed["error_message"] == "The file is damaged. Save or export it again."
    assert await gateway_db.fetchval("SELECT count(*) FROM knowledge_uploads") == 0


async def test_wrong_files_and_addresses_are_refused_at_once(knowledge):
    photo = await knowledge.call("POST", "/files", content=a_picture("PNG"))
    huge = await knowledge.call("POST", "/files", content=b"a" * 10_000_001)
    address = await knowledge.call("POST", "/pages", json={"url": "bukan alamat"})

    packed = await knowledge.call("POST", "/files", content=a_docx(" " * 26_000_000))

    assert [each.status_code for each in (photo, huge, address, packed)] == [422, 413, 422, 422]
    assert (await knowledge.call("GET")).json()["data"] == []


async def test_a_page_is_followed_through_redirects_and_survives_an_outage(knowledge, gateway_db):
    pages = {
        "/faq": "<html><title>FAQ</title><body><p>Kami menerima kartu debit.</p></body></html>"
    }

    async def site(request):
        if request.path == "/":
            return web.Response(status=301, headers={"location": "/faq"})
        if request.path not in pages:
            return web.Response(status=404)
        return web.Response(text=pages[request.path], content_type="text/html")

    async with local_site(site) as host:
        added = await knowledge.call("POST", "/pages", json={"url": f"http://{host}/"})
        await read_all(gateway_db, host)
        assert (await current(knowledge, added))["title"] == "FAQ"

        pages.clear()
        await knowledge.call("POST", f"/{added.json()['id']}/refresh")
        await read_all(gateway_db, host)

    assert (await current(knowledge, added))["error"] == "page_missing"
    assert (await knowledge.search("kartu debit"))[0]["text"] == "Kami menerima kartu debit."


async def test_a_redirect_to_a_private_address_is_not_followed():
    reached = []

    async def private(request):
        reached.append(request.path)
        return web.Response(text="rahasia")

    async def public(request):
        return web.Response(status=302, headers={"location": f"https://{private_host}/"})

    async with local_site(private) as private_host, local_site(public) as host:
        with pytest.raises(UnreadableDocument) as raised:
            await IsolatedDocumentReader([host]).read_page(f"http://{host}/")

    assert (raised.value.reason, reached) == ("address_refused", [])


async def test_a_file_that_takes_too_long_is_given_up():
    with pytest.raises(UnreadableDocument) as raised:
        await IsolatedDocumentReader(timeout=0.01).read_file(a_pdf("Halo"))
    assert raised.value.reason == "too_complex"


async def test_a_workbook_is_read_with_its_warnings_until_its_text_is_changed(
    knowledge, gateway_db
):
    def arrange(sheet):
        sheet.column_dimensions["B"].hidden = True
        sheet["C2"].number_format = "#,##0"

    book = a_workbook([["Barang", "Modal", "Harga"], ["Gamis", 90000, 135000]], arrange)
    added = await knowledge.call("POST", "/files", content=book)
    await read_all(gateway_db)

    entry = await current(knowledge, added)
    assert entry["text"] == "# Harga\n\nBarang | Harga\nGamis | 135.000"
    assert entry["warning_messages"] == ["Hidden sheets, rows and columns were not read."]
    assert (await knowledge.call("GET")).json()["data"][0]["warnings"] == ["hidden_cells"]
    for text, warnings in ((entry["text"], ["hidden_cells"]), ("Gamis 140.000", [])):
        changed = await knowledge.call("PATCH", f"/{entry['id']}", json={"text": text})
        assert changed.json()["warnings"] == warnings


async def test_a_page_is_read_with_the_charset_of_its_header_and_whole_links():
    async def site(request):
        page = "<p>Żurek: <a href='pesan'>di sini</a></p>".encode("iso-8859-2")
        return web.Response(body=page, content_type="text/html", charset="iso-8859-2")

    async with local_site(site) as host:
        page = await IsolatedDocumentReader([host]).read_page(f"http://{host}/menu/")
    assert page == Document(f"Żurek: di sini (http://{host}/menu/pesan)")


async def test_a_full_shop_can_only_shorten_its_knowledge(knowledge, gateway_db, monkeypatch):
    entry = await knowledge.add("Retur", "Dalam tujuh hari. " * 5)
    file = await knowledge.call("POST", "/files", content=b"Garansi satu tahun.")
    monkeypatch.setattr(documents, "MAX_UNREAD_ENTRIES", 1)
    busy = await knowledge.call("POST", "/files", content=b"Parkir gratis.")
    monkeypatch.setattr(knowledge_service, "MAX_SHOP_BYTES", 50)
    await read_all(gateway_db)

    refused = [
        await knowledge.call("POST", json={"title": "Wifi", "text": "Ada."}),
        await knowledge.call("POST", "/files", content=b"Parkir gratis."),
        await knowledge.call("PATCH", f"/{entry['id']}", json={"text": "Panjang. " * 20}),
    ]
    shortened = await knowledge.call("PATCH", f"/{entry['id']}", json={"text": "Tujuh hari."})

    assert (busy.status_code, "knowledge_busy" in busy.text) == (409, True)
    assert all(each.status_code == 409 and "knowledge_full" in each.text for each in refused)
    assert (await current(knowledge, file))["error"] == "knowledge_full"
    assert shortened.status_code == 200


async def test_a_shop_has_one_file_read_at_a_time(knowledge, gateway_db):
    class Reader:
        running = most = 0

        async def read_file(self, content):
            self.running += 1
            self.most = max(self.most, self.running)
            await gateway_db.fetchval("SELECT pg_sleep(0.05)")  # lets the other tasks run
            self.running -= 1
            return Document(content.decode())

    for text in (b"satu", b"dua", b"tiga"):
        await knowledge.call("POST", "/files", content=text)
    async with open_queue_runtime(settings_for(gateway_db)) as work:
        worker = DocumentImport(partial(SqlUnitOfWork, work.database), reader := Reader())
        claims = await work.queue.claim(Queue.CRM_TASKS, 50, wait=timedelta(0))
        await asyncio.gather(*(worker.handle(each) for each in claims if each.kind == READ_TASK))

    assert reader.most == 1
    assert [each["status"] for each in (await knowledge.call("GET")).json()["data"]] == [
        "ready"
    ] * 3
