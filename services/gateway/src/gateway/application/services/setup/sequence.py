"""The pages of the set-up steps, and which one follows which."""

from dataclasses import dataclass
from typing import Final

from gateway.application.ports.setup import FIRST_SALE_STEPS, SetupProgress
from gateway.application.services.setup.opening import SETUP_PATH


@dataclass(frozen=True, slots=True)
class SetupStep:
    """A step of the checklist. Every page under ``prefix`` belongs to it."""

    name: str
    prefix: str
    first_page: str = ""

    @property
    def number(self) -> int:
        return FIRST_SALE_STEPS.index(self.name) + 1

    @property
    def total(self) -> int:
        return len(FIRST_SALE_STEPS)

    @property
    def url(self) -> str:
        return f"{self.prefix}{self.first_page}?from=setup"

    @property
    def next_url(self) -> str:
        return f"{SETUP_PATH}/next?after={self.name}"


STEPS: Final = {
    step.name: step
    for step in (
        SetupStep("model", "/console/ai"),
        SetupStep("catalogue", "/console/products", "/import"),
        SetupStep("payment", "/console/settings/payment-methods"),
        SetupStep("shipping", "/console/settings/shipping"),
        SetupStep("alerts", "/console/settings/alerts"),
        SetupStep("whatsapp", "/console/settings/numbers"),
    )
}


def find_step(path: str) -> SetupStep | None:
    """Return the step that a page belongs to."""
    return next((step for step in STEPS.values() if path.startswith(step.prefix)), None)


def next_page(progress: SetupProgress, after: str) -> str:
    """Return the first open step after the named one, or else the checklist.

    It never goes back, so a step that was skipped does not come up after each later one.
    """
    start = STEPS[after].number if after in STEPS else 0
    is_done = progress.first_sale_steps
    urls = (STEPS[name].url for name in FIRST_SALE_STEPS[start:] if not is_done[name])
    return next(urls, SETUP_PATH)
