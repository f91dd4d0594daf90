"""The console's menu and settings as links, without their pages, and the counts of Home."""

from dataclasses import dataclass
from typing import Final

from gateway.interface.console.navigation import MENU, SETTINGS_PAGES

SECTIONS: Final = tuple(page.tabs[0] for page in MENU)
SETTINGS: Final = {page.label: page.tabs for page in SETTINGS_PAGES}


@dataclass(frozen=True, slots=True, kw_only=True)
class Attention:
    numbers_down: int
    model_failures: int
    chats: int
    to_prepare: int
    to_ship: int
    payments: int
    tickets: int
    proofs: int
    cash_orders: int
