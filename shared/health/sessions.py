"""The sessions that WhatsApp locks out, and those that WAHA has failed to stop or to unlink."""

from dataclasses import dataclass
from datetime import datetime
from typing import Final

from sqlalchemy import func, select
from sqlalchemy.ext.asyncio import AsyncConnection

from shared.channels.lockouts import Lockout
from shared.health.problems import Problem, ProblemKind, Wording
from shared.kernel.ids import TenantId
from shared.persistence.tables import channels, sessions_to_unlink

_STILL_RUNNING: Final = select(
    *channels.c["tenant_id", "name", "phone", "shutdown_failing_since"]
).where(channels.c.shutdown_failing_since.is_not(None))
_STILL_LINKED: Final = select(
    sessions_to_unlink.c.shop_slug, func.min(sessions_to_unlink.c.created_at)
).group_by(sessions_to_unlink.c.shop_slug)
_LOCKOUTS: Final = {
    ("en", Lockout.BANNED): (
        "WhatsApp has blocked {name} for a time",
        "Do not unlink the phone. It connects again by itself. Settings › WhatsApp says when."),
    ("en", Lockout.OUTDATED): (
        "WhatsApp refuses the old connector (WAHA) of {name}",
        "Do not unlink the phone. Ask a technician to install the newest WAHA."),
    ("id", Lockout.BANNED): (
        "WhatsApp memblokir sementara nomor {name}",
        "Jangan putuskan HP. Nomornya tersambung lagi sendiri; lihat waktunya di Pengaturan ›"
        " WhatsApp."),
    ("id", Lockout.OUTDATED): (
        "WhatsApp menolak penghubung (WAHA) lama untuk nomor {name}",
        "Jangan putuskan HP. Minta teknisi memasang WAHA terbaru."),
}  # fmt: skip


@dataclass(frozen=True, slots=True, kw_only=True)
class LockedOut(Problem):
    """A disconnected number that linking the phone again would not help."""

    lockout: Lockout

    def _usual_wording(self, language: str) -> Wording:
        title, action = _LOCKOUTS["id" if language == "id" else "en", self.lockout]
        usual = super()._usual_wording(language)
        return usual._replace(title=title.format(name=self.name), action=action)


async def read_shutdown_problems(
    connection: AsyncConnection, _now: datetime
) -> list[tuple[TenantId, Problem]]:
    """Return the unused numbers whose sessions may still run, also those of suspended shops."""
    problems = []
    for row in await connection.execute(_STILL_RUNNING):
        detail = f"WAHA has failed to stop it since {row.shutdown_failing_since:%Y-%m-%d %H:%M %Z}"
        problem = Problem(ProblemKind.SESSION_NOT_STOPPED, row.phone or row.name, detail)
        problems.append((row.tenant_id, problem))
    return problems


async def read_unlink_problems(connection: AsyncConnection) -> list[Problem]:
    """Return one problem for each deleted shop that still has a session."""
    return [
        Problem(
            ProblemKind.SESSION_NOT_UNLINKED,
            slug,
            f"deleted on {deleted_at:%Y-%m-%d %H:%M %Z}",
            is_for_shops=False,
        )
        for slug, deleted_at in await connection.execute(_STILL_LINKED)
    ]
