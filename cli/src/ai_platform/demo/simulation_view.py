"""The live terminal view and final summary of the customer simulation."""

from collections import Counter
from collections.abc import Sequence
from statistics import median, quantiles
from typing import Final

from rich.columns import Columns
from rich.console import Group, RenderableType
from rich.markup import escape
from rich.panel import Panel
from rich.progress_bar import ProgressBar
from rich.table import Table
from rich.text import Text

from ai_platform.demo.simulated_customers import Shopper, ShopperState

_COLOURS: Final = {
    ShopperState.COMING: "dim",
    ShopperState.CHOOSING: "cyan",
    ShopperState.FILLING: "blue",
    ShopperState.READING: "magenta",
    ShopperState.ORDERED: "yellow",
    ShopperState.PAID: "bold green",
    ShopperState.LEFT: "dim",
    ShopperState.WAITED: "red",
}
_CHATS: Final = 6
"""The number of conversations whose last messages are shown."""


def view(shop: str, people: Sequence[Shopper], *, seconds: float) -> RenderableType:
    """Render the current state of the simulation."""
    finished = sum(shopper.is_gone for shopper in people)
    bar = Table.grid(expand=True, padding=(0, 1))
    bar.add_column(ratio=1)
    bar.add_column(justify="right")
    bar.add_row(
        ProgressBar(total=len(people), completed=finished, complete_style="green"),
        f"{finished}/{len(people)}  {int(seconds) // 60}:{int(seconds) % 60:02}",
    )
    faces = Columns(
        [
            Text(f"{shopper.mood} {shopper.name.split()[0]}", _COLOURS[shopper.mood])
            for shopper in people
        ],
        equal=True,
        expand=True,
    )
    return Panel(
        Group(bar, Text(), faces, Text(), _chats(people), _counts(people)),
        title=f"☕ {escape(shop)}",
        border_style="yellow",
        padding=(1, 2),
    )


def summary(
    people: Sequence[Shopper], orders: Sequence[tuple[str, int]], *, seconds: float
) -> Table:
    """Render the final summary. ``orders`` holds the status and total of each new order."""
    waits = sorted(wait for shopper in people for wait in shopper.waits)
    paid = [
        total for status, total in orders if status not in ("confirmed", "cancelled", "expired")
    ]
    table = Table(box=None, show_header=False, pad_edge=False)
    table.add_column(justify="right", style="bold")
    table.add_column()
    table.add_row(str(len(people)), f"customers in {seconds:.0f} s")
    table.add_row(str(len(waits)), "messages answered")
    if len(waits) > 1:
        slow = quantiles(waits, n=20)[-1]
        table.add_row(f"{median(waits):.1f} s", f"median time to a full reply; p95 {slow:.1f} s")
    table.add_row(str(len(orders)), "orders placed")
    table.add_row(str(len(paid)), f"of them paid: Rp{sum(paid):,}".replace(",", "."))
    if silent := sum(shopper.mood is ShopperState.WAITED for shopper in people):
        table.add_row(str(silent), "left without a reply", style="red")
    return table


def _chats(people: Sequence[Shopper]) -> Table:
    chats = Table.grid(padding=(0, 1), expand=True)
    chats.add_column(no_wrap=True, style="cyan")
    chats.add_column(no_wrap=True, ratio=2, overflow="ellipsis")
    chats.add_column(no_wrap=True, ratio=3, overflow="ellipsis", style="dim")
    talking = [shopper for shopper in people if shopper.sent_texts and not shopper.is_gone]
    for shopper in talking[-_CHATS:]:
        last_reply = " ".join(shopper.shop_text.replace("*", "").split())
        chats.add_row(shopper.name.split()[0], Text(shopper.sent_texts[-1]), Text(last_reply))
    for _ in range(_CHATS - len(talking)):
        chats.add_row("", "", "")
    return chats


def _counts(people: Sequence[Shopper]) -> Text:
    counted = Counter(shopper.mood for shopper in people)
    labels = (
        (ShopperState.CHOOSING, "looking"),
        (ShopperState.FILLING, "filling a basket"),
        (ShopperState.READING, "reading the bill"),
        (ShopperState.ORDERED, "ordered"),
        (ShopperState.PAID, "paid"),
    )
    text = Text("\n")
    for mood, words in labels:
        text.append(f"{mood} {counted[mood]} {words}   ", _COLOURS[mood])
    return text
