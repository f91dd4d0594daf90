"""The people of a shop over HTTP."""

from datetime import datetime
from typing import Annotated

from pydantic import Field

from commerce_agent.domain.value_objects.ids import UserId
from commerce_agent.domain.value_objects.role import Role, Sight
from gateway.domain.entities.staff import LONGEST_PASSWORD, SHORTEST_PASSWORD
from gateway.interface.schemas.common import Answer, RequestBody

Name = Annotated[str, Field(min_length=1, max_length=80)]
Password = Annotated[str, Field(min_length=SHORTEST_PASSWORD, max_length=LONGEST_PASSWORD)]
Team = Annotated[str, Field(max_length=80)]


class MemberAnswer(Answer):
    id: UserId
    name: str
    email: str
    role: Role
    team: str
    sees: Sight
    available: bool
    active: bool
    has_password: bool = Field(
        default=True, description="False: cannot sign in until an owner sets one."
    )
    seen_at: datetime | None
    version: int


class MemberCreate(RequestBody):
    email: str = Field(max_length=254)
    name: Name
    password: Password = Field(description="Opens this shop only.")
    role: Role = Role.AGENT
    team: Team = ""
    sees: Sight = Sight.ALL


class MemberUpdate(RequestBody):
    name: Name | None = None
    role: Role | None = None
    team: Team | None = None
    sees: Sight | None = None
    available: bool | None = None
    active: bool | None = Field(default=None, description="Who is not is shut out.")
    password: Password | None = Field(
        default=None, description="Only an owner sets it. Ends the member's sessions."
    )
