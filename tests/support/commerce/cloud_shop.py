"""A shop on the Cloud API: the gateway, the agent and the messenger around a fake Meta."""

from dataclasses import dataclass
from datetime import timedelta
from typing import Any

import httpx2

from shared.kernel.tasks import Queue
from shared.messaging.port import Postpone
from tests.support.commerce.chat import ChatEnv
from tests.support.fakes import fake_meta
from tests.support.fakes import meta_webhooks as hooks
from tests.support.fakes.fake_meta import FakeMeta

CREDENTIALS = {
    "phone_number_id": fake_meta.PHONE_NUMBER_ID,
    "business_account_id": fake_meta.BUSINESS_ACCOUNT_ID,
    "access_token": fake_meta.ACCESS_TOKEN,
    "app_secret": fake_meta.APP_SECRET,
    "verify_token": fake_meta.VERIFY_TOKEN,
}


@dataclass
class CloudShop:
    chat_env: ChatEnv
    meta: FakeMeta
    http: httpx2.AsyncClient
    key: dict[str, str]
    messenger: Any
    channel: Any = None

    @property
    def db(self):
        return self.chat_env.db

    async def api(self, method, path="", **options):
        """Call a route below the shop's channels, or any route given in full."""
        base = "" if path.startswith("/v1") else f"/v1/crm/tenants/{self.chat_env.tenant}/channels"
        return await self.http.request(method, base + path, headers=self.key, **options)

    async def add_number(self, name="Resmi", **changes):
        body = {"kind": "whatsapp_cloud", "name": name, "base_url": self.meta.url}
        return await self.api("POST", json=body | CREDENTIALS | changes)

    async def post(self, *changes):
        """Deliver one webhook and let the agent do all that follows from it."""
        body = hooks.body(*changes)
        url = self.channel["webhook_url"]
        response = await self.http.post(url, content=body, headers=hooks.signed(body))
        assert response.status_code == 200, response.text
        await self.chat_env.drain()

    async def chat(self, *messages):
        """Deliver messages and return the replies that Meta accepted."""
        before = len(self.meta.sent)
        await self.post(hooks.change(messages=list(messages)))
        await self.send_all()
        return self.meta.sent[before:]

    async def notify(self, text="Pesanan siap", **more):
        """Queue a notification and return its send id."""
        body = {"to": f"+{hooks.PHONE}", "channel_id": self.channel["id"], "text": text} | more
        response = await self.api("POST", "/v1/whatsapp/send", json=body)
        assert response.status_code == 202, response.text
        return response.json()["send_ids"][0]

    async def send_all(self):
        """Run the messenger until nothing is due."""
        queue = self.chat_env.work.queue
        while claims := await queue.claim(Queue.WA_MESSAGES, 1, wait=timedelta(0)):
            try:
                await self.messenger[claims[0].kind].handle(claims[0])
            except Postpone as postponed:
                await queue.release(claims[0], delay=postponed.delay)

    async def send_row(self, send_id, *columns):
        [row] = await self.db.fetch("SELECT * FROM sends WHERE id = $1", send_id)
        return tuple(row[column] for column in columns)

    async def sweep_numbers(self):
        """Run the periodic check, and return the number's state."""
        await self.chat_env.container.sweeper.check_numbers()
        await self.chat_env.drain()
        return await self.channel_state()

    async def channel_state(self):
        channel = (await self.api("GET", f"/{self.channel['id']}")).json()
        return channel["state"], channel["problem"]
