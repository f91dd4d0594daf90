"""API keys, sign-in and staff accounts."""

from dataclasses import dataclass
from functools import partial

from pydantic import SecretStr

from commerce_agent.infrastructure.persistence.alerts.settings import SqlAlertSettings
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from gateway.application.services.auth.bearer import Authentication
from gateway.application.services.auth.login import StaffLogin
from gateway.application.services.auth.one_time_codes import OneTimeCodes
from gateway.application.services.auth.password_links import PasswordLinks
from gateway.application.services.auth.passwords import Passwords
from gateway.application.services.auth.recovery_key import RecoveryKeyOffer
from gateway.application.services.auth.staff import StaffService
from gateway.application.services.auth.two_factor import TwoFactor
from gateway.infrastructure.persistence.api_keys import SqlApiKeyStore
from gateway.infrastructure.persistence.audit_log import SqlAuditLog
from gateway.infrastructure.persistence.password_links import SqlPasswordLinks
from gateway.infrastructure.persistence.second_factors import SqlSecondFactors
from gateway.infrastructure.persistence.setup import SqlSetup
from gateway.infrastructure.persistence.staff import SqlAccounts, SqlSessions
from gateway.wiring.resources import Resources
from shared.security.addresses import AllowedHosts


@dataclass(frozen=True, kw_only=True)
class AuthServices:
    """API keys, sign-in and staff accounts."""

    authentication: Authentication
    login: StaffLogin
    staff: StaffService
    password_links: PasswordLinks
    alert_settings: SqlAlertSettings
    two_factor: TwoFactor
    recovery_key: RecoveryKeyOffer
    audit_log: SqlAuditLog


def build_auth(resources: Resources, pepper: SecretStr) -> AuthServices:
    database = resources.database
    uow = partial(SqlUnitOfWork, database)
    key_store = SqlApiKeyStore(database)
    passwords = Passwords()
    second_factors = SqlSecondFactors(database, resources.ciphers)
    codes = OneTimeCodes(second_factors, pepper)
    login = StaffLogin(SqlSessions(database), passwords, pepper, codes=codes)
    authentication = Authentication(key_store, pepper, staff=login)

    def clear_caches() -> None:
        login.clear_cache()
        authentication.clear_cache()

    staff = StaffService(uow, SqlAccounts(database), passwords, clear_caches)
    settings = resources.settings
    return AuthServices(
        authentication=authentication,
        login=login,
        staff=staff,
        two_factor=TwoFactor(second_factors, codes, login),
        recovery_key=RecoveryKeyOffer(settings.backups.recovery_key, SqlSetup(database), login),
        audit_log=SqlAuditLog(database),
        password_links=PasswordLinks(
            staff=staff,
            sessions=SqlSessions(database),
            links=SqlPasswordLinks,
            keys=resources.keys,
            base_url=settings.http.browser_url,
            sends_email=settings.email.smtp_host is not None,
        ),
        alert_settings=SqlAlertSettings(
            database, resources.keys, AllowedHosts(settings.security.outbound_allow_hosts)
        ),
    )
