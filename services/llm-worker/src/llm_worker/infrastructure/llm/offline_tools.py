"""Lets the offline model, whose rules name the tools of earlier releases, call the offered ones."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any, Final

from offline_model.dialogue import Dialogue, Result
from offline_model.policy.basket import ADD, CREATE, REMOVE, UPDATE, basket_of, expected
from offline_model.policy.lookups import DETAILS, STOCK
from offline_model.policy.sale import QUOTE
from offline_model.policy.tools import Call
from offline_model.turn import next_step
from shared.compat.tools import REMOVED_TOOLS, offered_call

_BASKET: Final = REMOVED_TOOLS[QUOTE]
_RUN_WITHOUT_OFFER: Final = (
    *(ADD, "search_knowledge", "change_order", "request_return", "get_order_status"),
    *("get_customer_orders", "initiate_payment", "check_payment_status"),
)
"""The offline model cannot work out a total, nor read the knowledge and orders in its prompt."""
_ERRORS_OF_RECAP: Final = ("order_incomplete", "not_their_words", "out_of_stock")
"""``quote_total`` has changed the lines before it fails with one of these, or with a block."""


def next_offered_step(dialogue: Dialogue, offered: Collection[str]) -> tuple[Sequence[Call], str]:
    """Return the next calls to the ``offered`` tools, or the reply."""
    if _BASKET not in offered or any(name in REMOVED_TOOLS for name in offered):
        return next_step(dialogue, offered)  # a program has bound tools of its own

    results: list[Result] = []
    for result in dialogue.results:
        results += _as_old_results(result, tuple(results))

    tools = [*offered, *_RUN_WITHOUT_OFFER]
    tools += [name for name, tool in REMOVED_TOOLS.items() if tool in tools]
    calls, text = next_step(replace(dialogue, results=tuple(results)), tools)
    return _as_offered_calls(calls), text


def _as_offered_calls(old_calls: Sequence[Call]) -> list[Call]:
    """Translate the calls. Changed lines and the recap become one call, after the new lines."""
    calls: list[Call] = []
    reply = None
    for old in old_calls:
        name, translated = offered_call(old.name, old.args)
        args = dict(translated)
        if name == _BASKET and "repeat" not in args:
            name = QUOTE  # programs know the demo's trace by this name
        reply = args.pop("reply", reply)
        changed = calls[-1].args.get("items", []) if calls and calls[-1].name == QUOTE else []
        items = args.get("items", [])
        if changed and name == QUOTE:
            calls[-1] = Call(QUOTE, {**calls[-1].args, **args, "items": [*changed, *items]})
        elif changed and name == ADD and _products(changed).isdisjoint(_products(items)):
            calls.insert(-1, Call(name, args))
        else:
            calls.append(Call(name, args))

    if reply is not None:
        calls[-1] = Call(calls[-1].name, {**calls[-1].args, "reply": reply})
    return calls


def _products(items: Sequence[Mapping[str, Any]]) -> set[str]:
    return {item["product"] for item in items}


def _as_old_results(result: Result, earlier: Sequence[Result]) -> Iterator[Result]:
    """Yield the results of the old calls that an offered call stands for."""
    args = result.args
    if result.name == _BASKET:
        result = replace(result, name=QUOTE)
    match args:
        case {"items": [{"product": _, "quantity": _}, *_]} if result.name == QUOTE:
            yield from _changed_lines(result, earlier)
        case {"items": [dict() as line]} if result.name == ADD and "options" not in line:
            yield Result(ADD, line, result.data)
        case {"repeat": "last"}:
            yield Result(CREATE, {"source": "last_order"}, result.data)
        case {"product": code} if result.name == DETAILS:
            yield result
            yield Result(STOCK, args, result.data if result.failed else _stock(result, code))
        case {"repeat": "cart"}:
            yield Result(CREATE, {"source": "cart"}, result.data)
        case _ if result.name == "notify_when_back":
            yield Result(STOCK, {**args, "notify": True}, result.data)
        case _:
            yield result


def _changed_lines(quote: Result, earlier: Sequence[Result]) -> Iterator[Result]:
    """Yield a result for each line of a ``quote_total``, and one for its recap if it got so far."""
    is_changed = not quote.failed or bool(quote.block) or quote.error in _ERRORS_OF_RECAP
    has_basket = basket_of(quote) is not None
    for item in quote.args["items"]:
        call = Call(UPDATE, item)
        if item.get("quantity") == 0:
            call = Call(REMOVE, {key: value for key, value in item.items() if key != "quantity"})
        data = quote.data
        if is_changed and not has_basket:
            data = {**expected(earlier, call).data, "block": quote.block}
        result = Result(call.name, call.args, data)
        earlier = (*earlier, result)
        yield result

    if is_changed and (quote.data.get("asks") or not has_basket):
        args = {key: value for key, value in quote.args.items() if key != "items"}
        yield Result(QUOTE, args, quote.data)


def _stock(details: Result, code: str) -> dict[str, Any]:
    """Reduce a product's details to the variant with this code, if it names one."""
    product = details.data["product"]
    for variant in product["variants"]:
        if variant["code"] == code:
            return {**product, "variants": [variant], "stock": variant["stock"]}
    return dict(product)
