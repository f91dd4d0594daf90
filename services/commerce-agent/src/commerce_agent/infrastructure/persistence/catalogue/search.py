"""Product search with PostgreSQL full-text search.

`CatalogueVocabulary` turns the customer's words into search terms, and the database matches and
ranks. Prices and stock are always current; only the cached vocabulary may be slightly stale.
"""

import time
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from datetime import date, timedelta
from typing import Any
from uuid import UUID

from sqlalchemy import select, text
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.application.ports.catalogue import LARGE_CATALOGUE, SearchResult
from commerce_agent.application.ports.knowledge import Corpus
from commerce_agent.application.queries.product_queries import VariantRow
from commerce_agent.application.services.knowledge.search import SemanticSearch
from commerce_agent.domain.services.knowledge.ranking import fuse
from commerce_agent.domain.services.search.preferences import (
    Preferences,
    ProductOrder,
    parse_preferences,
)
from commerce_agent.domain.services.search.synonyms import with_tenant_words
from commerce_agent.domain.services.search.vocabulary import CatalogueVocabulary, ParsedQuery
from commerce_agent.domain.services.text.number_words import find_numbers
from commerce_agent.domain.value_objects.text import line, lines
from commerce_agent.infrastructure.persistence.base.queries import SqlQueries
from commerce_agent.infrastructure.persistence.catalogue.queries import (
    to_product_row,
    to_variant_row,
)
from commerce_agent.infrastructure.persistence.catalogue.search_sql import (
    BEST_SELLERS,
    FOR_SALE,
    browse_statement,
    listed_statement,
    match_statement,
    oldest_first_statement,
)
from commerce_agent.infrastructure.persistence.tables import search_synonyms
from shared.kernel import limits
from shared.kernel.ids import TenantId
from shared.persistence.database import Database
from shared.persistence.driver.prepared import Prepared
from shared.persistence.unit_of_work import Transaction


class SqlSearchSynonyms(SqlQueries):
    """A tenant's search synonyms, which map customers' words to the catalogue's."""

    async def get(self, tenant_id: TenantId) -> Mapping[str, Sequence[str]]:
        """Return each term with its synonyms."""
        async with Transaction(self._database, tenant_id) as tx:
            return await synonyms_of(tx.connection, tenant_id)

    async def put(self, tenant_id: TenantId, synonyms: Mapping[str, Sequence[str]]) -> None:
        """Add synonyms, replacing existing entries for the same terms.

        Raises:
            BadText: a word is empty, too long or unreadable.
        """
        rows = [
            {
                "tenant_id": tenant_id,
                "word": line(word, field="word", max_length=limits.SYNONYM).casefold(),
                "means": list(
                    lines(
                        meanings,
                        field="means",
                        max_count=limits.SYNONYMS,
                        max_length=limits.SYNONYM,
                    )
                ),
            }
            for word, meanings in synonyms.items()
        ]
        if not rows:
            return
        statement = insert(search_synonyms)
        replacing = statement.on_conflict_do_update(
            constraint="pk_search_synonyms", set_={"means": statement.excluded.means}
        )
        async with Transaction(self._database, tenant_id) as tx:
            await tx.connection.execute(replacing, rows)
            await tx.commit()


async def synonyms_of(
    connection: AsyncConnection, tenant_id: TenantId
) -> Mapping[str, Sequence[str]]:
    """Load a tenant's synonyms inside an open transaction."""
    query = select(search_synonyms.c.word, search_synonyms.c.means).where(
        search_synonyms.c.tenant_id == tenant_id
    )
    return {row.word: row.means for row in await connection.execute(query)}


MAX_RESULTS = 50
_MAX_CACHED_TENANTS = 256
_MIN_SIMILARITY = 0.5
_CURRENCY = text("SELECT currency FROM tenants WHERE id = :tenant")
_PLAN_EACH_TIME = "SET LOCAL plan_cache_mode = force_custom_plan; SET LOCAL jit = off"
"""A cached plan would parse the terms again for every product. JIT costs more than it saves."""

_NAMES = text(f"SELECT p.name FROM products p WHERE {FOR_SALE}")  # noqa: S608 - constants
_VARIANT_NAMES = text(
    "SELECT DISTINCT string_to_table(variant_words, chr(10)) FROM products"
    " WHERE tenant_id = :tenant AND active"
)
_CATEGORIES = text(
    f"SELECT DISTINCT p.category FROM products p WHERE {FOR_SALE} AND p.category <> ''"  # noqa: S608
    " ORDER BY p.category"
)


class SqlCatalogueSearch:
    """SQL implementation of `CatalogueSearch`.

    A shop's vocabulary is cached in this process for ``words_ttl``. Until it expires, a new product
    is found only by its correct spelling.
    """

    def __init__(
        self,
        database: Database,
        *,
        words_ttl: timedelta = timedelta(seconds=15),
        monotonic: Callable[[], float] = time.monotonic,
        semantic: SemanticSearch | None = None,
    ) -> None:
        self._database = database
        self._semantic = semantic
        self._words_ttl = words_ttl.total_seconds()
        self._monotonic = monotonic
        self._words: dict[TenantId, tuple[float, int, CatalogueVocabulary]] = {}

    async def search(
        self, tenant_id: TenantId, query: str, *, category: str | None = None, limit: int = 8
    ) -> SearchResult:
        limit = max(1, min(limit, MAX_RESULTS))
        async with Transaction(self._database, tenant_id, tuning=_PLAN_EACH_TIME) as tx:
            words = await self._words_of(tx.connection, tenant_id)
            values: dict[str, Any] = {"tenant": tenant_id, "limit": limit}
            if category is not None:
                meant = words.categories_meant(category)
                if meant:
                    values["categories"] = list(meant)
                else:
                    query = f"{query} {category}"
            currency = await _currency(tx.connection, tenant_id, query)
            wanted = (
                Preferences(words=query)  # its "termurah" or "10-25K" is not the customer's wish
                if words.is_title(query)
                else parse_preferences(query, currency, words.ends_in_name)
            )
            values |= {"min_price": wanted.min_price, "max_price": wanted.max_price}
            if wanted.order is ProductOrder.BEST_SELLING:
                sold = await BEST_SELLERS.fetch(tx.connection, values)
                values["best_sellers"] = [product_id for (product_id,) in sold]
            parsed = words.read(wanted.words)
            if parsed.terms:
                found = await _find(tx.connection, query, parsed, values, wanted.order)
            else:
                statement = browse_statement("categories" in values, wanted.order)
                found = await _page(tx.connection, statement, values)
        usual = Preferences(words="")
        has_budget = (wanted.min_price, wanted.max_price) != (usual.min_price, usual.max_price)
        found = replace(found, has_budget=has_budget)
        if wanted.order is not None:
            lacks_sales = wanted.order is ProductOrder.BEST_SELLING and not any(
                product.id in values["best_sellers"] for product in found.products
            )
            return replace(
                found, sorted_by=None if lacks_sales else wanted.order, lacks_sales=lacks_sales
            )
        if parsed.terms and (found.near or not found.products):
            return await self._with_similar(tenant_id, wanted.words, found, values)
        return found

    async def _with_similar(
        self, tenant_id: TenantId, query: str, found: SearchResult, values: Mapping[str, Any]
    ) -> SearchResult:
        """Fuse partial matches with the products that are closest in meaning."""
        if self._semantic is None:
            return found
        lexical = {(UUID(str(row.id)), 0): 1 / at for at, row in enumerate(found.products, 1)}
        similar = await self._semantic.similarities(
            tenant_id, Corpus.PRODUCTS, query, also=list(lexical)
        )
        close = {k: v for k, v in similar.items() if v >= _MIN_SIMILARITY or k in lexical}
        if not close:
            return found
        ids = [product_id for product_id, _ in fuse(lexical, close, weight=0.5)]
        async with Transaction(self._database, tenant_id) as tx:
            statement = listed_statement("categories" in values)
            fused = await _page(tx.connection, statement, {**values, "ids": ids})
        total = max(found.total, fused.total)
        return replace(found, products=fused.products, total=total, near=bool(fused.products))

    async def best_sellers(self, tenant_id: TenantId, *, limit: int) -> SearchResult:
        values = _at_any_price(tenant_id, limit)
        async with Transaction(self._database, tenant_id, tuning=_PLAN_EACH_TIME) as tx:
            sold = await BEST_SELLERS.fetch(tx.connection, values)
            values["best_sellers"] = [product_id for (product_id,) in sold]
            statement = browse_statement(False, ProductOrder.BEST_SELLING)
            return await _page(tx.connection, statement, values)

    async def oldest_first(
        self, tenant_id: TenantId, *, category: str | None = None, limit: int
    ) -> SearchResult:
        values = _at_any_price(tenant_id, limit)
        if category is not None:
            values["categories"] = [category]
        async with Transaction(self._database, tenant_id, tuning=_PLAN_EACH_TIME) as tx:
            return await _page(tx.connection, oldest_first_statement(category is not None), values)

    async def named_goods(self, tenant_id: TenantId, text: str) -> list[str]:
        known = await self._vocabulary(tenant_id)
        return known.named_goods(text) if known.size >= LARGE_CATALOGUE else []

    async def categories(self, tenant_id: TenantId) -> tuple[str, ...]:
        async with Transaction(self._database, tenant_id) as tx:
            return await _categories(tx.connection, tenant_id)

    async def _vocabulary(self, tenant_id: TenantId) -> CatalogueVocabulary:
        """Return the vocabulary, without a transaction while it is cached."""
        expires, _, words = self._words.get(tenant_id, (0.0, 0, None))
        if words is not None and self._monotonic() < expires:
            return words
        async with Transaction(self._database, tenant_id) as tx:
            return await self._words_of(tx.connection, tenant_id)

    async def _words_of(
        self, connection: AsyncConnection, tenant_id: TenantId
    ) -> CatalogueVocabulary:
        expires, built_from, words = self._words.get(tenant_id, (0.0, 0, None))
        if words is not None and self._monotonic() < expires:
            return words
        shop = {"tenant": tenant_id}
        names = frozenset((await connection.execute(_NAMES, shop)).scalars())
        variant_names = frozenset((await connection.execute(_VARIANT_NAMES, shop)).scalars())
        categories = await _categories(connection, tenant_id)
        synonyms = await synonyms_of(connection, tenant_id)
        source = hash((names, variant_names, categories, str(synonyms)))
        if words is None or source != built_from:  # building costs far more than reading
            words = CatalogueVocabulary(
                names=names,
                categories=categories,
                variant_names=variant_names,
                synonyms=with_tenant_words(synonyms.items()),
            )
        if len(self._words) >= _MAX_CACHED_TENANTS:
            self._words.clear()
        self._words[tenant_id] = (self._monotonic() + self._words_ttl, source, words)
        return words


def _at_any_price(tenant_id: TenantId, limit: int) -> dict[str, Any]:
    usual = Preferences(words="")
    prices = {"min_price": usual.min_price, "max_price": usual.max_price}
    return {"tenant": tenant_id, "limit": limit, **prices}


async def _currency(connection: AsyncConnection, tenant_id: TenantId, query: str) -> str:
    """Return the shop's currency, without a query if the text has no number to be a price."""
    if next(find_numbers(query), None) is None:
        return "IDR"
    return str(await connection.scalar(_CURRENCY, {"tenant": tenant_id}))


async def _categories(connection: AsyncConnection, tenant_id: TenantId) -> tuple[str, ...]:
    return tuple((await connection.execute(_CATEGORIES, {"tenant": tenant_id})).scalars())


async def _find(
    connection: AsyncConnection,
    query: str,
    parsed: ParsedQuery,
    values: Mapping[str, Any],
    order: ProductOrder | None,
) -> SearchResult:
    """Try all terms as written, then all with spelling corrections, then any of them."""
    as_said = tuple(term.as_said() for term in parsed.terms)
    attempts = dict.fromkeys(((as_said, True), (parsed.terms, True), (parsed.terms, False)))
    for meant, all_of_them in attempts:
        statement, own = match_statement(
            meant,
            all_of_them=all_of_them,
            within_categories="categories" in values,
            order=order,
            hints=parsed.hints,
            query=query,
            product_words=parsed.product_words,
        )
        found = await _page(connection, statement, {**values, **own})
        if found.products:
            return replace(found, near=not all_of_them)
    return SearchResult(products=(), total=0)


async def _page(
    connection: AsyncConnection, statement: Prepared, values: Mapping[str, Any]
) -> SearchResult:
    rows = await statement.fetch(connection, values)
    return SearchResult(
        products=tuple(
            to_product_row(row, [_variant_row(each) for each in row["variants"]]) for row in rows
        ),
        total=rows[0]["total"] if rows else 0,
    )


def _variant_row(variant: Mapping[str, Any]) -> VariantRow:
    last_day = variant["sale_last_day"] and date.fromisoformat(variant["sale_last_day"])
    return to_variant_row({**variant, "id": UUID(variant["id"]), "sale_last_day": last_day})
