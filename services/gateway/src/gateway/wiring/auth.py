"""API keys, sign-in and staff accounts."""

from functools import partial

from pydantic import SecretStr

from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from gateway.application.services.auth.bearer import Authentication
from gateway.application.services.auth.login import StaffLogin
from gateway.application.services.auth.passwords import Passwords
from gateway.application.services.auth.staff import StaffService
from gateway.container import (
    AuthServices,
)
from gateway.infrastructure.persistence.api_keys import SqlApiKeyStore
from gateway.infrastructure.persistence.staff import SqlAccounts, SqlSessions
from gateway.wiring.resources import Resources


def build_auth(resources: Resources, pepper: SecretStr) -> AuthServices:
    database = resources.database
    uow = partial(SqlUnitOfWork, database)
    key_store = SqlApiKeyStore(database)
    passwords = Passwords()
    login = StaffLogin(SqlSessions(database), passwords, pepper)
    return AuthServices(
        authentication=Authentication(key_store, pepper, staff=login),
        login=login,
        staff=StaffService(uow, SqlAccounts(database), passwords, login.clear_cache),
    )
