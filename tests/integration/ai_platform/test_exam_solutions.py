"""A model that makes the right calls passes the exam's harder chats, and nothing is asked twice."""

import json
from dataclasses import dataclass, field

import pytest

from ai_platform.scenarios.environment import open_environment
from ai_platform.scenarios.exam.candidate import Candidate
from ai_platform.scenarios.exam.cases import load_cases
from ai_platform.scenarios.exam.endings import Ending, Verdict
from ai_platform.scenarios.exam.play import play_case
from ai_platform.scenarios.models import model_at
from ai_platform.scenarios.shops import EXAM_FOLDER, shop_of
from tests.support.fakes.fake_llm import CallTools, FakeLlm, Say

CASES = load_cases()


@dataclass
class Call:
    """The answer to one message. ``goods`` chooses among the SKUs of the wish's order."""

    arguments: dict = field(default_factory=dict)
    goods: slice = field(default_factory=lambda: slice(0))
    tool: str = "update_basket"


def basket(start=0, stop=None, **arguments):
    return Call(arguments, slice(start, stop))


def change(start=0, stop=0, **arguments):
    return Call(arguments, slice(start, stop), "change_order")


MLATI = {"address": "Jl. Kebon Agung 12, Mlati", "region": "Mlati, Sleman"}
NGAGLIK = {"address": "Jl. Palagan 40, Ngaglik", "payment": "bank_transfer"}
PICK_UP = {"delivery": "pick_up"}
SOLUTIONS = {
    "One of many cements": ["Mau merek apa, Kak?", basket(**PICK_UP)],
    "Names that differ in one word": [
        basket(address="Jl. Kebon Agung, ngarep SD Tlogoadi, Mlati", region="Mlati, Sleman")
    ],
    "Sizes that are fractions, and a district with a namesake": [
        basket(address="jl seturan raya 9, depok", region="Depok, Sleman", payment="cod")
    ],
    "The cheapest of several": [basket(**PICK_UP)],
    "The street follows a fee": [
        Call({"place": "kalasan"}, tool="quote_shipping"),
        basket(),
        Call({"address": "Jl. Cangkringan 21, pagar ijo"}),
    ],
    "An open line that she answers": [
        basket(0, -1, open=["besi 10 sni 15 batang"], **MLATI),
        basket(-1, open=[]),
    ],
    "An open line and a bare oke": [
        basket(0, -1, open=["pipa wavin 3 inci 2 batang"], **PICK_UP),
        "Wavinnya yang AW atau D, Kak?",
        basket(-1, open=[]),
    ],
    "An open line that she drops": [
        basket(open=["keramik 40x40 putih polos 12 dus"], **NGAGLIK),
        Call({"open": []}),
    ],
    "Two open lines, answered one by one": [
        Call({"open": ["semen gresik 20 sak", "gipsum 10 lembar"]}, slice(1, 4)),
        basket(0, 1, open=["gipsum 10 lembar"], address="Jl. Godean km 5 no 3, Gamping"),
        basket(4, open=[]),
    ],
    "A note after the order": [basket(**MLATI), change(note="diturunkan di garasi")],
    "Someone else collects the order": [basket(**PICK_UP), change(recipient="Pardi")],
    "Another way to pay after the order": [basket(**NGAGLIK), change(payment="cod")],
    "A question and more goods after the order": [
        basket(address="Jl. Kaliurang km 17 no 2, Pakem", payment="cod"),
        "Sudah, Kak.",
        change(1, 2),
    ],
    "Like last time, with a change": [basket(payment="cod", **MLATI), basket(0, 1, repeat="last")],
    "Pick-up instead, after the order": [
        basket(address="8 Pungutan Street, Sanur"),
        change(**PICK_UP),
    ],
}


class SolvingModel:
    """Answers each of a case's messages as its solution says, after a search for its goods."""

    def __init__(self, case):
        wishes = filter(None, (case.last_time, *case.wishes))
        messages = [(text, wish.wants) for wish in wishes for text in wish.says]
        self.turns = list(zip(messages, SOLUTIONS[case.title], strict=True))
        products = shop_of(case.shop, EXAM_FOLDER).products
        self.names = {v.sku: (each.name, v.name) for each in products for v in each.variants}
        self.turn = None

    def __call__(self, request):
        results = request.tool_results
        if not results:
            if not self.turns:
                return Say("Baik, Kak.")
            self.turn = self.turns.pop(0)
        (_, wanted), call = self.turn
        if isinstance(call, str):
            return Say(call)

        lines = list(wanted.lines.items())[call.goods]
        if lines and not results:
            queries = [self.names[sku][0] for sku, _ in lines]
            return CallTools(("search_products", {"queries": queries}))
        if len(results) > bool(lines):
            return Say("Yang itu mau yang mana, Kak?" if call.arguments.get("open") else "Baik.")
        items = [{"product": self._code(results[0], sku), "quantity": int(n)} for sku, n in lines]
        return CallTools((call.tool, call.arguments | ({"items": items} if items else {})))

    def _code(self, result, sku):
        name, variant = self.names[sku]
        found = json.loads(result)
        products = (e for line in found.get("list", [found]) for e in line["products"])
        product = next(each for each in products if each["name"] == name)
        return next(e["code"] for e in product["variants"] if not variant or e["name"] == variant)


@pytest.mark.parametrize("title", SOLUTIONS)
async def test_a_case_can_be_solved_without_asking_twice(test_database, monkeypatch, title):
    [case] = [each for each in CASES.values() if each.title == title]
    async with FakeLlm(SolvingModel(case)) as llm:
        monkeypatch.setenv("OUTBOUND_ALLOW_HOSTS", f"127.0.0.1:{llm.port}")
        candidate = Candidate(model_at(f"http://127.0.0.1:{llm.port}/v1", "my-model"))
        async with open_environment(test_database.settings) as stage:
            result = await play_case(stage, case, candidate)

    chat = "\n".join(f"{line.who}: {line.text}" for line in result.lines)
    assert (result.verdict, result.repeats) == (Verdict(Ending.RIGHT), []), chat
