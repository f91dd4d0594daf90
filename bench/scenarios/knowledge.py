"""Knowledge search: recall on FacQA, and latency with 10,000 passages under row-level security.

``--facqa FOLDER`` names ``passages.jsonl`` (id, text) and ``questions.jsonl`` (question, passage).
Without it, only latency is measured, on generated text. Recall is also measured with
EMBEDDING_MODEL, if that is set. Latency uses random vectors and leaves out the model's own time.
"""

import json
import time
from collections.abc import Sequence
from functools import partial
from pathlib import Path
from random import Random

from bench.report import Row, percentile, row
from bench.runner import Options
from commerce_agent.application.ports.knowledge import Embedder
from commerce_agent.application.services.knowledge.knowledge_service import add_entry
from commerce_agent.application.services.knowledge.search import EmbeddingUpdate, KnowledgeSearch
from commerce_agent.infrastructure.embeddings import open_embedder, semantic_search
from commerce_agent.infrastructure.persistence.knowledge.search import (
    SqlKnowledgeIndex,
    SqlVectorStore,
)
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.config.settings import EmbeddingSettings
from shared.kernel.ids import TenantId
from shared.persistence.database import Database, open_database
from shared.persistence.provisioning import enable_pgvector
from tests.support import rows
from tests.support.servers.postgres import PostgresForTests, TestDatabase

PASSAGES = 10_000
DIMENSIONS = 384
_TITLE = "-"
"""FacQA's passages have no titles."""

Questions = Sequence[tuple[str, str]]
"""Each question with the passage that answers it."""


class Knowledge:
    name = "knowledge"
    title = "Knowledge: finding the passage that answers a question"

    async def run(self, options: Options) -> list[Row]:
        passages, questions = _facqa(options.facqa) if options.facqa else _generated()
        count = options.count(PASSAGES)
        found: list[Row] = []
        async with PostgresForTests(private=True, embedded=True) as server:
            db = await server.database()
            await enable_pgvector(db.admin_url)
            async with open_database(db.settings) as database:
                if options.facqa:
                    found += await _recall(database, await _shop(db, database, passages), questions)
                tenant = await _shop(
                    db, database, [passages[n % len(passages)] for n in range(count)]
                )
                for name, embedder in (("lexical", None), ("hybrid", _RandomEmbedder())):
                    search = await _search(database, tenant, embedder)
                    await db.execute("VACUUM ANALYZE")
                    p95 = [await _p95(search, tenant, questions) for _ in range(options.rounds)]
                    found.append(row(f"knowledge.{name}.p95", p95, unit="ms"))
        options.notes[self.name] = (
            f"{len(questions)} questions, one at a time, on {count:,} passages "
            f"({'FacQA, repeated' if options.facqa else 'generated'}); without the embedding call"
        )
        return found


class _RandomEmbedder:
    model = "random"

    async def embed(self, texts: Sequence[str]) -> list[list[float]]:
        return [[each.random() - 0.5 for _ in range(DIMENSIONS)] for each in map(Random, texts)]


async def _recall(database: Database, tenant: TenantId, questions: Questions) -> list[Row]:
    found = []
    async with open_embedder(EmbeddingSettings()) as model:
        for name, embedder in [("lexical", None), *([("hybrid", model)] if model else [])]:
            search = await _search(database, tenant, embedder)
            results = [
                [hit.text == passage for hit in await search.search(tenant, question, limit=3)]
                for question, passage in questions
            ]
            first, top3 = (100 * sum(any(r[:n]) for r in results) / len(results) for n in (1, 3))
            found.append(row(f"knowledge.{name}.top1", [first], unit="%"))
            found.append(row(f"knowledge.{name}.top3", [top3], unit="%"))
    return found


async def _p95(search: KnowledgeSearch, tenant: TenantId, questions: Questions) -> float:
    milliseconds = []
    for question, _ in questions:
        began = time.perf_counter()
        await search.search(tenant, question)
        milliseconds.append(1000 * (time.perf_counter() - began))
    return percentile(sorted(milliseconds), 0.95)


async def _shop(db: TestDatabase, database: Database, passages: Sequence[str]) -> TenantId:
    tenant = await rows.a_tenant(db)
    for start in range(0, len(passages), 500):
        async with SqlUnitOfWork(database, tenant) as uow:
            for text in passages[start : start + 500]:
                await add_entry(uow, title=_TITLE, text=text)
                uow.stores.clear()  # or each entry would be compared again at every flush
            await uow.commit()
        await db.execute("ANALYZE knowledge_entries, knowledge_passages, knowledge_terms")
    return tenant


async def _search(
    database: Database, tenant: TenantId, embedder: Embedder | None
) -> KnowledgeSearch:
    update = EmbeddingUpdate(partial(SqlUnitOfWork, database), SqlVectorStore(database), embedder)
    while await update.update(tenant):
        pass
    return KnowledgeSearch(SqlKnowledgeIndex(database), semantic_search(database, embedder))


def _facqa(folder: Path) -> tuple[list[str], Questions]:
    def read(name: str) -> list[dict[str, str]]:
        return [json.loads(line) for line in (folder / name).read_text("utf-8").splitlines()]

    passages = {each["id"]: " ".join(each["text"].split()) for each in read("passages.jsonl")}
    questions = [(each["question"], passages[each["passage"]]) for each in read("questions.jsonl")]
    return list(passages.values()), questions


def _generated() -> tuple[list[str], Questions]:
    """Words follow Zipf's law, without the commonest hundred, which are stop words."""
    rng = Random(1)
    words = [f"kata{rank}" for rank in range(100, 20_000)]
    weights = [1 / rank for rank in range(100, 20_000)]
    chosen = rng.choices(words, weights, k=40 * PASSAGES)
    passages = [" ".join(chosen[start : start + 40]) for start in range(0, len(chosen), 40)]
    return passages, [(" ".join(rng.sample(each.split(), 8)), each) for each in passages[:200]]
