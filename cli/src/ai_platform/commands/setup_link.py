"""``ai-platform setup-link``."""

from io import StringIO
from typing import Annotated

import typer
lazy import segno

from ai_platform.commands.arguments import DataDirOption, blocking
lazy from ai_platform.targets import browser_url, find_target
lazy from gateway.application.services.setup.opening import SetupLinks
lazy from gateway.infrastructure.persistence.setup import SqlSetup
lazy from shared.kernel.demo import DEMO_SLUGS


@blocking
async def setup_link(
    data_dir: DataDirOption = None,
    qr: Annotated[bool, typer.Option("--qr", help="Also draw it as a QR code.")] = False,
    first: Annotated[
        bool, typer.Option("--first", help="If there is a shop, print the console's address.")
    ] = False,
    revoke: Annotated[
        bool, typer.Option("--revoke", help="Print no link, and end every unused one.")
    ] = False,
) -> None:
    """Print a one-time link that creates a shop and its owner in the browser.

    It is valid for seven days. Run this once for each shop.
    """
    target = find_target(data_dir)
    if revoke:
        async with target.open() as database:
            typer.echo(f"Revoked set-up links: {await SqlSetup(database).revoke_links()}")
        return
    address = browser_url(target.data_dir)
    async with target.open() as database:
        links = SetupLinks(SqlSetup(database), address)
        link = await (links.issue_first(demo_slug=DEMO_SLUGS) if first else links.issue())
    purpose = "Scan the code or open this link to create your shop. It works once:"
    if link is None:
        purpose = "Sign in to the console:"
        link = f"{address.rstrip('/')}/console"
    if qr:
        typer.echo(f"{_draw(link)}\n{purpose}", color=True)
    typer.echo(link)


def _draw(link: str) -> str:
    """Draw a QR code in fixed colours: on a light terminal it would be inverted."""
    drawn = StringIO()
    segno.make_qr(link).terminal(drawn, compact=True)
    lines = drawn.getvalue().splitlines()
    return "\n".join(typer.style(line, fg="bright_white", bg="black") for line in lines)
