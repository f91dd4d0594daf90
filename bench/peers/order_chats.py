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
from itertools import pairwise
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
_APPROVAL = json.dumps({"unsupported": [], "consent": "yes"})
"""The answer to both kinds of checking request."""


class _Model(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    prompts: ClassVar[list[str]] = []

    def do_GET(self) -> None:
        """Count the tokens since the last call that repeat the start of no earlier prompt."""
        prompts = sorted(self.prompts)  # the prompt that shares most with another is next to it
        self.prompts.clear()
        repeated = sum(len(os.path.commonprefix(pair)) for pair in pairwise(prompts))  # noqa: RUF071
        self._respond((sum(map(len, prompts)) - repeated) // _CHARACTERS_PER_TOKEN)

    def do_POST(self) -> None:
        request = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        message: Any = {"role": "assistant", "content": _APPROVAL}
        if tools := request.get("tools"):
            model = OfflineChatModel(tools=tools)
            message = convert_to_openai_messages(
                model.invoke(convert_to_messages(request["messages"]))
            )
        prompt = json.dumps([tools, request["messages"]], ensure_ascii=False, separators=",:")
        self.prompts.append(prompt)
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
    found, model = {}, model_at(url, "demo")
    async with open_scratch_environment() as stage:
        for number, chat in enumerate(chats):
            slug = f"bench-{number}"
            result = await run_scenario(stage, chat, config=model.name, slug=slug, model=model)
            uncached = (await asyncio.to_thread(httpx2.get, url, trust_env=False)).json()
            if result.passed:
                found[chat.label] = {
                    "orders": result.usage.orders,
                    "prompt_tokens": result.usage.tokens_in,
                    "uncached_tokens": uncached,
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
