"""The fake WAHA as a container's process. It keeps its session in SQLite, in WAHA's volume.

`POST /chat` plays a new customer: it calls the session's webhook, and answers with the reply.
`POST /count` tells how often a text was sent since the container started.
"""

import asyncio
import json
import os
import signal
import sqlite3
import ssl
import sys
import time
from pathlib import Path

import httpx2

from tests.support.fakes import fake_waha
from tests.support.fakes.waha_webhooks import Webhooks
from tests.support.waiting import until

STORE = Path("/app/.sessions/gows/default/gows.db")


class Waha(fake_waha.FakeWaha):
    def __init__(self) -> None:
        super().__init__(engine="GOWS", api_key=os.environ["WAHA_API_KEY"])
        STORE.parent.mkdir(parents=True, exist_ok=True)
        self._store = sqlite3.connect(STORE, isolation_level=None)
        self._store.execute("PRAGMA journal_mode = WAL")
        # a newer version converts the store, and an older one then refuses it
        version = int(os.environ["STORE_VERSION"])
        if self._store.execute("PRAGMA user_version").fetchone()[0] > version:
            sys.exit("The sessions were written by a newer WAHA")
        self._store.execute(f"PRAGMA user_version = {version}")
        self._store.execute("CREATE TABLE IF NOT EXISTS sessions (name PRIMARY KEY, config)")
        for name, config in self._store.execute("SELECT * FROM sessions"):
            self.sessions[name].config = json.loads(config)
        self.unknown_sessions = {"default"} - set(self.sessions)

    async def _do(self, call, key):
        if call.path == "/chat":
            return fake_waha._json(200, await self._chat(call.json["text"]))
        if call.path == "/count":
            return fake_waha._json(200, self.texts().count(call.json["text"]))
        answer = await super()._do(call, key)
        if call.method != "GET" and call.path.startswith("/api/sessions"):
            configs = [(name, json.dumps(each.config)) for name, each in self.sessions.items()]
            self._store.executemany("REPLACE INTO sessions VALUES (?, ?)", configs)
        return answer

    async def _chat(self, text: str) -> str:
        chat = f"62812{time.time_ns() // 10**6 % 10**8:08}@c.us"
        [webhook] = self.sessions["default"].config["webhooks"]
        event = Webhooks(engine="GOWS", secret=webhook["hmac"]["key"]).message(text, chat=chat)
        async with httpx2.AsyncClient(verify=ssl.create_default_context(), timeout=30) as http:
            answer = await http.post(webhook["url"], content=event.body, headers=event.headers)
        answer.raise_for_status()
        return (await until(lambda: self.texts(chat), seconds=90))[0]


async def main() -> None:
    server = await asyncio.start_server(Waha()._serve, "0.0.0.0", 3000)
    await server.serve_forever()


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, lambda *_: sys.exit())
    asyncio.run(main())
