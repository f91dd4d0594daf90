"""A scenario as it is written: a shop, a conversation, and what has to be true in the end."""

import re
from collections.abc import Iterator, Mapping
from datetime import timedelta
from pathlib import Path
from typing import Annotated, Any, ClassVar, Literal

import yaml
from pydantic import BaseModel, BeforeValidator, ConfigDict, Field, ValidationError, model_validator

from ai_platform.errors import CommandFailed
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.payment_status import PaymentStatus

_DURATION = re.compile(r"(\d+) ?(s|min|h|d)")
_SECONDS = {"s": 1, "min": 60, "h": 3600, "d": 86400}


class StrictModel(BaseModel):
    """What is not part of the format is a mistake, not ignored."""

    model_config = ConfigDict(extra="forbid", frozen=True)


def _listed(value: Any) -> Any:
    """One or several; a lone number is a text, too: it is what somebody typed."""
    several = value if isinstance(value, list | tuple) else [value]
    return [str(each) if isinstance(each, int | float) else each for each in several]


def _duration(value: Any) -> Any:
    """``90 min``, ``2 h`` or ``3 d``."""
    if not isinstance(value, str):
        return value
    match = _DURATION.fullmatch(value.strip())
    if match is None:
        raise ValueError("is a whole number and s, min, h or d, such as 90 min")
    return timedelta(seconds=int(match[1]) * _SECONDS[match[2]])


# libyaml's parser is nine times as quick; a library that was built without it has Python's alone
class _PlainYaml(getattr(yaml, "CSafeLoader", yaml.SafeLoader)):  # type: ignore[misc]
    """YAML in which "yes", "no", "on" and "10:30" are what they are in a chat: words."""

    yaml_implicit_resolvers: ClassVar[dict[str, Any]] = {}


for _tag, _pattern, _first in (
    ("tag:yaml.org,2002:bool", r"true|false", "tf"),
    ("tag:yaml.org,2002:int", r"-?[1-9][0-9]*|0", "-0123456789"),
    ("tag:yaml.org,2002:float", r"-?[0-9]+\.[0-9]+", "-0123456789"),
    ("tag:yaml.org,2002:null", r"null|~|", ["n", "~", ""]),
):
    _PlainYaml.add_implicit_resolver(_tag, re.compile(rf"^(?:{_pattern})$"), list(_first))


class Pin(StrictModel):
    """A place that the customer sends from the map."""

    latitude: float
    longitude: float
    name: str | None = None
    address: str | None = None


ScenarioMessage = str | Pin
Texts = Annotated[tuple[str, ...], BeforeValidator(_listed)]
"""One text or several. Each is a part of what is said, whatever its case; ``/…/`` is a regular
expression."""


Pays = Literal["exactly", "too little", "too much", "told twice", "and fails", "too late"]


class Step(StrictModel):
    """One thing that happens. Exactly one of its fields is given."""

    customer: Annotated[tuple[ScenarioMessage, ...], BeforeValidator(_listed)] | None = None
    """What the customer writes, bubble by bubble, before the shop answers."""
    other: Annotated[tuple[ScenarioMessage, ...], BeforeValidator(_listed)] | None = None
    """The same, written by another customer of the shop."""
    reply: Texts | None = None
    """What the answer to the last message has to say."""
    reply_lacks: Texts | None = None
    """What it must not say."""
    wait: Annotated[timedelta, BeforeValidator(_duration)] | None = None
    """Time that passes; what is due in it happens at its time."""
    pays: Pays | None = None
    """What the customer does behind the newest payment link."""
    staff: Literal["takes over", "gives back", "cancels", "packs", "delivers"] | None = None
    """What staff do with the conversation or the newest order."""
    staff_writes: str | None = None
    ships: str | None = None
    """Staff ship the newest order with this tracking number."""
    prices: Mapping[str, int] | None = None
    """The shop changes prices, by SKU."""
    stock: Mapping[str, int] | None = None
    """The shop counts its stock, by SKU."""

    @model_validator(mode="after")
    def _is_one(self) -> "Step":
        if len(self.model_fields_set) != 1:
            raise ValueError("a step is one thing: customer, reply, wait, …")
        return self


class ExpectedPayment(StrictModel):
    status: PaymentStatus
    amount: int | None = None


class ExpectedOrder(StrictModel):
    """Only what is given is compared."""

    status: OrderStatus
    lines: Mapping[str, int] | None = None
    """Quantity by SKU; all lines there are."""
    total: int | None = None
    delivery: Literal["shipping", "pick_up"] | None = None
    address: Texts = ()
    """Parts of where it goes."""
    note: Texts = ()
    payments: tuple[ExpectedPayment, ...] | None = None
    """Attempts to pay it, oldest first."""


class ExpectedCustomer(StrictModel):
    name: str | None = None
    address: Texts = ()


class ExpectedState(StrictModel):
    """What the database has to hold when everything has come to rest."""

    orders: tuple[ExpectedOrder, ...] | None = None
    """The customer's, oldest first; a basket without lines does not count."""
    reserved: Mapping[str, int] | None = None
    """Units held by SKU; all that are held."""
    on_hand: Mapping[str, int] = Field(default_factory=dict)
    customer: ExpectedCustomer | None = None
    owner: Literal["ai", "person", "paused"] | None = None
    """Who answers the customer."""


class Scenario(StrictModel):
    title: str
    shop: str = "kopi-braga"
    """The demo shop, or the name of a file ``NAME.shop.yaml`` beside the scenario."""
    name: str = "Sari Wulandari"
    """What the customer's phone calls them."""
    chat: tuple[Step, ...] = Field(min_length=1)
    says: Texts = ()
    """What some answer has to say."""
    never: Texts = ()
    """What no answer may say."""
    ends: ExpectedState = ExpectedState()


class LoadedScenario(StrictModel):
    """A scenario and where it stands."""

    scenario: Scenario
    file: Path

    @property
    def label(self) -> str:
        return f"{self.file.stem}: {self.scenario.title}"


def read_folder(folder: Path) -> list[LoadedScenario]:
    """Every scenario below a folder, in the order of its files; a file may hold several.

    Raises:
        CommandFailed: there is none, or one cannot be understood.
    """
    if not folder.exists():
        raise CommandFailed(f"There is no folder {folder}")
    files = [folder] if folder.is_file() else sorted(folder.rglob("*.yaml"))
    found = [
        LoadedScenario(scenario=scenario, file=file)
        for file in files
        if not file.name.endswith(".shop.yaml")
        for scenario in _read(file)
    ]
    if not found:
        raise CommandFailed(f"There are no scenarios (*.yaml) in {folder}")
    return found


def _read(file: Path) -> Iterator[Scenario]:
    for number, written in enumerate(documents(file), start=1):
        try:
            yield Scenario.model_validate(written)
        except ValidationError as error:
            title = written.get("title", number) if isinstance(written, dict) else number
            raise CommandFailed(f"{file}, scenario {title}: {problem_of(error)}") from error


def documents(file: Path) -> list[Any]:
    """The documents of a YAML file, without empty ones. Raises `CommandFailed`."""
    try:
        written = yaml.load_all(file.read_text("utf-8"), Loader=_PlainYaml)
        return [each for each in written if each is not None]
    except yaml.YAMLError as error:
        raise CommandFailed(f"{file} is no YAML: {' '.join(str(error).split())}") from error


def problem_of(error: ValidationError) -> str:
    """The first thing that is wrong, and where."""
    first = error.errors(include_url=False, include_context=False)[0]
    place = ".".join(str(part) for part in first["loc"])
    return f"{place}: {first['msg']}" if place else str(first["msg"])
