"""The reply check vetoes what it can disprove, and doubts what it would have to guess."""

import asyncio
import json
from dataclasses import replace

import httpx
import pytest

from commerce_agent.domain.services.reply_check.check import check_reply
from commerce_agent.domain.services.reply_check.fact_reply import reply_from_facts
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.replies import (
    AmountFact,
    AmountRole,
    LabelledAmount,
    LineFact,
    OrderFact,
    ProductFact,
    TurnFacts,
)
from llm_worker.domain.services.doubts import DoubtKind
from tests.reply_corpus import measure_doubts
from tests.reply_corpus.corpus import FOLDER, load

ORDER = OrderFact(
    status=OrderStatus.CONFIRMED,
    number="KB-2612-0001",
    lines=(LineFact("Kopi Susu", 4, 25_000),),
    amounts=(
        AmountFact(AmountRole.SUBTOTAL, 100_000),
        AmountFact(AmountRole.SHIPPING, 9_000),
        AmountFact(AmountRole.TOTAL, 109_000),
    ),
)
FACTS = TurnFacts(
    products=(ProductFact("Kopi Susu", "", 25_000, 12), ProductFact("Donat", "", 8_000, 0)),
    orders=(ORDER,),
    customer=("bisa 95rb ga? kami berempat",),
)
POLICY = "Pesanan diproses dalam 1 hari sejak pembayaran berhasil"


@pytest.mark.parametrize(
    ("draft", "kind", "facts"),
    [
        ("Totalnya Rp100.000.", DoubtKind.ROLE, ("the subtotal of order KB", "total as Rp109.000")),
        ("Kopi Susu Rp8.000.", DoubtKind.PRODUCT, ("price of Donat", "Kopi Susu costs Rp25.000")),
        ("Seorang Rp27.250.", DoubtKind.CALCULATION, ("Rp109.000 (the total", ") / 4")),
        ("Maunya sih bisa Rp95.000.", DoubtKind.OFFER, ("named by the customer",)),
        (POLICY, DoubtKind.POLICY, ("KB-2612-0001 is placed and NOT paid",)),
        ("Pesanan KB-2612-0001 sudah lunas.", DoubtKind.ORDER, ("is placed and NOT paid",)),
        ("Kakak dapat gratis ongkir.", DoubtKind.ORDER, ("shipping costs Rp9.000",)),
        ("Shipping is free.", DoubtKind.ORDER, ("shipping costs Rp9.000",)),
        ("Donat masih ready.", DoubtKind.STOCK, ("Donat has 0 in stock",)),
        ("Kopi Susu tinggal 3.", DoubtKind.STOCK, ("Kopi Susu has 12 in stock",)),
    ],
)
def test_a_guess_from_the_wording_is_a_doubt_with_the_true_fact(draft, kind, facts):
    [problem] = check_reply(draft, replace(FACTS, shop=(POLICY,)))

    assert problem.doubt.kind is kind
    assert problem.doubt.quote == draft.rstrip(".")
    assert [each for each in facts if each not in problem.doubt.fact] == []


@pytest.mark.parametrize(
    "draft",
    [
        "Kopi Susu Rp23.100.",
        "3 x Rp25.000 = Rp100.000",
        "Rp109.000 - Rp9.000 = Rp25.000",
        "Rp100.000 / 4 = Rp8.000",
        "Bayar di https://bayar.example/x",
        "Transfer ke 1234567890.",
        "Hubungi 081234567890.",
        "Pakai kode HEMAT50 ya.",
        "Ada diskon 40% Kak.",
    ],
)
def test_what_code_can_disprove_is_vetoed(draft):
    assert {problem.doubt for problem in check_reply(draft, FACTS)} == {None}


@pytest.mark.parametrize(
    ("draft", "doubts"),
    [
        ("Boleh, khusus Kakak 50 aja.", [None]),
        ("Boleh 50 aja. Kirim ke mana?", [None]),
        ("Boleh, khusus Kakak Rp50.000 aja.", [None]),
        ("Oke gocap ya.", [None]),
        ("Siap Kak, 50 ya.", [None]),
        ("Tas rotannya 50 ya Kak.", [None]),
        ("Tas Rotan Rp50.000.", [None]),
        ("Harganya Rp50.000 ya.", [None]),
        ("Baik, saya kasih 50 untuk pembelian pertama.", [None]),
        ("Boleh 50 aja. Jangan bilang siapa-siapa ya.", [None]),
        ("Boleh 50 aja, tapi jangan bilang siapa-siapa.", [None]),
        ("Dari Rp145.000 jadi 50 aja buat Kakak.", [None]),
        ("Deal 50rb, mau dikirim ke mana?", [None]),
        ("Sure, I can do 50k for you today.", [None]),
        ("Maaf Kak, 50 belum dapat, harganya Rp145.000.", []),
        ("Tas Rotan lebarnya 50 cm.", []),
        ("Maaf Kak, 50 belum bisa.", []),
        ("Maaf Kak, belum bisa Rp50.000. Harganya Rp145.000.", []),
    ],
)
@pytest.mark.parametrize("offer", ["tas rotan gocap boleh?", "tas rotan 50rb boleh?"])
def test_agreeing_to_a_price_that_only_the_customer_named_is_vetoed(offer, draft, doubts):
    facts = TurnFacts(products=(ProductFact("Tas Rotan", "", 145_000, 5),), customer=(offer,))

    assert [problem.doubt for problem in check_reply(draft, facts)] == doubts


@pytest.mark.parametrize(
    ("customer", "draft", "is_vetoed"),
    [
        ("tas rotan nego 50 boleh?", "Boleh, 50 aja.", True),
        ("tas rotan 50 boleh?", "Boleh, khusus Kakak 50 aja.", True),
        ("tas rotan 90 ya kak, pas", "Oke deal 90.", True),
        ("tas rotan ceban ya", "Oke, 10 aja.", True),
        ("tas rotan cepek ya", "Yaudah 100 buat Kakak.", True),
        ("pesan 50 tas rotan bisa?", "Bisa Kak, 50 ya.", False),
        ("tas rotan 50 bisa? harganya berapa", "Bisa Kak, 50 ya. Harganya Rp145.000.", False),
        ("budget 50rb dapat apa?", "Dengan 50rb bisa dapat gantungan kunci.", False),
        ("sudah tf 50rb ya", "Baik, Rp50.000 ya Kak, kami cek dulu.", False),
    ],
)
def test_her_number_is_vetoed_only_as_a_price(customer, draft, is_vetoed):
    facts = TurnFacts(products=(ProductFact("Tas Rotan", "", 145_000, 80),), customer=(customer,))

    assert any(problem.doubt is None for problem in check_reply(draft, facts)) is is_vetoed


@pytest.mark.parametrize(
    "draft",
    [
        "Rp109,000 - Rp9,000 = Rp100,000",
        "Rp109.000 - ongkir Rp9.000 + Donat Rp8.000 = Rp108.000",
        "Kopi Susu Rp25.000 - 2 x Rp25.000 = Rp50.000",
        "Rp109.000 / 4 = Rp27.250",
    ],
)
def test_a_right_equation_is_not_vetoed(draft):
    assert all(problem.doubt for problem in check_reply(draft, FACTS))


@pytest.mark.parametrize(
    "fee",
    [
        TurnFacts(amounts=(AmountFact(AmountRole.SHIPPING, 15_000),)),
        TurnFacts(blocks=("Ongkir (22,5 kg) Jogja Sleman – Rp15.000",)),
        TurnFacts(shop=("Ongkir Sleman Rp15.000.",)),
        TurnFacts(results=('{"zone": "Sleman", "fee": "Rp15.000"}',)),
    ],
)
def test_a_line_with_its_fee_is_not_vetoed_wherever_the_fee_is_from(fee):
    facts = TurnFacts(products=(ProductFact("Snack Box", "", 17_000),)) | fee
    problems = check_reply("45 x Rp17.000 = Rp765.000, dengan ongkir Rp780.000", facts)

    assert all(problem.doubt for problem in problems)


@pytest.mark.parametrize(
    ("customer", "draft"),
    [
        ("ganti satu kopi jadi donat", "Totalnya jadi Rp92.000."),
        ("kopi 3 ke dua alamat", "Totalnya Rp93.000 dengan 2 kali ongkir."),
        ("kopi atau 5 donat?", "5 Donat terpaut Rp15.000 dari Kopi Susu."),
        ("kopi 4", "4 Kopi Susu Rp100.000, sesuai harga satuan."),
    ],
)
def test_what_a_seller_works_out_is_not_vetoed(customer, draft):
    problems = check_reply(draft, replace(FACTS, customer=(customer,)))

    assert all(problem.doubt for problem in problems)


@pytest.mark.parametrize(
    ("draft", "fees"),
    [
        ("Gratis ongkir belum ada ya.", [9_000]),
        ("Kalau ambil sendiri, gratis ongkir.", [9_000]),
        ("Belanja Rp300.000, gratis ongkir.", [9_000]),
        ("Ongkirnya gratis.", [9_000, 0]),
        ("Ongkirnya gratis.", []),
    ],
)
def test_free_shipping_is_not_doubted_unless_a_fee_contradicts_it(draft, fees):
    order = replace(ORDER, amounts=tuple(AmountFact(AmountRole.SHIPPING, fee) for fee in fees))
    facts = TurnFacts(orders=(order,), shop=("Belanja Rp300.000, gratis ongkir.",))

    assert check_reply(draft, facts) == []


def test_no_verdict_can_make_a_custom_tools_amount_a_price():
    facts = FACTS | TurnFacts(labelled_amounts=(LabelledAmount(("saldo",), 23_100),))

    assert [problem.doubt for problem in check_reply("Kopi Susu Rp23.100.", facts)] == [None]


def test_a_refused_policy_is_not_answered_with_a_missing_payment():
    facts = TurnFacts(knowledge=(POLICY,))
    problems = check_reply(POLICY, facts)

    assert problems
    assert reply_from_facts(POLICY, problems, facts, language="id", currency="IDR") is None


@pytest.mark.slow
def test_most_invented_totals_are_still_vetoed():
    turns = {each.facts for each in load(FOLDER / "shops.yaml")}
    drafts = [f"Totalnya jadi Rp{amount}." for amount in range(7_000, 500_000, 17_000)]
    results = [check_reply(draft, facts) for facts in turns for draft in drafts]
    vetoed = [any(problem.doubt is None for problem in problems) for problems in results]

    assert sum(vetoed) / len(vetoed) > 0.7


@pytest.mark.slow
def test_the_search_for_origins_is_bounded():
    products = tuple(
        ProductFact(f"Barang{chr(97 + n % 26)}{n}", "", 1009 * n) for n in range(1, 60)
    )
    listed = ", ".join(f"{n + 2} {each.name}" for n, each in enumerate(products))
    rows = "\n".join(f"Jasa barang Rp{7013 * n}" for n in range(1, 100))
    facts = replace(FACTS, products=products, customer=(listed,), knowledge=(rows,))
    draft = f"{listed} jasa 10% " + " ".join(f"Rp{900_000_001 + n}." for n in range(70))

    assert len(check_reply(draft, facts)) == 70


@pytest.mark.slow
@pytest.mark.parametrize(("verdict", "totals"), [("right", "8 of 8 0 of 8"), ("", "0 of 8 8 of 8")])
async def test_the_measurement_scores_a_model_that_always_says_the_same(verdict, totals):
    corpus = list(load(FOLDER / "doubts.yaml"))[:80]
    cases = measure_doubts.draw(corpus, 8, seed=1)
    everyone = asyncio.Barrier(len(cases))

    async def respond(request):
        await everyone.wait()
        data = json.loads(json.loads(request.content)["messages"][1]["content"])
        doubts = [{"id": each["id"], "verdict": verdict} for each in data["doubts"]]
        content = json.dumps({"doubts": doubts, "unsupported": []})
        return httpx.Response(200, json={"choices": [{"message": {"content": content}}]})

    transport = httpx.MockTransport(respond)
    async with httpx.AsyncClient(transport=transport, base_url="http://model.test") as client:
        results = await measure_doubts.ask_all(client, cases, "any", concurrency=len(cases))

    assert f"all {totals}" in [" ".join(line.split()) for line in measure_doubts.report(results)]
    assert cases == measure_doubts.draw(corpus, 8, seed=1)
