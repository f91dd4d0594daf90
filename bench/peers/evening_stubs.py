"""``python -m bench.peers.evening_stubs DELAY``: `stubs` that also serve readings and checks."""

import asyncio
import json

from bench.peers import stubs
from shared.observability.process import run_tuned

READING_SECONDS = 3.0
HANGING_MODEL = "hanging"
_CALL = {"id": "call_1", "type": "function", "function": {"name": "propose", "arguments": "{}"}}


class Model(stubs.Model):
    """A reading proposes nothing. `HANGING_MODEL` never answers."""

    def asked(self, path: str, body: bytes) -> None:
        request = json.loads(body or b"{}")
        if request.get("model") == HANGING_MODEL:
            return
        if not any(tool["function"]["name"] == "propose" for tool in request.get("tools", ())):
            super().asked(path, body)
            return
        message = {"role": "assistant", "content": None, "tool_calls": [_CALL]}
        choice = {"index": 0, "message": message, "finish_reason": "tool_calls"}
        reading = json.loads(self.completion) | {"choices": [choice]}
        asyncio.get_running_loop().call_later(READING_SECONDS, self.answer, reading)


class Waha(stubs.Waha):
    """Every session works, and has no history."""

    def asked(self, path: str, body: bytes) -> None:
        if path.startswith("/api/sessions/"):
            self.answer({"status": "WORKING"})
        elif "/chats" in path:
            self.answer([])
        else:
            super().asked(path, body)


if __name__ == "__main__":
    run_tuned(stubs.main(Model, Waha))
