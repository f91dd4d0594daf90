"""`Sessions.note_failure`. The platform charges the login throttle itself."""

from contextlib import suppress

from commerce_agent.domain.value_objects.ids import UserId
from gateway.application.ports.auth import LoginAttempt
from gateway.domain.entities.staff import TooManyLogins
from gateway.infrastructure.persistence.staff import SqlSessions


async def note_failure(self: SqlSessions, user_id: UserId) -> None:
    with suppress(TooManyLogins):
        await self.throttle.charge(LoginAttempt(address=b"", user_id=user_id, client=None))
