"""Sending chat messages and waiting for the shop's replies."""

import asyncio
from collections.abc import Awaitable, Callable, Iterable, Sequence
from dataclasses import dataclass

from ai_platform.chat.client import ChatMessage, Phone, Reply
from ai_platform.errors import CommandFailed

REPLY_TIMEOUT_SECONDS = 60.0
_POLL_SECONDS = 0.25

_NO_REPLY_REASONS = {
    "handed_over": "A person takes over this conversation.",
    "refused": "This message is not answered.",
    "nothing_to_answer": "This message needs no answer.",
}


@dataclass(frozen=True)
class ReplyPoller:
    """Polls for replies. The clock and sleep function can be replaced in tests."""

    monotonic: Callable[[], float]
    sleep: Callable[[float], Awaitable[None]] = asyncio.sleep
    timeout_seconds: float = REPLY_TIMEOUT_SECONDS

    async def for_reply(self, phone: Phone, message_id: str) -> Reply:
        """Wait until the turn has ended and its whole reply is sent.

        Raises:
            CommandFailed: the reply timed out.
        """
        deadline = self.monotonic() + self.timeout_seconds
        while not (reply := await phone.reply(message_id)).complete:
            if self.monotonic() > deadline:
                raise CommandFailed(await self._timeout_message(phone))
            await self.sleep(_POLL_SECONDS)
        return reply

    async def _timeout_message(self, phone: Phone) -> str:
        late = f"No answer came within {self.timeout_seconds:g} seconds"
        if await phone.is_with_a_person():
            return f"{late}: this conversation is with a person of the shop now, not with the AI"
        return f"{late}; ai-platform doctor may tell why"


def delivered_messages(reply: Reply) -> Sequence[ChatMessage]:
    """Return the messages of a reply that reached the phone."""
    return [message for message in reply.bubbles if message.state == "sent"]


def no_reply_reason(reply: Reply) -> str | None:
    """Explain why a turn sent nothing, or return ``None`` if it sent a reply."""
    return (
        None
        if delivered_messages(reply)
        else _NO_REPLY_REASONS.get(reply.state, "There was no answer.")
    )


async def answer_lines(
    phone: Phone, lines: Iterable[str], *, waiting: ReplyPoller, write: Callable[[str], None]
) -> None:
    """Send each non-empty line and write the messages of its reply.

    Raises:
        CommandFailed: the server is unreachable, or a reply timed out.
    """
    for line in lines:
        if not line.strip():
            continue
        reply = await waiting.for_reply(phone, await phone.say(line.strip()))
        for message in delivered_messages(reply):
            write(message.text)
        reason = no_reply_reason(reply)
        if reason is not None:
            write(reason)
