"""``ai-platform users``."""

import sys
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from functools import partial
from pathlib import Path
from typing import Annotated

import typer

from ai_platform.commands.arguments import DataDirOption, blocking, run
lazy from ai_platform.targets import find_target
lazy from commerce_agent.domain.entities.member import email_key
lazy from commerce_agent.domain.value_objects.tenants.role import Role
lazy from commerce_agent.infrastructure.persistence.tenants.queries import SqlTenantQueries
lazy from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
lazy from gateway.application.services.auth.passwords import Passwords
lazy from gateway.application.services.auth.staff import StaffService
lazy from gateway.infrastructure.persistence.staff import SqlAccounts
lazy from shared.kernel.ids import TenantId
lazy from shared.persistence.database import Database

commands = typer.Typer(no_args_is_help=True, help="Manage a shop's staff and their console logins.")

TenantOption = Annotated[str, typer.Option(help="Slug or id of the shop.")]
OneTenantOption = Annotated[
    str | None, typer.Option(help="Slug or id of one shop; by default all of their shops.")
]
EmailArgument = Annotated[str, typer.Argument(help="The staff member's e-mail address.")]


@commands.command("add")
def add(
    email: Annotated[str, typer.Argument(help="The e-mail address to sign in with.")],
    tenant: TenantOption,
    name: Annotated[str, typer.Option(help="The name shown in conversations and to colleagues.")],
    role: Annotated[str, typer.Option(help="owner, admin or agent.")] = "agent",
    data_dir: DataDirOption = None,
) -> None:
    """Add a staff member. The password is prompted for, or read from a pipe."""
    password = _new_password()
    run(_add(tenant, email, name, role, password, data_dir))
    typer.echo(f"{email} can sign in")


@commands.command("list")
@blocking
async def show(tenant: TenantOption, data_dir: DataDirOption = None) -> None:
    """List a shop's staff."""
    async with _staff(tenant, data_dir) as (staff, tenant_id):
        members = await staff.list(tenant_id)
    for member in members:
        typer.echo(
            f"{member.role.value:6} {member.email:32} {member.name}"
            + ("" if member.active else " (left)")
            + ("" if member.has_password else " (needs a password)")
        )


@commands.command("set-password")
def set_password(
    email: EmailArgument, data_dir: DataDirOption = None, tenant: OneTenantOption = None
) -> None:
    """Set a staff member's password and end all of their sessions."""
    password = _new_password()
    shops = run(_set_password(email, password, tenant, data_dir))
    typer.echo(f"{email} has a new password" + (f" in {shops} shops" if shops > 1 else ""))


@commands.command("reset-two-factor")
@blocking
async def reset_two_factor(
    email: EmailArgument, data_dir: DataDirOption = None, tenant: OneTenantOption = None
) -> None:
    """Turn off a staff member's two-step sign-in and end their sessions, as after a lost phone."""
    async with find_target(data_dir).open() as database:
        tenant_id = (await SqlTenantQueries(database).named(tenant)).id if tenant else None
        shops = await SqlAccounts(database).reset_second_factor(email_key(email), tenant_id)
    typer.echo(f"{email} signs in without a code" + (f" in {shops} shops" if shops > 1 else ""))


def _new_password() -> str:
    if not sys.stdin.isatty():
        return sys.stdin.readline().rstrip("\r\n")
    password: str = typer.prompt("Password", hide_input=True, confirmation_prompt=True)
    return password


async def _add(
    tenant: str, email: str, name: str, role: str, password: str, data_dir: Path | None
) -> None:
    if role not in set(Role):
        raise typer.BadParameter(f"choose one of {', '.join(Role)}", param_hint="--role")
    async with _staff(tenant, data_dir) as (staff, tenant_id):
        await staff.add(tenant_id, email=email, name=name, password=password, role=Role(role))


async def _set_password(
    email: str, password: str, tenant: str | None, data_dir: Path | None
) -> int:
    if tenant is not None:
        async with _staff(tenant, data_dir) as (staff, tenant_id):
            return await staff.set_password(email, password, tenant_id)
    async with find_target(data_dir).open() as database:
        return await _service(database).set_password(email, password)


@asynccontextmanager
async def _staff(
    tenant: str, data_dir: Path | None
) -> AsyncIterator[tuple[StaffService, TenantId]]:
    async with find_target(data_dir).open() as database:
        tenant_id = (await SqlTenantQueries(database).named(tenant)).id
        yield _service(database), tenant_id


def _service(database: Database) -> StaffService:
    return StaffService(partial(SqlUnitOfWork, database), SqlAccounts(database), Passwords())
