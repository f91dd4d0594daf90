"""The audit report, as a table or as JSON."""

from collections import Counter
from dataclasses import dataclass
from typing import Any
from uuid import UUID

import asyncpg
from rich.table import Table

from ai_platform.audit.audit import RULES, audit_database
from ai_platform.audit.rules import Violation
from ai_platform.errors import CommandFailed, root_cause
from ai_platform.terminal import new_console
from shared.persistence.connect import connected

_MAX_SHOWN = 100
SEES_ALL = """
    SELECT pg_has_role(current_user, relowner, 'USAGE')
        OR (SELECT rolsuper OR rolbypassrls FROM pg_roles WHERE rolname = current_user)
    FROM pg_class WHERE oid = 'public.tenants'::regclass
    """
_INVARIANTS = {rule.name: rule.invariant for rule in RULES}


@dataclass(frozen=True, kw_only=True)
class Report:
    """The audited tenants and the violations found."""

    tenants: dict[UUID, str]
    """Slugs by tenant id."""
    violations: list[Violation]

    def as_json(self) -> dict[str, Any]:
        return {
            "clean": not self.violations,
            "rules": len(RULES),
            "tenants": len(self.tenants),
            "violations": [
                {
                    "rule": each.rule,
                    "promise": _INVARIANTS[each.rule],
                    "tenant_id": str(each.tenant_id) if each.tenant_id else None,
                    "tenant": self._slug(each) or None,
                    "ids": list(each.ids),
                    "detail": each.detail,
                }
                for each in self.violations
            ],
        }

    def print(self) -> None:
        console = new_console(highlight=False)
        scope = f"{len(RULES)} rules, {_counted(len(self.tenants), 'tenant')}"
        if not self.violations:
            console.print(f"[green]No violations found[/] ({scope}).")
            return
        table = Table("Rule", "Tenant", "What", "Rows", show_lines=True)
        for each in self.violations[:_MAX_SHOWN]:
            table.add_row(each.rule, self._slug(each), each.detail, "\n".join(each.ids))
        console.print(table)
        if (more := len(self.violations) - _MAX_SHOWN) > 0:
            console.print(f"… and {more} more; --json shows all.")
        for rule, count in Counter(each.rule for each in self.violations).items():
            console.print(f"[red]{count}[/] × [bold]{rule}[/]: {_INVARIANTS[rule]}")
        console.print(f"({scope}; see docs/operations/audit.md for what to do)")

    def _slug(self, violation: Violation) -> str:
        if violation.tenant_id is None:
            return ""
        return self.tenants.get(violation.tenant_id, str(violation.tenant_id))


async def run_audit(owner_url: str, tenant: str | None) -> Report:
    """Run the audit as the database owner, who sees every tenant.

    Raises:
        CommandFailed: the role is not the owner, the tenant is unknown, or the connection fails.
    """
    try:
        async with connected(owner_url, timeout=10) as connection:
            return await _audit(connection, tenant)
    except (asyncpg.UndefinedColumnError, asyncpg.UndefinedTableError) as error:
        raise CommandFailed("The schema is not the newest: run ai-platform migrate") from error
    except (asyncpg.PostgresError, OSError, TimeoutError) as error:
        raise CommandFailed(
            f"DATABASE_MIGRATION_URL does not connect ({root_cause(error)})"
        ) from error


async def _audit(connection: asyncpg.Connection, tenant: str | None) -> Report:
    if not await connection.fetchval(SEES_ALL):
        raise CommandFailed(
            "DATABASE_MIGRATION_URL is not the database's owner and would see no tenant's rows"
        )
    rows = await connection.fetch(
        "SELECT id, slug FROM tenants WHERE $1::text IS NULL OR $1 IN (slug, id::text)", tenant
    )
    tenants = {row["id"]: row["slug"] for row in rows}
    if tenant is not None and not tenants:
        raise CommandFailed(f"There is no tenant {tenant}")
    found = await audit_database(connection, tenants=tenants if tenant is not None else None)
    return Report(tenants=tenants, violations=found)


def _counted(number: int, noun: str) -> str:
    return f"{number} {noun}{'' if number == 1 else 's'}"
