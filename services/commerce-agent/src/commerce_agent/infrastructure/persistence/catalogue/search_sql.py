"""The SQL of catalogue search: matching, ranking and paging.

Statements are cached by query shape, because building them costs more than running them.
"""
# ruff: noqa: S608 - every interpolated value is a constant of this module

from collections.abc import Callable, Sequence
from functools import lru_cache
from typing import Any, Final

from commerce_agent.domain.services.search.preferences import MAX_PRICE, ProductOrder
from commerce_agent.domain.services.search.query_terms import segments_of
from commerce_agent.domain.services.search.synonyms import Phrase
from commerce_agent.domain.services.search.vocabulary import MIN_PREFIX_LENGTH, Term
from commerce_agent.domain.value_objects.order_status import PAID_STATUSES
from commerce_agent.infrastructure.persistence.catalogue.sales import SALE_LASTS
from commerce_agent.infrastructure.persistence.catalogue.sellable import in_stock_sql, sellable_sql
from commerce_agent.infrastructure.persistence.catalogue.values import pack_unit_sql
from shared.persistence.driver.prepared import Prepared
from shared.persistence.metadata import sql_list

FOR_SALE: Final = """p.tenant_id = :tenant AND p.active AND EXISTS (
    SELECT FROM variants v WHERE v.tenant_id = :tenant AND v.product_id = p.id AND v.active)"""
"""Active products of the tenant with at least one active variant."""
_PRICE = f"least(v.price, CASE WHEN {SALE_LASTS} THEN v.sale_price END) * v.steps_per_unit"
"""The public `offer` for a whole unit, by which the database filters and sorts before it pages."""
_IN_BUDGET = f"""({_PRICE} BETWEEN :min_price AND :max_price
    OR (:min_price = 0 AND :max_price = {MAX_PRICE}))"""
"""Without a budget the planner drops the price, whose subquery it would plan at every use."""
_OFFERED = f"v.tenant_id = :tenant AND v.product_id = p.id AND v.active AND {_IN_BUDGET}"
_IN_STOCK = f"""EXISTS (SELECT FROM variants v WHERE {_OFFERED}
    AND {in_stock_sql("v")})"""
_PAGE = f"""
    SELECT found.*, (
        SELECT jsonb_agg(to_jsonb(v) - 'tenant_id' || jsonb_build_object(
                             'sale_lasts', {SALE_LASTS}, 'sellable', {sellable_sql("v")},
                             'pack_unit', {pack_unit_sql("v")})
                         ORDER BY v.position, v.id) FROM variants v
        WHERE v.tenant_id = :tenant AND v.product_id = found.id AND v.active
          AND {_IN_BUDGET}) AS variants
    FROM (
        SELECT p.id, p.name, p.category, p.description, p.active, p.images, p.version,
               p.option_groups, p.deposit, p.axes, p.lead_days, p.min_quantity,
               p.created_at, p.updated_at, count(*) OVER () AS total,
               row_number() OVER (ORDER BY {{order}}) AS place
        FROM products p WHERE {{which}} ORDER BY place LIMIT :limit
    ) AS found ORDER BY place
"""
_ORDER = """lower(p.name) = ANY(:whole_names) DESC, {occurs} {where} DESC, {hinted} DESC,
    {in_name} DESC, ({is_kind} OR {of_category}) DESC, {in_stock} DESC, {is_kind} DESC,
    length(p.name), p.name, p.id"""
"""Ranking: an exact name match, the number of matching terms, where they match (name or variant,
category, description), the hints, the name before a variant, goods of that kind or category,
products in stock, the kind before the category, the shorter name.
"""
_IS_KIND = """p.name ~* CASE (SELECT language FROM tenants WHERE id = :tenant)
    WHEN 'en' THEN :any_term || 's?[^a-z]*($|[0-9])' ELSE '^[^a-z]*' || :any_term || '\\M' END"""
"""A term is the noun that says what the product is, so "Semen Gresik" beats "Sendok Semen".

It begins an Indonesian name. It ends an English one, apart from a size.
"""
_OF_CATEGORY = "p.category ~* :any_term"
_HINTED = """(SELECT count(*) FROM unnest((
    SELECT array_agg(to_tsquery('simple', hint)) FROM unnest(CAST(:hints AS text[])) AS hint
    )) AS query WHERE p.search @@ query)"""
_NAME_OR_VARIANT = "AC"
"""Weights in ``products.search``: A is the name, B the category and stems, C the variants."""

_PREFERRED: Final = {
    ProductOrder.CHEAPEST: f"(SELECT min({_PRICE}) FROM variants v WHERE {_OFFERED}),",
    ProductOrder.PRICIEST: f"(SELECT max({_PRICE}) FROM variants v WHERE {_OFFERED}) DESC,",
    ProductOrder.BEST_SELLING: """array_position(CAST(:best_sellers AS uuid[]), p.id),
        p.description ~* 'paling lak|paling laris|terlaris|best.?sell' DESC,""",
}
BEST_SELLERS: Final = Prepared(
    f"""
    SELECT l.product_id
    FROM unnest(ARRAY[{sql_list(PAID_STATUSES)}]) AS s(status),
         LATERAL (SELECT id, is_test FROM orders WHERE tenant_id = :tenant AND status = s.status
                  AND created_at > platform_now() - interval '90 days'
                  ORDER BY created_at DESC LIMIT 1000) AS o,
         LATERAL (SELECT product_id, quantity::real / steps_per_unit AS quantity
                  FROM order_lines l
                  WHERE tenant_id = :tenant AND order_id = o.id AND custom_id IS NULL
                  OFFSET 0) AS l
    WHERE NOT o.is_test GROUP BY 1 ORDER BY sum(l.quantity) DESC, 1 LIMIT 500
    """
)
"""Products by units sold in the latest paid orders of the last 90 days."""

QueryShape = tuple[bool, ...]
"""One flag per term: true if the term excludes some categories."""


def match_statement(
    terms: Sequence[Term],
    *,
    all_of_them: bool,
    within_categories: bool,
    order: ProductOrder | None = None,
    hints: Sequence[Phrase] = (),
    query: str = "",
    product_words: str = "",
) -> tuple[Prepared, dict[str, Any]]:
    """Return the statement that matches all or any of the terms, and its term parameters.

    A product whose name is ``query`` comes first. One whose name is ``product_words`` matches even
    without the variant that was asked for.

    The caller adds ``tenant``, ``limit``, ``min_price`` and ``max_price``, and ``categories`` and
    ``best_sellers`` if the options need them.
    """
    shape = tuple(bool(term.denied_by) for term in terms)
    word_count = sum(len(term.said) for term in terms)
    values: dict[str, Any] = {
        "whole_names": [
            *_whole_names(terms),
            " ".join(filter(str.isprintable, query.lower().split())),
        ],
        "product_words": product_words if len(product_words.split()) < word_count else None,
        "any_term": _any_term(terms),
        "hints": [_is(" ".join(hint), _NAME_OR_VARIANT) for hint in hints],
    }
    for number, term in enumerate(terms):
        values |= _values(f"t{number}", term)
    return _matching(shape, all_of_them, within_categories, order), values


@lru_cache(maxsize=256)
def _matching(
    shape: QueryShape, all_of_them: bool, within_categories: bool, preferred: ProductOrder | None
) -> Prepared:
    names = [f"t{number}" for number in range(len(shape))]
    occurs = [_occurs(name, denied) for name, denied in zip(names, shape, strict=True)]
    counted = " + ".join(f"CASE WHEN {each} THEN 1 ELSE 0 END" for each in occurs)
    ranked = " + ".join(_rank(name) for name in names)
    fits = (" AND " if all_of_them else " OR ").join(occurs)
    fits += " OR lower(p.name) = CAST(:product_words AS text)"
    by_count = "" if all_of_them else f"{counted} DESC,"
    in_name = " + ".join(f"CAST({_simple(f'{name}_name')} AS int)" for name in names)
    order = _ORDER.format(
        occurs=by_count,
        where=ranked,
        hinted=_HINTED,
        in_name=in_name,
        is_kind=_IS_KIND,
        of_category=_OF_CATEGORY,
        in_stock=_IN_STOCK,
    )
    if preferred:  # the cheapest coffee is not a cake whose description mentions coffee
        named = f"least({', '.join(_rank(name) for name in names)}) > 0"
        named += f" DESC, ({_IS_KIND} OR {_OF_CATEGORY})"
        order = f"{by_count} {named} DESC, {_IN_STOCK} DESC, {_PREFERRED[preferred]} {order}"
    return Prepared(_PAGE.format(order=order, which=f"{_within(within_categories)} AND ({fits})"))


@lru_cache(maxsize=2)
def listed_statement(within_categories: bool) -> Prepared:
    """Return the statement that loads the products ``ids``, in that order."""
    where = f"{_within(within_categories)} AND p.id = ANY(CAST(:ids AS uuid[]))"
    return Prepared(_PAGE.format(order="array_position(CAST(:ids AS uuid[]), p.id)", which=where))


@lru_cache(maxsize=2)
def oldest_first_statement(within_categories: bool) -> Prepared:
    return Prepared(_PAGE.format(order="p.created_at, p.id", which=_within(within_categories)))


@lru_cache(maxsize=8)
def browse_statement(within_categories: bool, order: ProductOrder | None = None) -> Prepared:
    """Return the statement that lists products in ``order`` or round-robin by category.

    Those in stock come first.
    """
    if order:
        ranking = f"{_IN_STOCK} DESC, {_PREFERRED[order]} p.name, p.id"
        return Prepared(_PAGE.format(order=ranking, which=_within(within_categories)))
    turns = f"""
        SELECT p.*, row_number() OVER (
            PARTITION BY p.category ORDER BY {_IN_STOCK} DESC, p.id) AS turn
        FROM products p WHERE {_within(within_categories)}
    """
    page = _PAGE.format(order="p.turn, p.category", which="true")
    return Prepared(page.replace("FROM products p", f"FROM ({turns}) AS p"))


def _within(categories: bool) -> str:
    has_offer = f"EXISTS (SELECT FROM variants v WHERE {_OFFERED})"
    offered = f"p.tenant_id = :tenant AND p.active AND {has_offer}"
    return f"{offered} AND p.category = ANY(:categories)" if categories else offered


def _occurs(name: str, denied: bool) -> str:
    somewhere = f"({_matches(_either(f'{name}_begins', f'{name}_is'))})"
    if not denied:
        return somewhere
    return f"({somewhere} AND ({_named(name)} OR p.category <> ALL(:{name}_denied)))"


def _rank(name: str) -> str:
    return f"""CASE WHEN {_simple(f"{name}_said")} THEN 3
        WHEN {_named(name)} THEN 2
        WHEN {_matches(_either(f"{name}_shelf", f"{name}_shelf_is"))} THEN 1 ELSE 0 END"""


def _named(name: str) -> str:
    return _simple(f"{name}_named")


def _simple(value: str) -> str:
    return _matches(_query("simple", value))


def _matches(query: str) -> str:
    return f"p.search @@ {query}"


def _either(simple: str, indonesian: str) -> str:
    return f"({_query('simple', simple)} || {_query('indonesian', indonesian)})"


def _query(config: str, value: str) -> str:
    return f"to_tsquery('{config}'::regconfig, :{value})"


def _values(name: str, term: Term) -> dict[str, Any]:
    values = {
        f"{name}_begins": _tsquery_text(term.phrases, _begins_with()),
        f"{name}_is": _tsquery_text(term.phrases, _is),
        f"{name}_said": _tsquery_text([term.said], lambda word: _is(word, _NAME_OR_VARIANT)),
        f"{name}_named": _tsquery_text(term.phrases, _begins_with(_NAME_OR_VARIANT)),
        f"{name}_name": _tsquery_text(term.phrases, _begins_with("A")),
        f"{name}_shelf": _tsquery_text(term.phrases, _begins_with("AB")),
        f"{name}_shelf_is": _tsquery_text(term.phrases, lambda word: _is(word, "AB")),
    }
    return values | ({f"{name}_denied": list(term.denied_by)} if term.denied_by else {})


def _tsquery_text(phrases: Sequence[Phrase], part: Callable[[str], str]) -> str:
    return " | ".join("(" + " & ".join(map(part, phrase)) + ")" for phrase in phrases)


def _begins_with(weights: str = "ABCD") -> Callable[[str], str]:
    def part(word: str) -> str:
        is_whole = len(word) < MIN_PREFIX_LENGTH or word[-1].isdigit()  # 100 is not 1000
        return _is(word, weights, is_prefix=not is_whole)

    return part


def _is(text: str, weights: str = "ABCD", *, is_prefix: bool = False) -> str:
    """Match a text's pieces in a row. They hold only letters and digits, so never an operator."""
    row = " <-> ".join(f"'{segment}':{weights}" for segment in segments_of(text))
    return f"({row}{'*' if is_prefix else ''})"


def _any_term(terms: Sequence[Term]) -> str:
    """Build a regular expression for a word that begins with a term. Segments need no escaping."""
    words = (segments_of(word) for term in terms for phrase in term.phrases for word in phrase)
    return rf"\m({'|'.join('[ -]?'.join(segments) for segments in words)})"


def _whole_names(terms: Sequence[Term]) -> list[str]:
    text = " ".join(word for term in terms for word in term.said)
    if len(terms) > 1:
        return [text]
    return [" ".join(phrase) for phrase in terms[0].phrases]
