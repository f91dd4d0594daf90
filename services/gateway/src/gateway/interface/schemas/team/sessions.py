"""Request and response schemas for staff sessions."""

from datetime import datetime

from pydantic import Field

from commerce_agent.domain.value_objects.ids import UserId
from commerce_agent.domain.value_objects.tenants.locale import Language
from commerce_agent.domain.value_objects.tenants.role import Role, Visibility
from gateway.application.ports.auth import Session
from gateway.interface.schemas.common import RequestBody, ResponseBody
from gateway.interface.schemas.team.members import Password
from shared.kernel import limits
from shared.kernel.ids import TenantId


class SessionCreate(RequestBody):
    email: str = Field(max_length=limits.EMAIL)
    password: str = Field(max_length=limits.PASSWORD_ATTEMPT)
    tenant: str | None = Field(
        default=None,
        max_length=limits.SLUG,
        description="The shop's slug. Defaults to the first shop that accepts the password.",
    )
    code: str | None = Field(
        default=None,
        max_length=limits.SIGN_IN_CODE,
        description="A TOTP or recovery code, for two-step sign-in.",
    )


class PasswordAndCode(RequestBody):
    password: str = Field(max_length=limits.PASSWORD_ATTEMPT)
    code: str = Field(max_length=limits.SIGN_IN_CODE)


class PasswordConfirmation(RequestBody):
    password: str = Field(max_length=limits.PASSWORD_ATTEMPT)
    code: str | None = Field(
        default=None, max_length=limits.SIGN_IN_CODE, description="For two-step sign-in."
    )


class TwoFactorResponse(ResponseBody):
    enabled: bool
    recovery_codes_left: int


class EnrolmentResponse(ResponseBody):
    secret: str = Field(description="Base32, for SHA-1, six digits and 30 seconds.")
    otpauth_url: str
    qr_code: str = Field(description="`otpauth_url` as a PNG in a `data:` URL.")


class RecoveryCodesResponse(ResponseBody):
    recovery_codes: list[str] = Field(description="Each works once. They are not shown again.")


class PasswordChange(RequestBody):
    current_password: str = Field(max_length=limits.PASSWORD_ATTEMPT)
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
    must_set_up_two_factor: bool = Field(
        default=False, description="If true, only `/v1/sessions/current` and its routes work."
    )


class NewSessionResponse(StaffSessionResponse):
    token: str = Field(description="Send it as `Authorization: Bearer …`.")

    @classmethod
    def of(cls, session: Session, token: str) -> NewSessionResponse:
        return cls(**StaffSessionResponse.model_validate(session).model_dump(), token=token)
