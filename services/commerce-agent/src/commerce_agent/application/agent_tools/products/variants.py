"""A product's variants as the model sees them: a few in rows, many by their axes."""

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, Final

from commerce_agent.application.agent_tools.context import AgentContext
from commerce_agent.application.agent_tools.prices import MAX_PRICES, offered_price, price_data
from commerce_agent.application.agent_tools.products.quantities import pack_content
from commerce_agent.application.queries.product_queries import ProductRow, VariantRow
from commerce_agent.domain.services.search.query_terms import segments_of
from commerce_agent.domain.value_objects.catalogue.stock import StockMode
from commerce_agent.domain.value_objects.ids import VariantId

MAX_ROWS: Final = 8

_MAX_CODES: Final = 60
_NO_COUNT: Final = {
    StockMode.MADE_TO_ORDER: {"id": "selalu ada", "en": "plenty"},
    StockMode.NOT_COUNTED: {"id": "tersedia", "en": "some"},
}
"""The stock of goods without a count, in words that a reply can quote."""

Coords = Mapping[VariantId, tuple[str, ...]]
"""Each variant's value on every axis."""


@dataclass(frozen=True, slots=True)
class Interest:
    """The words and variants that the customer is talking about."""

    texts: Sequence[frozenset[str]] = ()
    """The words of each text, the most important text first."""
    chosen: Collection[VariantId] = ()

    @classmethod
    def of(cls, *texts: str, chosen: Collection[VariantId] = ()) -> Interest:
        return cls([_words(each) for each in texts], chosen)

    def in_name(self, name: str) -> list[int]:
        """Count the words of a name in each text. A greater list is a better match."""
        words = _words(name)
        return [len(words & text) for text in self.texts]

    def among(self, variants: Sequence[VariantRow]) -> list[VariantRow]:
        """Return up to `MAX_ROWS` variants that were chosen or named, the best match first."""
        words = {v.id: _words(" ".join((v.name, *v.attributes.values()))) for v in variants}
        common = frozenset.intersection(*words.values())
        ranks = {
            key: (key in self.chosen, *(len((own - common) & text) for text in self.texts))
            for key, own in words.items()
        }
        named = (each for each in variants if any(ranks[each.id]))
        best = sorted(named, key=lambda v: (ranks[v.id], -len(words[v.id])), reverse=True)
        return best[:MAX_ROWS]


def variants_data(
    context: AgentContext, row: ProductRow, interest: Interest | None, *, with_codes: bool = True
) -> dict[str, Any]:
    """Describe all variants. Of many, only those of ``interest`` get a row, unless it is ``None``.

    Without ``with_codes``, a product of several axes has codes in its rows only.
    """
    ids = [each.id for each in row.variants]
    if interest is None or len(ids) <= MAX_ROWS:
        _, codes = context.handles.show(row.id, ids)
        return {"variants": [_row(context, codes[each.id], each) for each in row.variants]}
    names, coords = axes_of(row)
    listed = interest.among(row.variants)
    with_codes = len(names) == 1 or (with_codes and len(ids) <= _MAX_CODES)
    if not with_codes:  # a conversation keeps few codes, and they follow the catalogue's order
        ids = ids[: max([MAX_ROWS, *(ids.index(each.id) + 1 for each in listed)])]
    _, codes = context.handles.show(row.id, ids)
    data: dict[str, Any] = {}
    if len(names) > 1:
        columns = zip(names, zip(*coords.values(), strict=True), strict=True)
        data["axes"] = {name: list(dict.fromkeys(values)) for name, values in columns}
    data |= _prices(context, row.variants, coords)
    data["sold_out"] = short_names([each for each in row.variants if not each.in_stock], coords)
    if for_today := [variant for variant in row.variants if variant.is_back_tomorrow]:
        data["sold_out_today"] = short_names(for_today, coords)
    data["variants"] = [_row(context, codes[each.id], each) for each in listed]
    if with_codes:
        groups = defaultdict(list)
        for key, (first, *rest) in coords.items():
            groups[first].append(f"{' '.join(rest)}={codes[key]}".lstrip("="))
        data["codes"] = {first: ", ".join(each) for first, each in groups.items()}
    data["more"] = f"{len(listed)} of {len(coords)} variants in rows; get_product_details has all"
    return data


def stock_data(context: AgentContext, *variants: VariantRow) -> dict[str, Any]:
    """Describe the stock level, with an explicit flag if it is sold out."""
    if not any(variant.in_stock for variant in variants):
        is_for_today = all(variant.is_back_tomorrow for variant in variants)
        return {"stock": 0, "available": False} | ({"sold_out_today": True} if is_for_today else {})
    if unlimited := [variant for variant in variants if variant.sellable is None]:
        words = _NO_COUNT[unlimited[0].stock_mode]
        return {"stock": words.get(context.language, words["en"])}
    if len({(variant.unit, variant.pack) for variant in variants}) > 1:
        return {}  # cartons and pieces have no sum

    steps = sum(max(variant.sellable or 0, 0) for variant in variants)
    return {"stock": variants[0].unit.to_number(steps)}


def _row(context: AgentContext, code: str, variant: VariantRow) -> dict[str, Any]:
    return {
        "code": code,
        **({"name": variant.name} if variant.name else {}),
        **price_data(context, variant),
        **stock_data(context, variant),
    }


def axes_of(row: ProductRow) -> tuple[Sequence[str], Coords]:
    """Find the axes that tell all variants apart: the owner's, or attributes, or parts of names."""
    variants = row.variants
    names = [axis.name for axis in row.axes] or [
        name
        for name in variants[0].attributes
        if len({each.attributes.get(name) for each in variants}) > 1
    ]
    coords = {v.id: tuple(v.attributes.get(name, "") for name in names) for v in variants}
    if not names:
        coords = {v.id: tuple(v.name.split(" / ")) for v in variants}
        names = [f"choice {number + 1}" for number in range(len(coords[variants[0].id]))]
    complete = {each for each in coords.values() if len(each) == len(names) and all(each)}
    if len(names) > 1 and len(complete) == len(variants):
        return names, coords
    return ["variant"], {v.id: (v.name or " ".join(coords[v.id]) or v.sku,) for v in variants}


def _prices(
    context: AgentContext, variants: Sequence[VariantRow], coords: Coords
) -> dict[str, Any]:
    """State the one price, or the range and, if there are few prices, whose each is."""
    groups = defaultdict(list)
    for each in variants:
        content = pack_content(each, context.language)
        groups[each.offer(), each.lower_prices, each.unit, content].append(each)
    usual, *others = sorted(groups.values(), key=len, reverse=True)
    if not others:
        return price_data(context, usual[0])
    data: dict[str, Any] = {"price": price_range(context, variants)}
    if len(groups) <= MAX_PRICES:
        data["prices"] = [
            *(
                {"for": short_names(each, coords), **price_data(context, each[0])}
                for each in others
            ),
            {"for": "the rest", **price_data(context, usual[0])},
        ]
    return data


def price_range(context: AgentContext, variants: Sequence[VariantRow]) -> str:
    """State the lowest and the highest price, or the only one."""
    extremes = (min(variants, key=offered_price), max(variants, key=offered_price))
    ends = dict.fromkeys(v.unit.format_price(v.current_price, context.language) for v in extremes)
    return " - ".join(ends)


def short_names(variants: Sequence[VariantRow], coords: Coords) -> list[str]:
    """Name some variants. An axis value stands for its variants if all of them are meant."""
    meant = {each.id for each in variants}
    others = {each for key, values in coords.items() if key not in meant for each in values}
    names = (
        next((value for value in coords[v.id] if value not in others), " / ".join(coords[v.id]))
        for v in variants
    )
    return list(dict.fromkeys(names))


def _words(text: str) -> frozenset[str]:
    return frozenset(segments_of(text.casefold()))
