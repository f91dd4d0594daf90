"""An untested model gets the planted doubts before its first verdict."""

import asyncio
from datetime import timedelta

import pytest

from llm_worker.infrastructure.llm.errors import ModelUnavailable
from llm_worker.infrastructure.persistence.doubt_tests import SqlDoubtTests
from tests.support.commerce.consent import chat as chat
from tests.support.fakes.verdicts import judged

DOUBTED = "Pesanan diproses dalam 1 hari sejak pembayaran berhasil."
PLAIN = "Pesanan diproses secepatnya, Kak."
MINUTE = timedelta(minutes=1)


async def stored(chat):
    return [row["passed"] for row in await chat.chat_env.db.fetch("TABLE llm_doubt_tests")]


@pytest.mark.parametrize(
    ("planted", "drafts", "results", "tests"),
    [
        (judged("wrong", "right", "wrong"), [DOUBTED], [True], 1),
        (judged("right", "right", "right"), [DOUBTED, PLAIN], [False], 1),
        (ModelUnavailable(), [DOUBTED, PLAIN], [], 2),
    ],
    ids=["passes", "fails", "outage"],
)
async def test_only_a_passed_test_clears_doubts_and_only_a_verdict_is_stored(
    chat, planted, drafts, results, tests
):
    model = chat.model
    model.planted_verdict = planted
    assert model.doubt_tests == 0

    for question in ("kapan diproses?", "berapa lama prosesnya?"):
        model.verdicts(judged("right"))
        assert await chat.say(question, *drafts) == drafts[-1]

    assert (await stored(chat), model.doubt_tests) == (results, tests)


async def test_chats_share_a_running_test_and_processes_agree_on_the_first_result(chat):
    env = chat.chat_env
    here, elsewhere = (SqlDoubtTests(env.work.database, env.tenant) for _ in range(2))
    runs = asyncio.Queue()
    may_end = asyncio.Event()

    async def slow_pass():
        runs.put_nowait(None)
        return await may_end.wait()

    async def fail():
        return False

    chats = asyncio.gather(*(here.run_once("m", slow_pass, max_wait=MINUTE) for _ in range(5)))
    await runs.get()
    assert await here.run_once("m", slow_pass, max_wait=timedelta(0)) is None
    assert await elsewhere.run_once("m", fail, max_wait=MINUTE) is False
    may_end.set()

    assert await chats == [False] * 5
    assert runs.empty()
    assert await stored(chat) == [False]
