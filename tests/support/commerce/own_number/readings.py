"""A chat that the owner answers on her phone, and the agent's readings of it."""

import time
from dataclasses import dataclass

from commerce_agent.application.services.conversations.readings import QUIET_TIME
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
        """Let the chat go quiet, and return how its reading ended."""
        self.model.script(*answers)
        await self.wait(2 * QUIET_TIME.total_seconds())
        return await self.env.do(await self.env.claim("conversation.reading"))

    def uow(self):
        return SqlUnitOfWork(self.env.work.database, self.env.tenant)

    async def proposals(self):
        async with self.uow() as uow:
            return list(await uow.proposals.of_conversation(await self.env.conversation_id()))

    async def is_outdated(self):
        return (await self.env.conversation())["reading_due_at"] is not None
