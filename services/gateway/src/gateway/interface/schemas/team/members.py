"""Request and response schemas for a shop's members."""

from datetime import datetime
from typing import Annotated

from pydantic import Field

from commerce_agent.domain.value_objects.ids import UserId
from commerce_agent.domain.value_objects.tenants.role import (
    SHOP_RIGHTS,
    MemberPreset,
    Right,
    Role,
    Visibility,
)
from gateway.domain.entities.staff import MIN_PASSWORD_LENGTH
from gateway.interface.schemas.common import RequestBody, ResponseBody
from shared.kernel import limits

Name = Annotated[str, Field(min_length=1, max_length=limits.MEMBER_NAME)]
Password = Annotated[str, Field(min_length=MIN_PASSWORD_LENGTH, max_length=limits.PASSWORD)]
Team = Annotated[str, Field(max_length=limits.TEAM)]
OwnRights = Annotated[
    list[Right] | None,
    Field(max_length=len(Right), description="Needs a preset, and replaces its default rights."),
]


class MemberResponse(ResponseBody):
    id: UserId
    name: str
    email: str
    role: Role
    team: str
    sees: Visibility
    preset: MemberPreset | None = None
    rights: list[Right] = Field(default=[], description="Empty without a preset.")
    available: bool
    active: bool
    has_password: bool = Field(
        default=True, description="If false, the member cannot sign in until an owner sets one."
    )
    seen_at: datetime | None
    version: int


class ListedMember(MemberResponse):
    two_factor_enabled: bool = False


class TwoFactorRule(RequestBody):
    required: bool = Field(description="If true, members can do nothing until they have set it up.")


class TwoFactorRuleResponse(ResponseBody):
    required: bool


class MemberCreate(RequestBody):
    email: str = Field(max_length=limits.EMAIL)
    name: Name
    password: Password = Field(description="Valid for this shop only.")
    role: Role = Role.AGENT
    team: Team = ""
    sees: Visibility = Visibility.ALL
    preset: MemberPreset | None = None
    rights: OwnRights = None


class MemberUpdate(RequestBody):
    name: Name | None = None
    role: Role | None = None
    team: Team | None = None
    sees: Visibility | None = None
    preset: MemberPreset | None = Field(default=None, description="`null` removes the preset.")
    rights: OwnRights = None
    available: bool | None = None
    active: bool | None = Field(default=None, description="An inactive member cannot sign in.")
    password: Password | None = Field(
        default=None, description="Only an owner can set it. Ends the member's sessions."
    )


class AgentRightsResponse(ResponseBody):
    """What members with the role `agent` and no preset may do."""

    refund: bool
    export: bool
    discount: bool = False
    take_cash: bool = False
    check_proofs: bool = False

    @classmethod
    def of(cls, rights: frozenset[Right]) -> AgentRightsResponse:
        return cls(**{right.value: right in rights for right in SHOP_RIGHTS})


class AgentRightsUpdate(RequestBody):
    """Omitted rights keep their values."""

    refund: bool | None = None
    export: bool | None = None
    discount: bool | None = None
    take_cash: bool | None = None
    check_proofs: bool | None = None

    def rights(self) -> dict[Right, bool]:
        return {Right(name): value for name, value in self if value is not None}


class InvitationCreate(RequestBody):
    email: str = Field(max_length=limits.EMAIL)
    name: Name
    role: Role = Role.AGENT
    team: Team = ""
    sees: Visibility = Visibility.ALL
    preset: MemberPreset | None = None
    rights: OwnRights = None


class PasswordLinkResponse(ResponseBody):
    member: MemberResponse
    url: str = Field(description="Works once, and is not shown again.")
    expires_at: datetime
    emailed: bool = Field(
        description="Whether an e-mail was queued. False without SMTP, or over the hourly limit."
    )


class PasswordResetRequest(RequestBody):
    email: str = Field(max_length=limits.EMAIL)
    tenant: str | None = Field(
        default=None,
        max_length=limits.SLUG,
        description="A shop's slug. By default all of the person's.",
    )


class PasswordLinkRedemption(RequestBody):
    token: str = Field(max_length=limits.TOKEN, description="The last segment of the link.")
    password: Password


class Availability(RequestBody):
    available: bool = Field(description="If false, no chats are assigned to you automatically.")
