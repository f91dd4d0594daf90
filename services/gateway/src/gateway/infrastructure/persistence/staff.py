"""Staff accounts and sessions in PostgreSQL.

Sign-in uses the `ingest` role, as the tenant is not known yet. Accounts can span shops, so they are
written with the `operator` role.
"""

from datetime import timedelta

from sqlalchemy import text
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.domain.entities.member import MemberNotFound
from commerce_agent.domain.value_objects.ids import UserId
from commerce_agent.domain.value_objects.tenants.locale import Language
from commerce_agent.domain.value_objects.tenants.role import Right
from commerce_agent.infrastructure.persistence.tenants.members import access_fields
from gateway.application.ports.auth import Account, Membership, Session
from gateway.domain.entities.second_factor import TwoFactorIsOff
from gateway.infrastructure.persistence.login_throttle import SqlLoginThrottle
from shared.kernel.demo import CLOTHES_SHOP
from shared.kernel.ids import TenantId, new_id
from shared.persistence.database import Database, SystemRole, system_transaction
from shared.persistence.mapping import from_row
from shared.persistence.unit_of_work import Transaction

_MAX_IDLE = "interval '7 days'"
"""An owner who does her books each evening stays signed in over a long weekend."""

# The demo login opens two shops, and the first must stay its default even if it is renamed.
_FIND_ACCOUNT = text(
    f"""
    SELECT u.id, u.password_hash AS first_hash, u.active, m.tenant_id, t.slug, m.password_hash,
           m.name, f.confirmed_at IS NOT NULL AS has_second_factor
    FROM users u LEFT JOIN memberships m ON m.id = u.id LEFT JOIN tenants t ON t.id = m.tenant_id
    LEFT JOIN second_factors f ON f.tenant_id = m.tenant_id AND f.member_id = m.id
    WHERE u.email = :email
    ORDER BY m.active AND t.status = 'active' DESC, m.password_hash IS NULL,
             t.slug = '{CLOTHES_SHOP}', t.name, t.id
    """  # noqa: S608 - a constant
)
# A statement of its own, so that the next one sees a second factor that was confirmed meanwhile.
_LOCK_MEMBER = text(
    "SELECT FROM memberships m JOIN tenants t ON t.id = m.tenant_id"
    " WHERE m.id = :user AND t.slug = :tenant FOR NO KEY UPDATE OF m"
)
# locks the membership: a deactivation or a new password comes wholly before or after
_BEGIN = text(
    """
    WITH member AS (
        SELECT m.id, m.tenant_id FROM memberships m JOIN tenants t ON t.id = m.tenant_id
        WHERE m.id = :user AND m.active AND t.status = 'active'
          AND (CAST(:tenant AS text) IS NULL OR t.slug = :tenant)
          AND (CAST(:hash AS text) IS NULL OR m.password_hash = :hash)
          AND NOT (:without_code AND EXISTS (
              SELECT FROM second_factors f
              WHERE f.tenant_id = m.tenant_id AND f.member_id = m.id
                AND f.confirmed_at IS NOT NULL))
        ORDER BY t.name, t.id LIMIT 1 FOR NO KEY UPDATE OF m
    ), seen AS (
        UPDATE memberships m SET seen_at = platform_now() FROM member
        WHERE m.tenant_id = member.tenant_id AND m.id = member.id
    )
    INSERT INTO login_sessions (digest, user_id, tenant_id, ends_at)
    SELECT :digest, id, tenant_id, platform_now() + interval '14 days' FROM member
    """
)
_RECORD_FAILURE = text(
    "SELECT audit_write(:tenant, 'session.failed', :user, :name,"
    " jsonb_build_object('reason', CAST(:reason AS text)))"
)
_REPLACE_PASSWORD = text(
    "UPDATE memberships SET password_hash = :new, version = version + 1"
    " WHERE tenant_id = :tenant AND id = :user AND active AND password_hash = :hash"
)
_SET_LANGUAGE = text(
    "UPDATE memberships SET language = :language WHERE tenant_id = :tenant AND id = :user"
)
_FIND = text(
    f"""
    SELECT s.user_id, s.tenant_id, s.ends_at, m.name, m.email, m.role, m.team, m.sees,
           m.preset, m.rights, m.language, t.slug, t.name AS tenant_name, t.agent_rights,
           coalesce(s.confirmed_until > platform_now(), false) AS is_confirmed,
           t.two_factor_required AND NOT EXISTS (
               SELECT FROM second_factors f
               WHERE f.tenant_id = m.tenant_id AND f.member_id = m.id AND f.confirmed_at IS NOT NULL
           ) AS must_set_up_two_factor
    FROM login_sessions s
    JOIN users u ON u.id = s.user_id AND u.active
    JOIN memberships m ON m.tenant_id = s.tenant_id AND m.id = s.user_id AND m.active
    JOIN tenants t ON t.id = s.tenant_id AND t.status = 'active'
    WHERE s.digest = :digest AND s.ends_at > platform_now()
      AND s.seen_at > platform_now() - {_MAX_IDLE}
    """  # noqa: S608 - a constant
)
# membership before session, the order in which a deactivation locks them
_TOUCH = text(
    """
    WITH member AS (
        UPDATE memberships m SET seen_at = platform_now() FROM login_sessions s
        WHERE s.digest = :digest AND s.seen_at < platform_now() - interval '1 minute'
          AND m.tenant_id = s.tenant_id AND m.id = s.user_id
        RETURNING m.id
    )
    UPDATE login_sessions SET seen_at = platform_now() FROM member WHERE digest = :digest
    """
)
_CONFIRM = text(
    "UPDATE login_sessions SET confirmed_until = platform_now() + CAST(:valid_for AS interval)"
    " WHERE digest = :digest"
)
_END = text("DELETE FROM login_sessions WHERE digest = :digest")
_DELETE_EXPIRED = text(
    "DELETE FROM login_sessions WHERE user_id = :user"  # noqa: S608 - a constant
    f" AND (ends_at < platform_now() OR seen_at < platform_now() - {_MAX_IDLE})"
)

_ENSURE = text(
    "INSERT INTO users (id, email, password_hash) VALUES (:id, :email, :hash)"
    " ON CONFLICT (email) DO NOTHING"
)
_SET_PASSWORD = text(
    """
    UPDATE memberships m SET password_hash = :hash, version = m.version + 1 FROM users u
    WHERE u.email = :email AND m.id = u.id
      AND (CAST(:tenant AS uuid) IS NULL OR m.tenant_id = :tenant)
    """
)
_UNLOCK = text("UPDATE users SET failures = 0, locked_until = NULL WHERE email = :email")
_UNLOCK_IF_ONE_SHOP = text(
    "UPDATE users SET failures = 0, locked_until = NULL"
    " WHERE id = :user AND (SELECT count(id) FROM memberships WHERE id = :user) = 1"
    " AND NOT EXISTS (SELECT FROM second_factors WHERE member_id = :user"
    " AND confirmed_at IS NOT NULL)"
)
_RESET_SECOND_FACTOR = text(
    """
    WITH removed AS (
        DELETE FROM second_factors f USING users u
        WHERE u.email = :email AND f.member_id = u.id AND f.confirmed_at IS NOT NULL
          AND (CAST(:tenant AS uuid) IS NULL OR f.tenant_id = :tenant)
        RETURNING f.tenant_id, f.member_id
    ), ended AS (
        DELETE FROM login_sessions s USING removed r
        WHERE s.tenant_id = r.tenant_id AND s.user_id = r.member_id
    )
    SELECT count(*) FROM removed, end_member_alerts(tenant_id, member_id)
    """
)


class SqlSessions:
    """Implements `Sessions`."""

    def __init__(self, database: Database) -> None:
        self._database = database
        self.throttle = SqlLoginThrottle(database)

    async def find_account(self, email: str) -> Account | None:
        async with system_transaction(self._database, SystemRole.INGEST) as connection:
            rows = (await connection.execute(_FIND_ACCOUNT, {"email": email})).all()
        if not rows:
            return None
        return Account(
            id=UserId(rows[0].id),
            password_hash=rows[0].first_hash,
            active=rows[0].active,
            memberships=[
                from_row(Membership, row._mapping, user_id=row.id, tenant_slug=row.slug)
                for row in rows
                if row.tenant_id is not None
            ],
        )

    async def record_failure(self, membership: Membership, reason: str) -> None:
        async with Transaction(self._database, membership.tenant_id) as tx:
            member = {"tenant": tx.tenant_id, "user": membership.user_id, "name": membership.name}
            await tx.connection.execute(_RECORD_FAILURE, member | {"reason": reason})
            await tx.commit()

    async def begin(
        self,
        user_id: UserId,
        digest: bytes,
        *,
        tenant: str | None,
        password_hash: str | None = None,
        without_code: bool = False,
    ) -> Session | None:
        async with system_transaction(self._database, SystemRole.INGEST) as connection:
            member = {"user": user_id, "tenant": tenant}
            proof = {"hash": password_hash, "without_code": without_code}
            await connection.execute(_LOCK_MEMBER, member)
            await connection.execute(_BEGIN, {**member, **proof, "digest": digest})
            await connection.execute(_DELETE_EXPIRED, {"user": user_id})
            return await _session(connection, digest)

    async def confirm(self, digest: bytes, valid_for: timedelta) -> None:
        async with system_transaction(self._database, SystemRole.INGEST) as connection:
            await connection.execute(_CONFIRM, {"digest": digest, "valid_for": valid_for})

    async def replace_password(self, membership: Membership, password_hash: str) -> bool:
        async with Transaction(self._database, membership.tenant_id) as tx:
            parameters = {
                "tenant": membership.tenant_id,
                "user": membership.user_id,
                "hash": membership.password_hash,
                "new": password_hash,
            }
            result = await tx.connection.execute(_REPLACE_PASSWORD, parameters)
            await tx.commit()
        return result.rowcount == 1

    async def set_language(self, session: Session, language: Language | None) -> None:
        async with Transaction(self._database, session.tenant_id) as tx:
            member = {"tenant": session.tenant_id, "user": session.user_id}
            await tx.connection.execute(_SET_LANGUAGE, member | {"language": language})
            await tx.commit()

    async def find(self, digest: bytes) -> Session | None:
        async with system_transaction(self._database, SystemRole.INGEST) as connection:
            found = await _session(connection, digest)
            if found is not None:
                await connection.execute(_TOUCH, {"digest": digest})
        return found

    async def end(self, digest: bytes) -> None:
        async with system_transaction(self._database, SystemRole.INGEST) as connection:
            await connection.execute(_END, {"digest": digest})


class SqlAccounts:
    """Implements `Accounts`."""

    def __init__(self, database: Database) -> None:
        self._database = database

    async def ensure(self, email: str, password_hash: str) -> UserId:
        async with system_transaction(self._database, SystemRole.OPERATOR) as connection:
            await connection.execute(
                _ENSURE, {"id": new_id(), "email": email, "hash": password_hash}
            )
            user_id = await connection.scalar(
                text("SELECT id FROM users WHERE email = :email"), {"email": email}
            )
        return UserId(user_id)

    async def set_password(
        self, email: str, password_hash: str, tenant_id: TenantId | None = None
    ) -> int:
        async with system_transaction(self._database, SystemRole.OPERATOR) as connection:
            parameters = {"email": email, "hash": password_hash, "tenant": tenant_id}
            shops = (await connection.execute(_SET_PASSWORD, parameters)).rowcount
            if not shops:
                raise MemberNotFound("no member has this e-mail address")
            await connection.execute(_UNLOCK, {"email": email})
        return shops

    async def reset_second_factor(self, email: str, tenant_id: TenantId | None = None) -> int:
        """Turn two-step sign-in off in one shop or in all, and return in how many.

        It also ends the member's sessions and alerts there, and unlocks the account.

        Raises `TwoFactorIsOff`.
        """
        async with system_transaction(self._database, SystemRole.OPERATOR) as connection:
            parameters = {"email": email, "tenant": tenant_id}
            shops: int = await connection.scalar(_RESET_SECOND_FACTOR, parameters)
            if not shops:
                raise TwoFactorIsOff("no member with this e-mail address has two-step sign-in")
            await connection.execute(_UNLOCK, {"email": email})
        return shops

    async def unlock(self, user_id: UserId) -> None:
        async with system_transaction(self._database, SystemRole.OPERATOR) as connection:
            await connection.execute(_UNLOCK_IF_ONE_SHOP, {"user": user_id})


async def _session(connection: AsyncConnection, digest: bytes) -> Session | None:
    row = (await connection.execute(_FIND, {"digest": digest})).one_or_none()
    if row is None:
        return None
    return from_row(
        Session,
        row._mapping,
        **access_fields(row._mapping),
        tenant_slug=row.slug,
        language=Language(row.language) if row.language else None,
        agent_rights=frozenset(right for right in Right if right in row.agent_rights),
    )
