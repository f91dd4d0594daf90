"""Who is acting in the current request or command.

Every transaction passes this to PostgreSQL, whose triggers write the audit log. Without an actor,
a change is attributed to the platform itself.
"""

from collections.abc import Iterator
from contextlib import AbstractContextManager, contextmanager
from contextvars import ContextVar
from dataclasses import dataclass, replace
from enum import StrEnum
from uuid import UUID

from shared.kernel.ids import new_id


class ActorKind(StrEnum):
    MEMBER = "member"
    API_KEY = "api_key"
    OPERATOR = "operator"
    ANONYMOUS = "anonymous"
    """Somebody who has not signed in."""
    SYSTEM = "system"


class Via(StrEnum):
    CONSOLE = "console"
    API = "api"
    MCP = "mcp"
    CLI = "cli"


@dataclass(frozen=True, slots=True, kw_only=True)
class AuditActor:
    kind: ActorKind
    id: UUID | None = None
    """The id of the member or API key."""
    name: str = ""
    via: Via | None = None
    address: str | None = None
    """The client's IPv4 address or IPv6 network."""
    request_id: UUID | None = None
    """Identifies a request of a member or an API key, whose steps are undone together."""
    batch_id: UUID | None = None
    """The id of the whole request, if ``request_id`` is that of a part which is undone alone."""


AUDIT_ACTOR: ContextVar[AuditActor | None] = ContextVar("audit_actor", default=None)


def current_actor() -> AuditActor:
    return AUDIT_ACTOR.get() or AuditActor(kind=ActorKind.SYSTEM)


def is_staff_request() -> bool:
    """Check that the current request is a member's or an API key's, and no worker's step."""
    return current_actor().kind in (ActorKind.MEMBER, ActorKind.API_KEY)


def member_actor(member_id: UUID, name: str) -> AuditActor:
    """Return the current actor, now identified as this member."""
    return replace(current_actor(), kind=ActorKind.MEMBER, id=member_id, name=name)


@contextmanager
def acting_as(actor: AuditActor) -> Iterator[None]:
    """Attribute the transactions that begin in this block, and in the tasks that it starts."""
    token = AUDIT_ACTOR.set(actor)
    try:
        yield
    finally:
        AUDIT_ACTOR.reset(token)


def as_part_of_batch() -> AbstractContextManager[None]:
    """Let the steps of a block be an activity of their own, within the current request's batch."""
    actor = current_actor()
    return acting_as(replace(actor, request_id=new_id(), batch_id=actor.request_id))
