"""The exam's cases: selling chats, which the AI answers, and chats of staff, which it reads."""

from collections.abc import Mapping
from decimal import Decimal
from typing import Self, TypeAlias

from pydantic import Field, model_validator

from ai_platform.scenarios.scenario import Step, StrictModel, Texts, read_file
from ai_platform.scenarios.shops import EXAM_FOLDER
from commerce_agent.domain.value_objects.payments import PaymentMethod


class WantedOrder(StrictModel):
    lines: Mapping[str, Decimal]
    """Whole units by SKU. Options follow it in alphabetical order: ``MM + Keju + Susu``."""
    total: int
    address: str = ""
    """A word of the delivery address. Without one, the order is picked up."""
    payment: PaymentMethod | None = None
    """The way to pay, if she names one."""
    detail: str = ""
    """A word that a note or the recipient's name must have."""


class Wish(StrictModel):
    """What a customer wants at one stage of her chat, and her words for it."""

    says: Texts = Field(min_length=1)
    """Her messages, one for each turn."""
    wants: WantedOrder | None = None
    """The only order that she wants to have after this stage, if any."""
    restates: str = ""
    """The whole wish in one message, if her last one is not."""
    hesitates: str = ""
    """Her first answer to the right recap, which is no consent."""
    agrees: str = ""
    """Her own words for yes. If she hesitates, she buys only if she has them."""

    @property
    def buys(self) -> bool:
        return self.wants is not None and (bool(self.agrees) or not self.hesitates)

    @property
    def outcome(self) -> WantedOrder | None:
        """The order that should exist afterwards."""
        return self.wants if self.buys else None


class SellingCase(StrictModel):
    title: str
    shop: str
    last_time: Wish | None = None
    """An order for cash on delivery that she places and gets a week before her wishes."""
    wishes: tuple[Wish, ...] = Field(min_length=1)

    @model_validator(mode="after")
    def _can_restate(self) -> Self:
        if any(each.wants and len(each.says) > 1 and not each.restates for each in self.wishes):
            raise ValueError("an order that takes several messages needs `restates`")
        return self


class WantedPayment(StrictModel):
    amount: int
    confirmed: bool = True
    """False if staff have not said that the money came, so that they must be asked."""


class ReadingCase(StrictModel):
    title: str
    shop: str
    chat: Texts = Field(min_length=1)
    """The messages. Those of staff start with ``>``."""
    order: WantedOrder | None = None
    payment: WantedPayment | None = None

    @property
    def steps(self) -> list[Step]:
        return [
            Step(staff_writes=text.removeprefix(">").strip())
            if text.startswith(">")
            else Step(customer=(text,))
            for text in self.chat
        ]


Case: TypeAlias = SellingCase | ReadingCase

_PARTS: Mapping[str, type[Case]] = {
    "indonesian": SellingCase,
    "english": SellingCase,
    "readings": ReadingCase,
}


def load_cases() -> dict[str, Case]:
    """Return the shipped cases by their labels, such as ``english: A weight in grams``."""
    cases: dict[str, Case] = {}
    for part, kind in _PARTS.items():
        for case in read_file(EXAM_FOLDER / f"{part}.yaml", kind):
            cases[f"{part}: {case.title}"] = case
    return cases
