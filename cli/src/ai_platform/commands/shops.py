"""``ai-platform shops``: create and list shops."""

import json
import secrets
import sys
from typing import Annotated

import typer

from ai_platform.commands.arguments import DataDirOption, run

_shops = typer.Typer(no_args_is_help=True, help="Create and list shops.")


def register(cli: typer.Typer) -> None:
    cli.add_typer(_shops, name="shops")


@_shops.command("create")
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
    from ai_platform.shops import NewShop, create_shop
    from ai_platform.targets import base_url, find_target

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
        "console_url": f"{base_url(target.data_dir)}/console",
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


@_shops.command("list")
def show(data_dir: DataDirOption = None) -> None:
    """List all shops: slug, status, model and name."""
    from ai_platform.shops import list_shops
    from ai_platform.targets import find_target

    for shop in run(list_shops(find_target(data_dir))):
        typer.echo(f"{shop.slug:24} {shop.status:10} {shop.llm_config_name:16} {shop.name}")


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
