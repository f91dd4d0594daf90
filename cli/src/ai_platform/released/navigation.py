"""The console's menu and settings as links, without the pages that group their tabs."""

from typing import Final

from gateway.interface.console.navigation import MENU, SETTINGS_PAGES

SECTIONS: Final = tuple(page.tabs[0] for page in MENU)
SETTINGS: Final = {page.label: page.tabs for page in SETTINGS_PAGES}
