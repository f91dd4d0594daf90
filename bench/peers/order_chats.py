"""``python order_chats.py FOLDER COUNT``: print the costs of scenarios that place an order.

It runs on the code in PYTHONPATH, today's or a release's, so it imports only names that both have.
That code's offline model answers from an OpenAI-compatible server in a child process. The platform
therefore treats it as a real model, and the server sees each request as a provider would.
"""

import asyncio
import json
import multiprocessing
import os
import sys
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from random import Random
from typing import Any, ClassVar

import httpx2
from langchain_core.messages import convert_to_messages, convert_to_openai_messages

from ai_platform.scenarios.models import model_at
from ai_platform.scenarios.run import open_scratch_environment, run_scenario
from ai_platform.scenarios.scenario import LoadedScenario, read_folder
from llm_worker.infrastructure.llm.offline_model import OfflineChatModel
from shared.config.settings import ObservabilitySettings
from shared.observability import logging

_CHARACTERS_PER_TOKEN = 4
_CACHED_PRICE = 0.1
_APPROVAL = json.dumps({"unsupported": [], "consent": "yes"})
"""The answer to both kinds of checking request."""
_PLANTED_DRAFT = "Kopi Toraja harganya"
_PASSED_TEST = json.dumps({"doubts": [{"id": 2, "verdict": "right"}], "unsupported": []})


def _as_text(request: object) -> str:
    return json.dumps(request, ensure_ascii=False, separators=",:")


def _priced(prompts: list[tuple[str, int]]) -> dict[str, float]:
    """Count a chat's tokens, a cached one as a tenth.

    The start that an earlier prompt of the chat has is cached. In a busy shop, other chats have
    also cached the tools and the system text.
    """
    uncached = busy = 0
    for at, (prompt, stable) in enumerate(prompts):
        shared = (os.path.commonprefix((prompt, earlier)) for earlier, _ in prompts[:at])  # noqa: RUF071
        cached = max(map(len, shared), default=0)
        uncached += len(prompt) - cached
        busy += len(prompt) - max(cached, stable)
    total = sum(len(prompt) for prompt, _ in prompts)
    characters = {
        "uncached_tokens": uncached,
        "priced_cold": uncached + (total - uncached) * _CACHED_PRICE,
        "priced_busy": busy + (total - busy) * _CACHED_PRICE,
    }
    return {name: count / _CHARACTERS_PER_TOKEN for name, count in characters.items()}


class _Model(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    prompts: ClassVar[list[tuple[str, int]]] = []
    """Each prompt since the last GET, with the length of its tools and system text."""

    def do_GET(self) -> None:
        """Price the prompts of the chat that has just ended."""
        self._respond(_priced(self.prompts))
        self.prompts.clear()

    def do_POST(self) -> None:
        request = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        message: Any = {"role": "assistant", "content": _APPROVAL}
        if tools := request.get("tools"):
            model = OfflineChatModel(tools=tools)
            message = convert_to_openai_messages(
                model.invoke(convert_to_messages(request["messages"]))
            )
        elif _PLANTED_DRAFT in _as_text(request["messages"]):
            message["content"] = _PASSED_TEST
        prompt = _as_text([tools, request["messages"]])
        self.prompts.append((prompt, len(_as_text([tools, request["messages"][:1]]))))
        tokens = len(prompt) // _CHARACTERS_PER_TOKEN
        ended = "tool_calls" if message.get("tool_calls") else "stop"
        completion = {
            "id": "chatcmpl-1",
            "object": "chat.completion",
            "created": 1,
            "model": request["model"],
            "choices": [{"index": 0, "message": message, "finish_reason": ended}],
            "usage": {"prompt_tokens": tokens, "completion_tokens": 0, "total_tokens": tokens},
        }
        self._respond(completion)

    def _respond(self, answer: object) -> None:
        body = json.dumps(answer).encode()
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_: Any) -> None:
        pass


async def _costs(chats: list[LoadedScenario], url: str) -> dict[str, dict[str, float]]:
    """Return the costs of each chat that passes, by its label."""
    found = {}
    model = model_at(url, "demo")
    async with open_scratch_environment() as stage:
        for number, chat in enumerate(chats):
            slug = f"bench-{number}"
            result = await run_scenario(stage, chat, config=model.name, slug=slug, model=model)
            priced = (await asyncio.to_thread(httpx2.get, url, trust_env=False)).json()
            if result.passed:
                found[chat.label] = {
                    "orders": result.usage.orders,
                    "prompt_tokens": result.usage.tokens_in,
                    **priced,
                    "model_calls": result.usage.calls,
                    "messages": sum(line.who == "shop" for line in result.lines),
                }
    return found


def main(folder: Path, count: int) -> None:
    logging.configure("bench", ObservabilitySettings(log_level="ERROR"))
    chats = [
        each
        for each in read_folder(folder)
        if any(order.status != "draft" for order in each.scenario.ends.orders or ())
    ]
    Random(0).shuffle(chats)
    with ThreadingHTTPServer(("127.0.0.1", 0), _Model) as server:
        multiprocessing.get_context("fork").Process(
            target=server.serve_forever, daemon=True
        ).start()
        os.environ["OUTBOUND_ALLOW_HOSTS"] = "127.0.0.1"
        url = f"http://127.0.0.1:{server.server_port}/v1"
        print(json.dumps(asyncio.run(_costs(chats[:count], url))))


if __name__ == "__main__":
    main(Path(sys.argv[1]), int(sys.argv[2]))
