"""Request and response schemas for staff sessions."""

from datetime import datetime

from pydantic import Field

from commerce_agent.domain.value_objects.ids import UserId
from commerce_agent.domain.value_objects.language import Language
from commerce_agent.domain.value_objects.role import Role, Visibility
from gateway.application.ports.staff import Session
from gateway.interface.schemas.common import RequestBody, ResponseBody
from gateway.interface.schemas.members import Password
from shared.kernel.ids import TenantId


class SessionCreate(RequestBody):
    email: str = Field(max_length=254)
    password: str = Field(max_length=1000)
    tenant: str | None = Field(
        default=None,
        max_length=63,
        description="The shop's slug. Defaults to the first shop that accepts the password.",
    )


class PasswordChange(RequestBody):
    current_password: str = Field(max_length=1000)
    new_password: Password


class LanguageChange(RequestBody):
    language: Language | None = Field(description="`null` follows the browser.")


class StaffSessionResponse(ResponseBody):
    user_id: UserId
    name: str
    role: Role
    team: str
    sees: Visibility
    tenant_id: TenantId
    tenant_slug: str
    tenant_name: str
    ends_at: datetime
    language: Language | None = None


class NewSessionResponse(StaffSessionResponse):
    token: str = Field(description="Send it as `Authorization: Bearer …`.")

    @classmethod
    def of(cls, session: Session, token: str) -> "NewSessionResponse":
        return cls(**StaffSessionResponse.model_validate(session).model_dump(), token=token)
