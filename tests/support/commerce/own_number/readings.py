"""A chat that the owner answers on her phone, and the agent's readings of it."""

import time
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta

import pytest_asyncio

from commerce_agent.application.services.conversations.readings import QUIET_TIME
from commerce_agent.application.services.proposals.requests import ReadingRequests
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from tests.support.commerce.chat import ChatEnv
from tests.support.fakes.scripted_model import ScriptedModel, asks


def proposes(**arguments):
    return asks(("propose", arguments))


@dataclass
class PhoneChat:
    env: ChatEnv
    model: ScriptedModel
    ahead: float = 0

    async def wait(self, seconds):
        self.ahead += seconds
        await self.env.db.jump(self.ahead)

    async def wait_until_nine(self):
        """Go to 09:00 in Jakarta, far from a new day's budget and from the evening alert.

        The reading that is due before that alert drafts no reply, also if the chat is viewed.
        """
        now = datetime.now(UTC)
        await self.wait((now.replace(hour=2, minute=0) + timedelta(days=1) - now).total_seconds())

    async def says(self, *texts):
        """Store messages, 20 seconds apart. One that starts with ">" is the owner's."""
        for text in texts:
            await self.wait(20)
            await self.deliver(
                self.env.hooks.message(
                    text.removeprefix("> "),
                    from_me=text.startswith(">"),
                    at=time.time() + self.ahead,
                )
            )

    async def deliver(self, webhook):
        await self.env.deliver(webhook)
        assert await self.env.do(await self.env.claim("inbox.waha")) == "done"

    async def read(self, *answers):
        """Let the chat go quiet, look at its proposals, and return how its reading ended."""
        self.model.script(*answers)
        await ReadingRequests(lambda _: self.uow()).read_when_quiet(self.env.tenant)
        await self.wait(2 * QUIET_TIME.total_seconds())
        return await self.env.do(await self.env.claim("conversation.reading"))

    def uow(self):
        return SqlUnitOfWork(self.env.work.database, self.env.tenant)

    async def proposals(self):
        async with self.uow() as uow:
            return list(await uow.proposals.of_conversation(await self.env.conversation_id()))

    async def decide(self, proposal, status):
        async with self.uow() as uow:
            (await uow.proposals.get(proposal.id)).close(status, at=await uow.now())
            await uow.commit()

    async def native_id(self, text):
        return await self.env.db.fetchval("SELECT native_id FROM messages WHERE body = $1", text)

    async def quotes(self, proposal):
        """Return the texts of the messages that a proposal quotes."""
        texts = dict(map(tuple, await self.env.db.fetch("SELECT id, body FROM messages")))
        return [texts[message_id] for message_id in proposal.quoted_ids]

    @property
    def books(self):
        """The books as the model saw them last."""
        return self.model.calls[-1][1].text.split("<books>")[1].split("</books>")[0]

    async def is_outdated(self):
        return (await self.env.conversation())["reading_due_at"] is not None


@pytest_asyncio.fixture(loop_scope="session")
async def chat(open_shop):
    model = ScriptedModel()
    async with open_shop(model) as env:
        await env.db.execute("UPDATE channels SET ai_mode = 'assist'")
        yield PhoneChat(env, model)
