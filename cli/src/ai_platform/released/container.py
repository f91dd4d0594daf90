"""The released `gateway.container`, whose constructors accept calls that leave services out."""

from dataclasses import dataclass, field, fields
from typing import Any, NoReturn

from pydantic import SecretStr

from gateway.wiring import container
from gateway.wiring.resources import Resources
from gateway.wiring.setup import build_shop_setup


class _NotWired:
    def __getattr__(self, name: str) -> NoReturn:
        raise AttributeError(f"{name}: this container lacks the service; use bootstrap.build")


def added_service() -> Any:
    """Declare a field that is newer than a release, whose programs do not pass it."""
    return field(default=_NotWired())


class _Released(type):
    """Counts what `bootstrap.build` returns as an instance of the released class."""

    def __instancecheck__(cls, instance: object) -> bool:
        current = vars(cls).get("_current", ())
        return isinstance(instance, current) or super().__instancecheck__(instance)

    def __subclasscheck__(cls, subclass: type) -> bool:
        current = vars(cls).get("_current", ())
        return issubclass(subclass, current) or super().__subclasscheck__(subclass)


def _with_defaults(current: type) -> type:
    """Return a subclass in which every service is optional, including those added later."""
    names = [each.name for each in fields(current)]
    body = {name: added_service() for name in names}
    body |= {"__annotations__": dict.fromkeys(names, Any), "_current": current}
    released: type[Any] = _Released(current.__name__, (current,), body)
    return dataclass(frozen=True, kw_only=True)(released)


AuthServices = _with_defaults(container.AuthServices)
BroadcastServices = _with_defaults(container.BroadcastServices)
CommerceServices = _with_defaults(container.CommerceServices)
Container = _with_defaults(container.Container)
ConversationServices = _with_defaults(container.ConversationServices)
FollowUpServices = _with_defaults(container.FollowUpServices)
HelpdeskServices = _with_defaults(container.HelpdeskServices)
JobServices = _with_defaults(container.JobServices)
KnowledgeServices = _with_defaults(container.KnowledgeServices)
SetupServices = _with_defaults(container.SetupServices)
WebhookServices = _with_defaults(container.WebhookServices)


def build_setup(
    resources: Resources, pepper: SecretStr, others: container.Container
) -> container.SetupServices:
    return build_shop_setup(resources, pepper, others, others, others)
