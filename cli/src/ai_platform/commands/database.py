"""``ai-platform database``."""

import os
from typing import Annotated

import typer
lazy import asyncpg

from ai_platform.commands.arguments import blocking
from ai_platform.errors import CommandFailed
lazy from shared.persistence.migrate import migrate
lazy from shared.persistence.provisioning import provision, role_url
lazy from shared.persistence.roles import OWNER, RUNTIME

commands = typer.Typer(no_args_is_help=True, help="Set up an external PostgreSQL server.")


@commands.command("setup")
@blocking
async def setup(
    admin_url: Annotated[
        str,
        typer.Argument(
            envvar="DATABASE_ADMIN_URL",
            help="URL of a role with CREATEROLE and CREATEDB; it need not be a superuser.",
        ),
    ],
    name: Annotated[str, typer.Option(help="The database to create or use.")] = "ai_platform",
    reset_passwords: Annotated[
        bool, typer.Option("--reset-passwords", help="Give existing roles new passwords.")
    ] = False,
) -> None:
    """Create the roles, the database and the schema, and print the settings to use.

    Safe to run again. Passwords come from DATABASE_OWNER_PASSWORD and DATABASE_PASSWORD, or are
    generated. Only the settings go to standard output, so it can be appended to .env.
    """
    variables = {OWNER: "DATABASE_OWNER_PASSWORD", RUNTIME: "DATABASE_PASSWORD"}
    given = {role: os.environ[each] for role, each in variables.items() if os.environ.get(each)}
    try:
        passwords = await provision(
            admin_url, name, passwords=given, reset_passwords=reset_passwords
        )
    except (OSError, asyncpg.PostgresError) as error:
        reason = str(error) or type(error).__name__
        raise CommandFailed(f"Cannot set up the database: {reason}") from error
    for variable, role in (("DATABASE_URL", RUNTIME), ("DATABASE_MIGRATION_URL", OWNER)):
        # without its password a line appended to .env would replace one that works
        comment = "" if role in passwords else "# "
        url = role_url(admin_url, name, role, passwords.get(role, "PASSWORD"))
        typer.echo(f"{comment}{variable}={url}")
    if OWNER in passwords:
        await migrate(role_url(admin_url, name, OWNER, passwords[OWNER]))
    typer.echo(_next_steps(name, is_complete=len(passwords) == len(variables)), err=True)


def _next_steps(name: str, *, is_complete: bool) -> str:
    if not is_complete:
        return (
            f"The database {name} and its roles are there. Existing roles kept their passwords: "
            "fill them in above, or run this again with --reset-passwords. Then run: "
            "ai-platform migrate"
        )
    return (
        f"The database {name} is ready. Put the two settings into .env or the environment; "
        "the passwords are not shown again.\n"
        "Then run `ai-platform up`. Services that you start one by one also need MASTER_KEY and "
        "API_KEY_PEPPER (openssl rand -base64 32 each)."
    )
