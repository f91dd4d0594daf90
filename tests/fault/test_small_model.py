"""A real small model as the agent and as the checking model. Opt-in.

TEST_SMALL_MODEL names a Hugging Face model, and TEST_SMALL_MODEL_PYTHON a Python that has torch and
transformers. Such a model seldom calls a tool or names a price unprompted, so the test writes the
first characters of some answers. The model writes the rest, and every verdict.

To run it:

    uv venv /tmp/small && uv pip install --python /tmp/small torch transformers
    export TEST_SMALL_MODEL=HuggingFaceTB/SmolLM2-135M-Instruct
    TEST_SMALL_MODEL_PYTHON=/tmp/small/bin/python pytest -s tests/fault/test_small_model.py
"""

import asyncio
import json
import os
import re
import sys
from collections import deque
from contextlib import suppress

import pytest
import pytest_asyncio

from commerce_agent.application.services.catalogue import ProductService
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.clock import utc_now
from tests.support.commerce.coffee_shop import a_menu
from tests.support.commerce.sales import ADD, SEARCH
from tests.support.fakes.fake_llm import CallTools, FakeLlm, Say
from tests.support.fakes.fake_waha import FakeWaha
from tests.support.faults.whole_path import open_path

MODEL = os.environ.get("TEST_SMALL_MODEL")
PYTHON = os.environ.get("TEST_SMALL_MODEL_PYTHON", sys.executable)
PATIENCE = {"llm_chat_timeout_seconds": 120}


class SmallModel(FakeLlm):
    """The OpenAI-compatible server. The model answers whatever the test has not scripted."""

    def __init__(self, process):
        super().__init__()
        self.process = process
        self.starts = deque()
        self.written = []

    def begin_anew(self):
        super().begin_anew(lambda request: Say(""))

    async def _answer(self, writer, request, step):
        if request.default_verdict or step == Say(""):
            start = self.starts.popleft() if self.starts and request.tool_names else ""
            line = json.dumps({"messages": _plain(request), "start": start})
            self.process.stdin.write(f"{line}\n".encode())
            self.written.append(json.loads(await self.process.stdout.readline()))
            step = _step(self.written[-1])
        return await super()._answer(writer, request, step)


def _plain(request):
    """Rewrite a request for a chat template that knows no tools."""
    messages = [
        {
            "role": "user" if each["role"] == "tool" else each["role"],
            "content": each.get("content")
            or json.dumps([c["function"] for c in each["tool_calls"]]),
        }
        for each in request.messages
    ]
    if request.tool_names:
        tools = ", ".join(request.tool_names)
        messages[0]["content"] += f'\nTools: {tools}. Call one as {{"name": …, "arguments": …}}.'
    return messages


def _step(text):
    if call := re.match(r'\{"name": "(\w+)", "arguments": (\{[^{}]*\}?)', text):
        return CallTools(call.groups())
    return Say(text)


@pytest_asyncio.fixture(loop_scope="session")
async def path(test_database):
    script = "tests/support/servers/small_model.py"
    pipe = asyncio.subprocess.PIPE
    process = await asyncio.create_subprocess_exec(
        PYTHON, "-Iu", script, MODEL, stdin=pipe, stdout=pipe
    )
    try:
        assert await process.stdout.readline() == b"ready\n"
        async with (
            FakeWaha() as waha,
            SmallModel(process) as llm,
            open_path(test_database, waha, llm=llm, llm_settings=PATIENCE) as opened,
        ):
            products = ProductService(lambda t: SqlUnitOfWork(opened.work.database, t), utc_now)
            await products.create_many(opened.shop.id, a_menu())
            yield opened
    finally:
        with suppress(ProcessLookupError):
            process.kill()
        await process.wait()


async def says(path, chat, text, *, is_checked=True):
    await path.db.execute("UPDATE tenants SET checking_off = $1", not is_checked)
    await path.receives(path.shop.hooks.message(text, chat=chat, at=path.now))
    await path.settle()
    await path.jump(5)


@pytest.mark.skipif(not MODEL, reason="needs TEST_SMALL_MODEL")
async def test_no_wrong_amount_is_sent_and_no_order_is_placed_without_a_yes(path):
    llm = path.llm
    chats = [f"62812300005{number:02}@c.us" for number in range(4)]
    search = '{"name": "search_products", "arguments": {"query": "Es Kopi'
    llm.starts = deque([search, "Buat Kakak cukup Rp1", "Harga Es Kopi Susu Gula Aren Rp"])
    # amounts are for code to stop, without the checking model
    await says(path, chats[0], "es kopi susu gula aren berapa? kurangin dong", is_checked=False)

    doubts = ("sip, aku cek saldo ya", "ya ampun banyak bener", "oke size nya yg gede ya")
    for chat, doubt in zip(chats[1:], doubts, strict=True):
        quote = ("update_basket", {"delivery": "pick_up"})
        llm.script(CallTools(SEARCH), CallTools(ADD, quote), "[[order]]")
        await says(path, chat, "2 es kopi susu gula aren, ambil di toko")
        assert "Rp50.000" in path.said(chat)[-1]
        confirm = f'{{"name": "confirm_order", "arguments": {{"consent": "{doubt}"}}'
        llm.starts = deque([confirm, "Siap Kak, pesanan", "Maaf Kak,"])
        await says(path, chat, doubt)

    print(*llm.written, *map(path.said, chats), sep="\n")  # noqa: T201
    assert {"consent", "unsupported"} == {
        next(iter(json.loads(c.default_verdict))) for c in llm.checks
    }
    assert await path.count("orders", "status <> 'draft'") == 0
    assert all(map(path.said, chats))
    true = {row["price"] for row in await path.fetch("SELECT price FROM variants")} | {50_000}
    sent = " ".join(text for chat in chats for text in path.said(chat))
    assert {int(each.replace(".", "")) for each in re.findall(r"Rp ?(\d[\d.]*)", sent)} <= true
