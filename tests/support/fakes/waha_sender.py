"""WAHA's webhook sender, as version 2026.4.1 was seen to behave.

It retries every refusal, a 404 too. Each webhook is retried by itself, so an old one can arrive
after a newer one. The retries are kept only in memory, and keep the configuration they began with.
"""

from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field

from tests.support.fakes.waha_webhooks import Json, Webhook, signed

Receiver = Callable[[str, Webhook], Awaitable[int]]
"""Takes a URL and a webhook, and returns the answer's status."""


@dataclass
class _Waiting:
    webhook: Webhook
    config: Json
    due: float
    failures: int = 0


@dataclass
class WebhookSender:
    """Nothing is sent, and no time passes, until a test calls `run`."""

    waiting: list[_Waiting] = field(default_factory=list)
    _now: float = 0.0

    @property
    def held_attempts(self) -> int:
        """WAHA holds about 17 KB for each failed attempt of a webhook that has not ended."""
        return sum(each.failures for each in self.waiting)

    def add(self, session_config: Json | None, webhook: Webhook) -> None:
        """Queue an event for each of the session's webhooks that has subscribed to it."""
        event = webhook.json["event"]
        for config in (session_config or {}).get("webhooks", ()):
            if event in config["events"] or ("*" in config["events"] and event != "engine.event"):
                secret = (config.get("hmac") or {}).get("key", "")
                self.waiting.append(_Waiting(signed(webhook.body, secret), config, self._now))

    async def run(self, receiver: Receiver, seconds: float = 0) -> None:
        """Make every attempt that is due within this time."""
        end = self._now + seconds
        while due := [each for each in self.waiting if each.due <= end]:
            first = min(due, key=lambda each: each.due)
            self._now = first.due
            is_accepted = 200 <= await receiver(first.config["url"], first.webhook) < 300
            first.failures += 1
            retries = first.config.get("retries") or {}
            if is_accepted or first.failures > retries.get("attempts", 15):
                self.waiting.remove(first)
            else:
                first.due += _delay(retries, first.failures)
        self._now = end


def _delay(retries: Json, failures: int) -> float:
    factor = {"exponential": 2**failures, "linear": failures}.get(retries.get("policy"), 1)
    return retries.get("delaySeconds", 2) * factor
