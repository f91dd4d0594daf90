"""A customer who sends voice notes, and a fake transcription server."""

import json
from contextlib import asynccontextmanager

import pytest

from commerce_agent.infrastructure.transcription import open_transcriber
from tests.support.commerce.documents import local_site
from tests.support.fakes.fake_transcription import FakeTranscription
from tests.support.fakes.waha_webhooks import file


class Customer:
    """Sends voice notes, and serves their files as the channel does."""

    async def fetch(self, tenant, channel, wanted):
        return self.audio

    async def sends(self, audio):
        self.audio = audio
        media = file("audio/ogg; codecs=opus", name="note.oga")
        await self.chat_env.deliver(self.chat_env.hooks.message(None, media=media))
        assert await self.run("inbox.waha") == "done"

    async def run(self, kind):
        await self.chat_env.db.execute("UPDATE queue_messages SET available_at = platform_now()")
        return await self.chat_env.do(await self.chat_env.claim(kind))

    async def says(self, audio):
        await self.sends(audio)
        for kind in ("message.file", "message.transcribe", "conversation.turn"):
            assert await self.run(kind) == "done"
        await self.chat_env.all_sent()
        return (await self.chat_env.bubbles())[-1]

    async def transcript(self):
        content = await self.chat_env.db.fetchval(
            "SELECT content FROM messages WHERE content_type = 'voice' ORDER BY seq DESC"
        )
        return json.loads(content).get("transcript")


@pytest.fixture
async def server():
    server = FakeTranscription()
    async with local_site(server.handle) as server.host:
        yield server


@pytest.fixture
def open_chat(open_shop, server, tmp_path):
    @asynccontextmanager
    async def opened(**settings):
        customer = Customer()
        async with open_transcriber(server.settings(**settings)) as transcriber:
            resources = {"files": customer, "transcriber": transcriber}
            async with open_shop(
                media_dir=tmp_path, resources=resources, allow_hosts=(server.host,)
            ) as customer.chat_env:
                yield customer

    return opened
