"""The interactive terminal chat, with message panels and a typing indicator."""

import asyncio
from collections.abc import Iterator
from contextlib import contextmanager, suppress

from rich.align import Align
from rich.console import Console
from rich.markup import escape
from rich.panel import Panel
from rich.status import Status
from rich.text import Text

from ai_platform.chat.client import Phone, Shop
from ai_platform.chat.conversation import ReplyPoller, delivered_messages, no_reply_reason

_MAX_WIDTH = 72


class Terminal:
    """Reads the user's messages and shows the shop's replies, until end of input."""

    def __init__(self, console: Console, shop: Shop, phone: Phone, waiting: ReplyPoller) -> None:
        self._console = console
        self._shop = shop
        self._phone = phone
        self._waiting = waiting

    async def run(self) -> None:
        self._console.print(f"[bold]{escape(self._shop.name)}[/]  ·  {escape(self._phone.name)}")
        self._console.print(f"[dim]{escape(self._shop.model_label)} answers. Leave with Ctrl-D.[/]")
        while (line := await asyncio.to_thread(self._read)) is not None:
            if line.strip():
                await self._exchange(line.strip())

    def _read(self) -> str | None:
        try:
            return self._console.input("[bold cyan]> [/]")
        except EOFError:
            return None

    async def _exchange(self, line: str) -> None:
        message_id = await self._phone.say(line)
        with self._console.status("") as status, self._typing(status):
            reply = await self._waiting.for_reply(self._phone, message_id)
        for message in delivered_messages(reply):
            width = min(_MAX_WIDTH, max(len(part) for part in message.text.splitlines()) + 4)
            panel = Panel(Text(message.text), border_style="green", width=width)
            self._console.print(Align.left(panel))
        reason = no_reply_reason(reply)
        if reason is not None:
            self._console.print(f"[dim]{escape(reason)}[/]")

    @contextmanager
    def _typing(self, status: Status) -> Iterator[None]:
        """Show the shop's typing indicator while the block runs."""
        listening = asyncio.create_task(self._listen(status))
        try:
            yield
        finally:
            listening.cancel()

    async def _listen(self, status: Status) -> None:
        with suppress(asyncio.CancelledError):
            async for name, data in self._phone.events():
                if name == "typing":
                    status.update(f"{escape(self._shop.name)} is typing…" if data["on"] else "")
