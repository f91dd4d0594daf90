"""``ai-platform shops``: create, list, cap, suspend, export and delete shops."""

import json
import secrets
import sys
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, nullcontext
from datetime import datetime
from pathlib import Path
from typing import Annotated

import typer
lazy import asyncpg

from ai_platform.commands.arguments import DataDirOption, blocking, run
from ai_platform.errors import CommandFailed
lazy from ai_platform.backup.create import private_file
lazy from ai_platform.backup.installation import key_sources, media_dir_of, open_source
lazy from ai_platform.backup.media import media_store
lazy from ai_platform.shop_data import deletion, listing
lazy from ai_platform.shop_data.caps import set_cap
lazy from ai_platform.shop_data.export import export_shop
lazy from ai_platform.shop_data.overview import read_overview
lazy from ai_platform.shop_data.schema import Shop, get_shop, owner_connection
lazy from ai_platform.shops import NewShop, create_shop, end_restore_review, set_suspended
lazy from ai_platform.standby.guard import refuse_on_standby
lazy from ai_platform.targets import browser_url, find_target
lazy from shared.health.problems import Severity
lazy from shared.media.folder import ListedMediaStore

ShopArgument = Annotated[str, typer.Argument(help="The shop's slug or id.")]
_STDOUT = Path("-")

commands = typer.Typer(
    no_args_is_help=True, help="Create, list, cap, suspend, export and delete shops."
)


@commands.command("create")
def create(
    slug: Annotated[str, typer.Argument(help="The shop's name in URLs, such as kopi-senja.")],
    name: Annotated[str, typer.Option(help="The name that customers see.")],
    owner: Annotated[str, typer.Option(metavar="EMAIL", help="The owner's e-mail address.")],
    owner_name: Annotated[str, typer.Option(help="The owner's name in the console.")] = "Owner",
    currency: Annotated[str, typer.Option(help="Cannot be changed later.")] = "IDR",
    timezone: Annotated[str, typer.Option(help="An IANA time zone.")] = "Asia/Jakarta",
    language: Annotated[str, typer.Option(help="id or en.")] = "id",
    model: Annotated[
        str, typer.Option(help="The model configuration that answers, such as default-fast.")
    ] = "offline",
    as_json: Annotated[bool, typer.Option("--json", help="Print the result as JSON.")] = False,
    data_dir: DataDirOption = None,
) -> None:
    """Create a shop with its owner and an API key.

    The owner's password is asked for, or read from a pipe. If it is empty, one is generated.
    """
    target = find_target(data_dir)
    chosen = _read_password()
    shop = NewShop(
        slug=slug,
        name=name,
        owner_email=owner,
        owner_name=owner_name,
        password=chosen or secrets.token_urlsafe(12),
        currency=currency,
        timezone=timezone,
        language=language,
        model=model,
    )
    tenant_id, api_key = run(create_shop(target, shop))
    result = {
        "tenant_id": str(tenant_id),
        "slug": slug,
        "console_url": f"{browser_url(target.data_dir)}/console",
        "email": owner,
        "password": None if chosen else shop.password,
        "api_key": api_key,
    }
    if as_json:
        typer.echo(json.dumps(result, indent=2))
        return
    typer.echo(f"Created the shop {name} ({slug}).")
    typer.echo(f"  Console   {result['console_url']}")
    typer.echo(f"  Sign in   {owner} with {'your password' if chosen else shop.password}")
    typer.echo(f"  API key   {api_key}")
    typer.echo(
        f"Save the {'key' if chosen else 'password and the key'} now: this is the only copy."
    )
    typer.echo(f"Next: ai-platform catalog import FILE --tenant {slug}")


@commands.command("list")
def show(
    data_dir: DataDirOption = None,
    month: Annotated[
        datetime | None,
        typer.Option(formats=["%Y-%m"], metavar="YYYY-MM", help="The month of the model cost."),
    ] = None,
    problems: Annotated[
        bool, typer.Option("--problems", help="List only the shops that need action.")
    ] = False,
    as_json: Annotated[bool, typer.Option("--json", help="Print the result as JSON.")] = False,
) -> None:
    """List all shops: slug, status, model, name, storage, this month's model cost and problems."""
    if month and not 2000 <= month.year < 3000:
        raise CommandFailed("--month must be in the years 2000 to 2999, such as 2027-01")
    target = find_target(data_dir)
    overview = run(read_overview(target, media_dir_of(data_dir), month and month.date()))
    shops = [each for each in overview.shops if not problems or listing.needing_action(each)]
    if as_json:
        typer.echo(json.dumps(list(map(listing.as_json, shops)), indent=2))
    else:
        for shop in shops:
            typer.echo(listing.as_line(shop))

    if problems and not shops:
        typer.echo("No shop has a problem of its own.", err=True)
    for problem in overview.server_problems:
        if problem.kind.severity > Severity.ADVICE:
            title = problem.wording("en").title
            typer.echo(f"On the whole server: {title}. See: ai-platform doctor", err=True)


# a negative amount is then refused as an amount, not as an unknown option
@commands.command("cap", context_settings={"ignore_unknown_options": True})
def cap(
    amount: Annotated[
        str, typer.Argument(help="US dollars a month; none; or default, for one shop.")
    ],
    shop: Annotated[
        str | None, typer.Option(help="A slug or id. Without it, the default of all shops is set.")
    ] = None,
    data_dir: DataDirOption = None,
) -> None:
    """Limit what each shop spends on the platform's models. Its own keys are not limited."""
    typer.echo(run(set_cap(find_target(data_dir), amount, shop)))


@commands.command("suspend")
def suspend(shop: ShopArgument, data_dir: DataDirOption = None) -> None:
    """Stop a shop's sign-ins, API keys, messages and WAHA sessions. Nothing is deleted."""
    slug = run(set_suspended(find_target(data_dir), shop, suspended=True))
    typer.echo(f"{slug} is suspended. Undo it with: ai-platform shops resume {slug}")


@commands.command("resume")
def resume(shop: ShopArgument, data_dir: DataDirOption = None) -> None:
    """Resume a suspended shop. Its numbers reconnect, and fetch the messages that they missed."""
    typer.echo(f"{run(set_suspended(find_target(data_dir), shop, suspended=False))} is active.")


@commands.command("end-review")
def end_review(shop: ShopArgument, data_dir: DataDirOption = None) -> None:
    """End the review of a restored shop, once its open orders, members and keys are checked.

    Earlier unpaid orders get their full time to pay again. Follow-ups and broadcasts go on.
    """
    typer.echo(f"The review of {run(end_restore_review(find_target(data_dir), shop))} has ended.")


@commands.command("export")
@blocking
async def export(
    shop: ShopArgument,
    out: Annotated[
        Path, typer.Option("--out", "-o", metavar="FILE", help="The ZIP file; - for stdout.")
    ],
    data_dir: DataDirOption = None,
) -> None:
    """Save a shop's rows as JSON Lines, with its media and without its secrets."""
    if out == _STDOUT and sys.stdout.isatty():
        raise CommandFailed("An export is not text: redirect the output to a file")
    if out.exists() and not out.is_file():
        raise CommandFailed(f"{out} is a folder or a device: give --out the name of a file")
    if not out.parent.is_dir():
        raise CommandFailed(f"The folder {out.parent} does not exist")
    async with _open_as_owner(data_dir) as (connection, media):
        found = await get_shop(connection, shop)
        with nullcontext(sys.stdout.buffer) if out == _STDOUT else private_file(out) as output:
            exported = await export_shop(connection, found, media, output)
    typer.echo(
        f"Exported {found.slug}: {exported.rows:,} rows and {exported.files:,} files. "
        "The archive holds customers' data, unencrypted.",
        err=out == _STDOUT,
    )


@commands.command("delete")
def delete(
    shop: ShopArgument,
    confirm: Annotated[
        str | None, typer.Option(metavar="SLUG", help="The shop's slug, instead of typing it.")
    ] = None,
    data_dir: DataDirOption = None,
) -> None:
    """Delete a suspended shop with all its data. If this is interrupted, run it again."""
    found = run(_get_suspended(shop, data_dir))
    if confirm is None:
        typer.echo(
            f"This deletes {found.name} with its orders, payments, customers, chats and files. "
            "It cannot be undone."
        )
        confirm = typer.prompt(f"Type {found.slug} to confirm")
    if confirm != found.slug:
        raise CommandFailed(f"The confirmation is not {found.slug}, so nothing was deleted")
    typer.echo(f"Deleting {found.slug}")
    is_unlinked = run(_delete(found, data_dir))
    typer.echo(f"Deleted {found.slug}. Earlier backups still contain it.")
    if not is_unlinked:
        typer.echo(
            "WAHA has not unlinked its phones yet. The platform tries every minute, and"
            " ai-platform doctor names the shop until then."
        )


async def _get_suspended(name: str, data_dir: Path | None) -> Shop:
    async with _open_as_owner(data_dir) as (connection, media):
        shop = await get_shop(connection, name)
    deletion.require_suspended(shop)
    if media is None:
        typer.echo("Neither MEDIA_DIR nor MEDIA_S3_BUCKET is set: no files will be deleted.")
    return shop


async def _delete(shop: Shop, data_dir: Path | None) -> bool:
    """Delete the shop, and return whether its phones are unlinked."""
    await refuse_on_standby(data_dir)
    async with open_source(data_dir) as source, owner_connection(source.owner_url) as connection:
        sources = key_sources(source.data_dir)
        keys = next((each for each in sources if each.master_key), sources[0])
        if linked := await deletion.unlink_own_phones(connection, shop, keys):
            names = ", ".join(linked)
            typer.echo(f"WAHA has not unlinked: {names}. Unlink on the phone, in Linked devices.")
        await deletion.delete_shop(connection, shop, media_store(source.media))
        return await deletion.unlink_phones(connection, shop)


@asynccontextmanager
async def _open_as_owner(
    data_dir: Path | None,
) -> AsyncIterator[tuple[asyncpg.Connection, ListedMediaStore | None]]:
    async with open_source(data_dir) as source, owner_connection(source.owner_url) as connection:
        yield connection, media_store(source.media)


def _read_password() -> str:
    if not sys.stdin.isatty():
        return sys.stdin.readline().rstrip("\r\n")
    password: str = typer.prompt(
        "Owner's password (empty to generate one)",
        default="",
        show_default=False,
        hide_input=True,
        confirmation_prompt=True,
        err=True,
    )
    return password
