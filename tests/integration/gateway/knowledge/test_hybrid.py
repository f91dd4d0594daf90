"""Search by meaning, with pgvector and an OpenAI-compatible server."""

from contextlib import asynccontextmanager
from functools import partial

import pytest
import pytest_asyncio
from aiohttp import web

from ai_platform.doctor.components import check_search
from commerce_agent.application.services.knowledge.search import EmbeddingUpdate
from commerce_agent.infrastructure.embeddings import open_embedder
from commerce_agent.infrastructure.persistence.knowledge.search import SqlVectorStore
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.config.settings import EmbeddingSettings
from shared.persistence.database import open_database
from shared.persistence.provisioning import enable_pgvector
from tests.support.commerce.documents import local_site
from tests.support.gateway.app import a_key, a_shop, running, settings_for
from tests.support.gateway.knowledge import Knowledge

MEANINGS = (("puppy", "peliharaan"), ("vehicle", "parkir"), ("dessert", "tiramisu"))


class EmbeddingServer:
    """Gives each meaning a dimension. The model "wide" has more of them."""

    def __init__(self):
        self.texts = []
        self.is_down = False

    async def handle(self, request):
        assert (request.path, request.headers["authorization"]) == ("/v1/embeddings", "Bearer key")
        body = await request.json()
        self.texts += body["input"]
        if self.is_down:
            return web.Response(status=503)
        data = [
            {"index": index, "embedding": self._vector(text.lower(), body["model"])}
            for index, text in enumerate(body["input"])
        ]
        return web.json_response({"object": "list", "data": data[::-1]})

    @staticmethod
    def _vector(text, model):
        vector = [float(any(word in text for word in words)) for words in MEANINGS]
        return [*vector, float(not any(vector)), *[0.0] * (5 if model == "wide" else 0)]

    def settings(self, model="small"):
        url = f"http://{self.host}/v1"
        return EmbeddingSettings(
            embedding_model=model, embedding_base_url=url, embedding_api_key="key"
        )


@pytest.fixture
async def server():
    server = EmbeddingServer()
    async with local_site(server.handle) as server.host:
        yield server


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def db(embedded_postgres):
    made = await embedded_postgres.database()
    await enable_pgvector(made.admin_url)
    yield made
    await embedded_postgres.drop(made)


@asynccontextmanager
async def gateway(db, embeddings, shop):
    async with running(settings_for(db).model_copy(update={"embeddings": embeddings})) as http:
        yield Knowledge(http, shop, await a_key(db, shop, "*"))


async def embed_pending(db, embeddings, shop):
    async with open_database(db.settings) as database, open_embedder(embeddings) as embedder:
        uow = partial(SqlUnitOfWork, database)
        await EmbeddingUpdate(uow, SqlVectorStore(database), embedder).update(shop.id)


async def titles(knowledge, query):
    return [hit["title"] for hit in await knowledge.search(query) if hit["relevant"]]


async def test_meaning_follows_edits_and_a_new_model_and_survives_an_outage(db, server):
    shop = await a_shop(db)
    small = server.settings()
    wide = server.settings("wide")
    async with gateway(db, small, shop) as knowledge:
        pets = await knowledge.add("Hewan", "Hewan peliharaan boleh di teras.")
        await knowledge.add("Parkir", "Di samping kedai.")
        assert await titles(knowledge, "may I bring my puppy") == []
        await embed_pending(db, small, shop)
        assert await titles(knowledge, "may I bring my puppy") == ["Hewan"]

        await knowledge.call("PATCH", f"/{pets['id']}", json={"text": "Dilarang."})
        server.texts.clear()
        await embed_pending(db, small, shop)
        assert server.texts == ["Hewan\nDilarang."]
        assert await titles(knowledge, "may I bring my puppy") == []

    await db.execute("DELETE FROM queue_messages")
    async with gateway(db, wide, shop) as knowledge:
        assert await titles(knowledge, "my vehicle") == []
        assert await db.fetchval("SELECT kind FROM queue_messages") == "search.embed"
        await embed_pending(db, wide, shop)
        assert await titles(knowledge, "my vehicle") == ["Parkir"]
        assert await db.fetchval("SELECT array_agg(model) FROM embeddings") == ["wide", "wide"]

        server.is_down = True
        server.texts = []
        assert [await titles(knowledge, "parkir") for _ in range(3)] == [["Parkir"]] * 3
        assert server.texts == ["parkir"]
        assert await db.fetchval("SELECT service FROM service_failures") == "embeddings"
    assert "fails: the server answered 503" in (await check_search(db.url, wide)).message


async def test_products_are_found_by_meaning_within_the_price(db, server):
    shop = await a_shop(db)
    async with gateway(db, server.settings(), shop) as api:
        url = f"/v1/crm/tenants/{shop.slug}/products"
        for name in ("Tiramisu", "Espresso"):
            variants = [{"sku": name, "price": {"amount": 35_000, "currency": "IDR"}}]
            await api.http.post(url, json={"name": name, "variants": variants}, headers=api.key)
        await embed_pending(db, server.settings(), shop)

        found, too_dear = [
            (await api.http.get(f"{url}/search", params={"query": q}, headers=api.key)).json()
            for q in ("dessert", "dessert under 30rb")
        ]

    assert ([each["name"] for each in found["products"]], found["near"]) == (["Tiramisu"], True)
    assert too_dear["products"] == []


async def test_without_pgvector_search_is_lexical_and_doctor_says_so(gateway_db, shop, server):
    await enable_pgvector(gateway_db.owner_url)  # the owner may not create it
    async with gateway(gateway_db, server.settings(), shop) as knowledge:
        await knowledge.add("Parkir", "Di samping kedai.")
        await embed_pending(gateway_db, server.settings(), shop)

        assert await titles(knowledge, "parkir") == ["Parkir"]

    assert server.texts == []
    finding = await check_search(gateway_db.url, server.settings())
    assert (finding.state, "lacks the pgvector" in finding.message) == ("note", True)
