"""``ai-platform keys``."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import asdict
from pathlib import Path
from typing import Annotated

import typer

from ai_platform.commands.arguments import DataDirOption, blocking
from ai_platform.errors import CommandFailed
lazy from ai_platform.targets import find_target
lazy from commerce_agent.application.queries.page import all_pages
lazy from commerce_agent.infrastructure.persistence.tenants.queries import SqlTenantQueries
lazy from gateway.application.services.auth.api_keys import ApiKeyService
lazy from gateway.infrastructure.persistence.api_keys import SqlApiKeyStore
lazy from shared.kernel.ids import TenantId
lazy from shared.kernel.json_codec import encode_json

TenantFilter = Annotated[str | None, typer.Option(help="Only keys of this tenant (slug or id).")]
PlatformFilter = Annotated[bool, typer.Option("--platform", help="Only operators' keys.")]

commands = typer.Typer(no_args_is_help=True, help="Create, list and revoke API keys.")


@commands.command("create")
@blocking
async def create(
    name: Annotated[str, typer.Option(help="What the key is for.")],
    tenant: Annotated[str | None, typer.Option(help="Slug or id of the key's tenant.")] = None,
    scope: Annotated[
        list[str] | None, typer.Option(help="A scope to grant, repeatable; * grants all.")
    ] = None,
    platform: Annotated[
        bool, typer.Option("--platform", help="Create an operator's key, which has no tenant.")
    ] = False,
    data_dir: DataDirOption = None,
) -> None:
    """Create an API key and print it. It is shown only once."""
    if platform is (tenant is not None):
        raise typer.BadParameter("give --tenant, or --platform for an operator's key")
    if platform and scope:
        raise typer.BadParameter("an operator's key has the scope platform and no other")
    if not platform and not scope:
        raise typer.BadParameter("give --scope; --scope '*' is everything within the tenant")
    async with _open(tenant, platform, data_dir) as (keys, owners):
        (tenant_id,) = owners
        typer.echo(await keys.create(tenant_id, name, scope or ["platform"]))


@commands.command("list")
@blocking
async def list_keys(
    tenant: TenantFilter = None,
    platform: PlatformFilter = False,
    as_json: Annotated[bool, typer.Option("--json", help="Print JSON for programs.")] = False,
    data_dir: DataDirOption = None,
) -> None:
    """List keys, including revoked ones. Their secrets are not stored."""
    async with _open(tenant, platform, data_dir) as (keys, owners):
        found = [(slug, key) for owner, slug in owners.items() for key in await keys.list(owner)]
    if as_json:
        rows = [asdict(key) | {"tenant": slug} for slug, key in found]
        typer.echo(encode_json(rows).decode())
        return
    typer.echo(f"{'PREFIX':12}  {'TENANT':20}  {'STATE':7}  {'LAST USED':10}  {'NAME':20}  SCOPES")
    for slug, key in found:
        state = "active" if key.active else "revoked" if key.revoked_at else "expired"
        used = str(key.last_used_at.date()) if key.last_used_at else "never"
        typer.echo(
            f"{key.prefix}  {slug or '(platform)':20}  {state:7}  {used:10}  {key.name:20}  "
            + ",".join(key.scopes)
        )


@commands.command("revoke")
@blocking
async def revoke(
    key: Annotated[str, typer.Argument(help="The key's prefix or id, or the key itself.")],
    successor: Annotated[
        str | None, typer.Option(help="The prefix or id of a key that it made, and that stays.")
    ] = None,
    tenant: TenantFilter = None,
    platform: PlatformFilter = False,
    data_dir: DataDirOption = None,
) -> None:
    """Revoke a key and the keys that it made. They stop working within ten seconds."""
    wanted = key.strip().removeprefix("aip_").partition("_")[0]
    async with _open(tenant, platform, data_dir) as (keys, owners):
        for owner in owners:
            for row in await keys.list(owner):
                if wanted in (row.prefix, str(row.id)):
                    if row.revoked_at is None:
                        await keys.revoke(owner, row.prefix, successor=successor)
                    typer.echo(f"Key {row.prefix} ({row.name}) is revoked")
                    return
    raise CommandFailed("There is no such key; see: ai-platform keys list")


@asynccontextmanager
async def _open(
    tenant: str | None, platform: bool, data_dir: Path | None
) -> AsyncIterator[tuple[ApiKeyService, dict[TenantId | None, str | None]]]:
    """Yield the service and the selected tenants' slugs by id; ``None`` stands for operators."""
    if platform and tenant is not None:
        raise typer.BadParameter("give --tenant or --platform, not both")
    target = find_target(data_dir)
    async with target.open() as database:
        tenants = SqlTenantQueries(database)
        owners: dict[TenantId | None, str | None] = {None: None}
        if tenant is not None:
            named = await tenants.named(tenant)
            owners = {named.id: named.slug}
        elif not platform:
            owners |= {row.id: row.slug async for rows in all_pages(tenants.list) for row in rows}
        yield ApiKeyService(SqlApiKeyStore(database), target.api_key_pepper()), owners
