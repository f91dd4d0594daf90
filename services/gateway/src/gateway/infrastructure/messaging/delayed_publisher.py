"""Publisher of delayed retries. It is defined in `shared` because the LLM worker uses it."""

from shared.messaging.delayed_publisher import DelayedTaskPublisher

__all__ = ["DelayedTaskPublisher"]
