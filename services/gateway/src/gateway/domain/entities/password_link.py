"""One-time links by which a member chooses a password: their tokens, lifetimes and e-mails."""

import hashlib
import re
import secrets
from dataclasses import dataclass, field
from datetime import timedelta
from enum import StrEnum
from typing import Final
from uuid import UUID

from babel.dates import format_timedelta

from commerce_agent.domain.value_objects.tenants.locale import Language
from shared.kernel.errors import Conflict, NotFound
from shared.kernel.ids import TenantId

_TOKEN = re.compile(r"([0-9a-f]{32})[0-9a-f]{48}")


class LinkExpired(NotFound):
    code = "link_expired"
    message = "This link has expired or has been used. Ask for a new one."


class MemberInactive(Conflict):
    code = "member_inactive"
    message = "This person has no access to the shop. Restore their access first."


class LinkPurpose(StrEnum):
    INVITATION = "invitation"
    RESET = "reset"
    """Made by an owner for a member."""
    FORGOTTEN = "forgotten"
    """Requested on the sign-in page."""


LIFETIMES: Final = {
    LinkPurpose.INVITATION: timedelta(days=7),
    LinkPurpose.RESET: timedelta(hours=24),
    LinkPurpose.FORGOTTEN: timedelta(hours=1),
}


@dataclass(frozen=True, slots=True)
class LinkToken:
    """The shop's id and 192 random bits, in hexadecimal, which no chat app reformats."""

    tenant_id: TenantId
    text: str = field(repr=False)

    @classmethod
    def new(cls, tenant_id: TenantId) -> LinkToken:
        return cls(tenant_id, tenant_id.hex + secrets.token_hex(24))

    @classmethod
    def parse(cls, text: str) -> LinkToken:
        """Raises `LinkExpired`."""
        match = _TOKEN.fullmatch(text)
        if match is None:
            raise LinkExpired
        return cls(TenantId(UUID(match[1])), text)

    @property
    def digest(self) -> bytes:
        return hashlib.sha256(self.text.encode()).digest()

    @property
    def path(self) -> str:
        return f"/console/join/{self.text}"


_EMAILS: Final = {
    Language.INDONESIAN: (
        ("Undangan ke tim {shop}", "Anda diundang ke tim {shop}. Buat kata sandi Anda di sini:"),
        ("Atur ulang kata sandi {shop}", "Buat kata sandi baru untuk {shop} di sini:"),
        "Halo {name},\n\n{request}\n\n{url}\n\nLink ini hanya bisa dipakai sekali dan berlaku"
        " {lifetime}. Abaikan email ini jika Anda tidak mengharapkannya.\n",
    ),
    Language.ENGLISH: (
        ("Join the team of {shop}", "You are invited to {shop}. Choose your password here:"),
        ("Reset your password for {shop}", "Choose a new password for {shop} here:"),
        "Hello {name},\n\n{request}\n\n{url}\n\nThe link works once and for {lifetime}."
        " If you did not expect this e-mail, ignore it.\n",
    ),
}


def link_email(
    purpose: LinkPurpose, language: Language, *, name: str, shop: str, url: str
) -> tuple[str, str]:
    """Return the subject and the text of the e-mail that carries a link."""
    invitation, reset, frame = _EMAILS[language]
    subject, request = invitation if purpose is LinkPurpose.INVITATION else reset
    lifetime = format_timedelta(LIFETIMES[purpose], locale=language.value, threshold=1.5)
    text = frame.format(name=name, request=request.format(shop=shop), url=url, lifetime=lifetime)
    return subject.format(shop=shop), text
