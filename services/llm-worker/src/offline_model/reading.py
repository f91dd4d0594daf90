"""Reads a chat that staff answered, for the simulator's owner's phone.

It proposes the customer's items once staff have said yes or named a total. An item that it cannot
resolve goes on the card in the customer's words and without a price, so staff must decide.
"""

import json
import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any, Final

from offline_model.dialogue import Dialogue
from offline_model.parsing.intents import Intent
from offline_model.parsing.messages import parse_message
from offline_model.parsing.notes import total_in
from offline_model.parsing.order_actions import OrderAction
from offline_model.parsing.phrases import is_yes
from offline_model.parsing.sentences import is_question, plain, sentences
from offline_model.policy.basket import Basket
from offline_model.policy.change_collector import ChangeCollector
from offline_model.policy.naming import name_of
from offline_model.policy.planner import Planner
from offline_model.policy.resolver import Catalogue, ItemResolver
from offline_model.policy.selection import OpenQuestions
from offline_model.policy.tools import Call, MissingCalls, Tools

PROPOSE: Final = "propose"
_CHAT_LINE: Final = re.compile(r"^(\d+)\. [^{\n]*(\{.*\})$", re.MULTILINE)
_BOOKS: Final = re.compile(r"^<books>\n(.*?)^</books>", re.MULTILINE | re.DOTALL)
_CONDITION: Final = re.compile(r"\b(?:tapi|cuma|hanya|tinggal \d|but|only)\b", re.IGNORECASE)
"""A limit that staff name. It goes on the card as an item for them to settle."""
_MAX_LOOKUP_ROUNDS: Final = 3
"""A reading has five model calls, and a refused proposal takes two."""
_MAX_QUOTES: Final = 80
_MAX_TEXT: Final = 100

_Entry = Mapping[str, Any]


@dataclass(frozen=True, slots=True)
class _Line:
    number: int
    by: str
    text: str

    def has(self, action: OrderAction) -> bool:
        return self.by == "customer" and action in parse_message(self.text).purchase.actions

    @property
    def agrees(self) -> bool:
        if self.by != "staff":
            return False
        first = next((plain(sentence) for sentence, _ in sentences(self.text)), "")
        is_agreed = is_yes(first.removesuffix(" thing")) or self.text.startswith("👍")
        return is_agreed or (bool(total_in(self.text)) and not is_question(self.text))


def next_reading_step(
    prompt: str, dialogue: Dialogue, offered: Collection[str], *, rounds: int
) -> Sequence[Call]:
    """Return lookups, or the call of ``propose``. ``rounds`` counts the model's calls so far."""
    found = _BOOKS.search(prompt)
    books = [json.loads(entry) for entry in found[1].split("\n") if entry] if found else []
    lines = list(_lines(prompt[: found.start()] if found else ""))
    tools = Tools(dialogue.results, offered if rounds < _MAX_LOOKUP_ROUNDS else ())
    try:
        orders = list(_orders(lines, books, dialogue, tools))
    except MissingCalls as error:
        return error.calls
    withdrawals = [] if orders else list(_withdrawals(lines, books))
    return [Call(PROPOSE, {"orders": orders, "payments": [], "withdraw": withdrawals})]


def _lines(chat: str) -> Iterator[_Line]:
    """Yield the messages of both sides, without those that the AI has answered."""
    waiting: list[_Line] = []
    for number, written in _CHAT_LINE.findall(chat):
        [(by, text)] = json.loads(written).items()
        waiting = [] if by == "automatic" else [*waiting, _Line(int(number), by, text)]
        if by == "staff":
            yield from waiting
            waiting = []
    yield from waiting


def _open_card(books: Sequence[_Entry]) -> _Entry | None:
    cards = (entry for entry in reversed(books) if "order" in entry and "messages" in entry)
    return next((entry for entry in cards if entry["state"] == "open proposal"), None)


def _withdrawals(lines: Sequence[_Line], books: Sequence[_Entry]) -> Iterator[dict[str, Any]]:
    """Call off the open order if the customer has. Until staff say yes, its card only asks."""
    card = _open_card(books)
    cancelled = max((line.number for line in lines if line.has(OrderAction.CANCEL)), default=0)
    answers = [line.number for line in lines if line.agrees and line.number > cancelled]
    if card and cancelled >= max(card["messages"]) and (answers or "asks" not in card):
        yield {"id": card["id"], "messages": [cancelled, *answers[:1]]}


def _orders(
    lines: Sequence[_Line], books: Sequence[_Entry], dialogue: Dialogue, tools: Tools
) -> Iterator[dict[str, Any]]:
    """Yield the order that follows the last decided or cancelled one, if it is new or changed."""
    card = _open_card(books)
    closed = (entry for entry in books if "order" in entry and entry is not card)
    decided = [number for entry in closed for number in entry.get("messages", ())]
    cancelled = [line.number for line in lines if line.has(OrderAction.CANCEL)]
    start = max((*decided, *cancelled), default=0)
    agreed = max((line.number for line in lines if line.agrees), default=0)
    sale = [line for line in lines if start < line.number <= agreed]
    said = [line for line in sale if line.by == "customer"]
    wishes = [line for line in said if _is_of_order(line.text)]
    if not wishes:
        return
    answers = [line for line in sale if line.agrees and line.number > wishes[-1].number]
    last_answer = next((line for line in reversed(answers) if total_in(line.text)), answers[0])
    if card and last_answer.number <= max(card["messages"]):
        return

    texts = tuple(line.text for line in said)
    incoming = tuple(map(parse_message, texts))
    turn = Dialogue(dialogue.shop, dialogue.language, incoming, texts, dialogue.results)
    if not (items := list(_items(turn, tools))):
        return
    limits = (line.text for line in sale if line.by == "staff" and _CONDITION.search(line.text))
    items += [{"name": text[:_MAX_TEXT], "quantity": 1} for text in limits]
    order = {
        "messages": [*(line.number for line in wishes), last_answer.number][-_MAX_QUOTES:],
        "items": items,
        "total": total_in(last_answer.text),
        "note": "; ".join(note for each in incoming for note in each.purchase.notes)[:_MAX_TEXT],
        "replaces": card and card["id"],
    }
    places = [each.purchase.destination for each in incoming if each.purchase.destination]
    if places:
        order |= {"delivery": places[-1].method, "address": places[-1].address}
    yield order


def _is_of_order(text: str) -> bool:
    message = parse_message(text)
    purchase = message.purchase
    is_unclear = message.has(Intent.UNCLEAR_QUANTITY)
    return bool(purchase.changes or purchase.choice or purchase.destination or is_unclear)


def _items(turn: Dialogue, tools: Tools) -> Iterator[dict[str, Any]]:
    catalogue = Catalogue(tools)
    resolver = ItemResolver(turn, catalogue)
    questions = OpenQuestions(turn.asked, catalogue)
    resolver.look_up((e for m in turn.incoming for e in m.purchase.mentions), has_basket=False)
    changes = ChangeCollector(turn, resolver, questions, has_basket=False).changes({})
    plan = Planner(resolver, questions, Basket()).plan(changes, keeps_unknown=True)

    wanted = plan.targets | {each.chosen.code: each.wanted for each in plan.short}
    yield from ({"product": code, "quantity": count} for code, count in wanted.items() if count)
    unread = [
        replace(each.item, words=(*each.item.words, *each.item.sizes))
        for each in plan.open
        if each.item.words
    ]
    for item in unread:
        count = item.quantity or 1
        name = f"{count} {item.query}" if count % 1 else item.query
        yield {"name": name[:_MAX_TEXT], "quantity": 1 if count % 1 else count}
    for goods in plan.unmeasured:
        yield {
            "name": f"{name_of(goods.product)[:_MAX_TEXT]} (? {goods.unit or 'x'})",
            "quantity": 1,
        }
    for message, text in zip(turn.incoming, turn.texts, strict=True):
        if message.has(Intent.UNCLEAR_QUANTITY):
            yield {"name": text[:_MAX_TEXT], "quantity": 1}
