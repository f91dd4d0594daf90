"""Simulated customers who react to the shop's replies until they have paid or given up."""

import asyncio
import random
from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass, field
from enum import StrEnum
from time import monotonic
from typing import Final, Protocol

from ai_platform.chat.client import Reply
from ai_platform.demo.shop import DemoProduct

_REPLY_TIMEOUT_SECONDS: Final = 90.0
"""Seconds that a customer waits for a reply, regardless of the simulation speed."""
_MAX_MESSAGES: Final = 12


class ShopperState(StrEnum):
    """A customer's stage in the purchase. The value is its display symbol."""

    COMING = "·"
    CHOOSING = "👀"
    FILLING = "🛒"
    READING = "🧾"
    ORDERED = "📦"
    PAID = "💸"
    LEFT = "👋"
    WAITED = "💤"


class ShopperPhone(Protocol):
    """The part of a simulated phone that a shopper uses."""

    name: str

    async def say(self, text: str) -> str: ...

    async def reply(self, message_id: str) -> Reply: ...


@dataclass
class Shopper:
    """A simulated customer and their progress."""

    phone: ShopperPhone
    wants: str
    """In their own words: ``2 kopi susu``."""
    is_english: bool
    mood: ShopperState = ShopperState.COMING
    sent_texts: list[str] = field(default_factory=list)
    shop_text: str = ""
    """The shop's last message."""
    waits: list[float] = field(default_factory=list)
    """Seconds from each message to the end of its reply."""

    @property
    def name(self) -> str:
        return self.phone.name

    @property
    def is_gone(self) -> bool:
        return self.mood in (ShopperState.PAID, ShopperState.LEFT, ShopperState.WAITED)


@dataclass(frozen=True, slots=True)
class ShopperSimulation:
    """The shoppers' behaviour. ``pay`` submits a payment page."""

    pay: Callable[[str], Awaitable[bool]]
    speed: float
    chance: random.Random
    look: float = 0.7
    """Seconds between polls for a reply."""

    async def visit(self, who: Shopper) -> None:
        """Run one shopper's conversation until they pay, leave or time out."""
        words = _ENGLISH if who.is_english else _INDONESIAN
        text: str | None = self.chance.choice(words.hello).format(wants=who.wants)
        who.mood = ShopperState.CHOOSING
        while text is not None and len(who.sent_texts) < _MAX_MESSAGES:
            reply = await self._ask(who, text)
            if reply is None:
                who.mood = ShopperState.WAITED
                return
            if "💳" in reply:
                link = next((word for word in reply.split() if word.startswith("http")), "")
                who.mood = ShopperState.PAID if await self.pay(link) else ShopperState.LEFT
                return
            text = _next_message(who, reply, words)
        who.mood = ShopperState.LEFT

    async def _ask(self, shopper: Shopper, text: str) -> str | None:
        """Pause, send a message and return the whole reply, or ``None`` if there was none."""
        await asyncio.sleep(self.chance.uniform(2, 9) / self.speed)
        shopper.sent_texts.append(text)
        started = monotonic()
        message = await shopper.phone.say(text)
        while monotonic() - started < _REPLY_TIMEOUT_SECONDS:
            await asyncio.sleep(self.look)
            reply = await shopper.phone.reply(message)
            if reply.complete:
                shopper.waits.append(monotonic() - started)
                shopper.shop_text = next(
                    (b.text for b in reversed(reply.bubbles)), shopper.shop_text
                )
                return "\n".join(part.text for part in reply.bubbles) or None
        return None


def _next_message(shopper: Shopper, reply: str, words: ShopperPhrases) -> str | None:
    """Choose the next message by the emoji in the shop's reply; ``None`` if none is left."""
    for sign, mood, text in (
        ("✅", ShopperState.ORDERED, words.pay),
        ("🧾", ShopperState.READING, words.yes),
        ("🛒", ShopperState.FILLING, words.fetch),
        ("", shopper.mood, words.buy.format(wants=shopper.wants)),
    ):
        if sign in reply and text not in shopper.sent_texts:
            shopper.mood = mood
            return text
    return None


@dataclass(frozen=True, slots=True)
class ShopperPhrases:
    hello: Sequence[str]
    buy: str
    fetch: str
    yes: str
    pay: str


_INDONESIAN: Final = ShopperPhrases(
    hello=("halo kak, ada {wants}?", "siang kak, mau {wants} dong", "kak, {wants} masih ada?"),
    buy="mau {wants}",
    fetch="itu aja, diambil di toko",
    yes="ya",
    pay="mau bayar",
)
_ENGLISH: Final = ShopperPhrases(
    hello=("hi, do you have {wants}?", "hello, I'd like {wants} please"),
    buy="I want {wants}",
    fetch="that's all, I'll pick it up",
    yes="yes",
    pay="I want to pay",
)


def random_request(products: Sequence[DemoProduct], chance: random.Random) -> str:
    """Return a request for one to three units of a random product, in a customer's words."""
    product = chance.choice(products)
    variant = chance.choice(product.variants)
    return f"{chance.choice((1, 1, 2, 3))} {product.name} {variant.name}".strip().lower()
