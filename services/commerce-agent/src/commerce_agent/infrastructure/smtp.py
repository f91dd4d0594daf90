"""Sending e-mails through the operator's SMTP server."""

from dataclasses import dataclass
from datetime import timedelta
from email.message import EmailMessage
from email.utils import formatdate, parseaddr
from typing import Final

lazy import aiosmtplib

from commerce_agent.application.tasks import Email, email_of
from commerce_agent.infrastructure.persistence.webhooks.secrets import cipher_of
from shared.config.settings import EmailSettings, is_public_url
from shared.health.service_calls import Cause, OutsideService, ServiceCall
from shared.health.service_failures import service_watch
from shared.kernel.errors import Invalid, Unavailable
from shared.kernel.ids import TenantId
from shared.kernel.tasks import Claim
from shared.persistence.database import Database
from shared.persistence.unit_of_work import Transaction
from shared.security.crypto import KeyRing
from shared.standby.gate import require_live

_TIMEOUT_SECONDS: Final = 20
_MAX_AGE: Final = timedelta(hours=1)
_IMPLICIT_TLS_PORT: Final = 465


class EmailFailed(Invalid):
    code = "email_failed"
    message = "The e-mail could not be sent. Check the SMTP settings."


class MailServerUnavailable(Unavailable):
    code = "mail_server_unavailable"
    message = "The mail server cannot be reached."


@dataclass(frozen=True, slots=True)
class SmtpMailer:
    """Handles ``email.send`` tasks. Temporary failures are retried for an hour."""

    database: Database
    keys: KeyRing
    settings: EmailSettings

    async def handle(self, claim: Claim) -> None:
        async with Transaction(self.database, claim.tenant_id) as tx:
            cipher = await cipher_of(tx.connection, claim.tenant_id, self.keys)
        try:
            await self.send(claim.tenant_id, email_of(claim, cipher), claim.key)
        except MailServerUnavailable as error:
            if claim.age > _MAX_AGE:
                raise EmailFailed(error.detail) from error
            raise
        async with Transaction(self.database, claim.tenant_id) as tx:
            tx.finish_with_commit(claim)
            await tx.commit()

    async def send(self, tenant_id: TenantId, email: Email, key: str) -> None:
        """Make one attempt. Raises `MailServerUnavailable`, or `EmailFailed` if that is final."""
        await require_live()
        message = self._message(email, key)
        call = ServiceCall(tenant_id, OutsideService.EMAIL)
        async with service_watch(self.database).calling(call, _explain):
            await self._send(message)

    def _message(self, email: Email, key: str) -> EmailMessage:
        sender = self.settings.sender
        message = EmailMessage()
        message["From"] = sender
        message["To"] = email.to
        if len(message["To"].addresses) != 1:
            raise EmailFailed("The recipient is not a single e-mail address.")
        message["Subject"] = email.subject
        message["Date"] = formatdate(usegmt=True)
        # the same in every attempt, so that a mailbox drops a repeated delivery
        message["Message-ID"] = f"<{key}@{parseaddr(sender)[1].rpartition('@')[2]}>"
        message["Auto-Submitted"] = "auto-generated"
        message.set_content(email.text)
        return message

    async def _send(self, message: EmailMessage) -> None:
        settings = self.settings
        if settings.smtp_host is None:
            raise EmailFailed("SMTP_HOST is not set for the commerce agent.")
        password = settings.smtp_password.get_secret_value() if settings.smtp_password else None
        implicit_tls = settings.smtp_port == _IMPLICIT_TLS_PORT
        needs_tls = password is not None and is_public_url(f"smtp://{settings.smtp_host}")
        try:
            await aiosmtplib.send(
                message,
                hostname=settings.smtp_host,
                port=settings.smtp_port,
                username=settings.smtp_username if password else None,
                password=password,
                use_tls=implicit_tls,
                # None upgrades the connection if the server offers it
                start_tls=False if implicit_tls else needs_tls or None,
                timeout=_TIMEOUT_SECONDS,
            )
        except aiosmtplib.SMTPRecipientsRefused as error:
            raise _failure(error.recipients[0].code) from error
        except aiosmtplib.SMTPResponseException as error:
            raise _failure(error.code) from error
        except OSError as error:
            raise MailServerUnavailable from error
        except aiosmtplib.SMTPException as error:
            raise EmailFailed(f"The mail server cannot be used: {error.message}") from error


def _explain(error: Exception) -> Cause | None:
    match error.__cause__:
        case aiosmtplib.SMTPRecipientsRefused():  # one bad address
            return None
        case aiosmtplib.SMTPAuthenticationError():
            return Cause.KEY_REFUSED
        case OSError():
            return Cause.NO_ANSWER
        case _:
            return Cause.ERROR


def _failure(code: int) -> EmailFailed | MailServerUnavailable:
    kind = EmailFailed if code >= 500 else MailServerUnavailable
    return kind(f"The mail server answered {code}.")
