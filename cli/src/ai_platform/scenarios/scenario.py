"""The scenario file format: a shop, a conversation and the expected final state."""

import re
from collections.abc import Iterator, Mapping
from datetime import timedelta
from pathlib import Path
from typing import Annotated, Any, ClassVar, Literal

import yaml
from pydantic import BaseModel, BeforeValidator, ConfigDict, Field, ValidationError, model_validator

from ai_platform.errors import CommandFailed
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus, OrderStatus
from commerce_agent.domain.value_objects.payments import PaymentMethod, PaymentStatus

_DURATION = re.compile(r"(\d+) ?(s|min|h|d)")
_SECONDS = {"s": 1, "min": 60, "h": 3600, "d": 86400}


class StrictModel(BaseModel):
    """A frozen model that rejects unknown fields."""

    model_config = ConfigDict(extra="forbid", frozen=True)


def _listed(value: Any) -> Any:
    """Wrap a single value in a list, and convert numbers to strings."""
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


# use libyaml's faster parser if PyYAML was built with it
class _PlainYaml(getattr(yaml, "CSafeLoader", yaml.SafeLoader)):  # type: ignore[misc]
    """A YAML loader that reads "yes", "no", "on" and "10:30" as strings."""

    yaml_implicit_resolvers: ClassVar[dict[str, Any]] = {}


for _tag, _pattern, _first in (
    ("tag:yaml.org,2002:bool", r"true|false", "tf"),
    ("tag:yaml.org,2002:int", r"-?[1-9][0-9]*|0", "-0123456789"),
    ("tag:yaml.org,2002:float", r"-?[0-9]+\.[0-9]+", "-0123456789"),
    ("tag:yaml.org,2002:null", r"null|~|", ["n", "~", ""]),
):
    _PlainYaml.add_implicit_resolver(_tag, re.compile(rf"^(?:{_pattern})$"), list(_first))


class Pin(StrictModel):
    """A location that the customer shares."""

    latitude: float
    longitude: float
    name: str | None = None
    address: str | None = None


class CatalogueCart(StrictModel):
    """A cart that the customer sends from the WhatsApp catalogue."""

    cart: Mapping[str, int]
    """Quantities by SKU."""


class ScenarioPhoto(StrictModel):
    """A photo that the customer sends. The same name gives the same file."""

    photo: str
    caption: str = ""


ScenarioMessage = str | ScenarioPhoto | Pin | CatalogueCart
Texts = Annotated[tuple[str, ...], BeforeValidator(_listed)]
"""One or more texts, matched as case-insensitive substrings. ``/…/`` is a regular expression."""


Pays = Literal["exactly", "too little", "too much", "told twice", "and fails", "too late"]
StaffAction = Literal[
    "takes over",
    "gives back",
    "cancels",
    "packs",
    "delivers",
    "approves the proof",
    "rejects the proof",
    "takes the cash",
    "takes it back",
]


class Step(StrictModel):
    """One step of a scenario. Exactly one field is set."""

    customer: Annotated[tuple[ScenarioMessage, ...], BeforeValidator(_listed)] | None = None
    """The messages that the customer sends before the shop replies."""
    other: Annotated[tuple[ScenarioMessage, ...], BeforeValidator(_listed)] | None = None
    """The same, written by another customer of the shop."""
    reply: Texts | None = None
    """Texts that the latest reply must contain."""
    reply_lacks: Texts | None = None
    """Texts that the latest reply must not contain."""
    wait: Annotated[timedelta, BeforeValidator(_duration)] | None = None
    """Time to advance. Tasks run at their due times."""
    pays: Pays | None = None
    """The customer's action on the newest payment link."""
    staff: StaffAction | None = None
    """A staff action on the conversation or the newest order."""
    staff_writes: str | None = None
    ships: str | None = None
    """Staff ship the newest order with this tracking number."""
    prices: Mapping[str, int] | None = None
    """The shop changes prices, by SKU."""
    stock: Mapping[str, int] | None = None
    """The shop sets stock levels, by SKU."""

    @model_validator(mode="after")
    def _is_one(self) -> Step:
        if len(self.model_fields_set) != 1:
            raise ValueError("a step is one thing: customer, reply, wait, …")
        return self


class ExpectedPayment(StrictModel):
    status: PaymentStatus
    amount: int | None = None


class ExpectedOrder(StrictModel):
    """An expected order. Only the fields that are set are compared."""

    status: OrderStatus
    lines: Mapping[str, int] | None = None
    """Quantities by SKU, for all lines."""
    total: int | None = None
    delivery: Literal["shipping", "pick_up"] | None = None
    address: Texts = ()
    """Substrings of the delivery address."""
    recipient: Texts = ()
    time: Texts = ()
    """Substrings of the pick-up or delivery time, in ISO 8601."""
    note: Texts = ()
    payment_method: PaymentMethod | None = None
    fulfilment: FulfilmentStatus | None = None
    payments: tuple[ExpectedPayment, ...] | None = None
    """Attempts to pay it, oldest first."""


class ExpectedCustomer(StrictModel):
    name: str | None = None
    address: Texts = ()


class ExpectedState(StrictModel):
    """The expected database state after all tasks have run."""

    orders: tuple[ExpectedOrder, ...] | None = None
    """The customer's orders, oldest first. Empty baskets are ignored."""
    reserved: Mapping[str, int] | None = None
    """Reserved units by SKU, for all reservations."""
    on_hand: Mapping[str, int] = Field(default_factory=dict)
    customer: ExpectedCustomer | None = None
    owner: Literal["ai", "person", "paused"] | None = None
    """The conversation's owner."""


class Scenario(StrictModel):
    title: str
    shop: str = "kopi-braga"
    """A demo shop's slug, or the name of a file ``NAME.shop.yaml`` beside the scenario."""
    name: str = "Sari Wulandari"
    """The customer's WhatsApp profile name."""
    phone: str | None = None
    """The customer's number, if the shop must know it. By default it is made up."""
    chat: tuple[Step, ...] = Field(min_length=1)
    says: Texts = ()
    """Texts that must each appear in some reply."""
    never: Texts = ()
    """Texts that no reply may contain."""
    ends: ExpectedState = ExpectedState()


class LoadedScenario(StrictModel):
    """A scenario and its file."""

    scenario: Scenario
    file: Path

    @property
    def label(self) -> str:
        return f"{self.file.stem}: {self.scenario.title}"


def read_folder(folder: Path) -> list[LoadedScenario]:
    """Load every scenario below a folder, in file order. A file may hold several.

    Raises:
        CommandFailed: there are none, or one is invalid.
    """
    if not folder.exists():
        raise CommandFailed(f"There is no folder {folder}")
    files = [folder] if folder.is_file() else sorted(folder.rglob("*.yaml"))
    found = [
        LoadedScenario(scenario=scenario, file=file)
        for file in files
        if not file.name.endswith(".shop.yaml")
        for scenario in read_file(file, Scenario)
    ]
    if not found:
        raise CommandFailed(f"There are no scenarios (*.yaml) in {folder}")
    return found


def read_file[M: BaseModel](file: Path, model: type[M]) -> Iterator[M]:
    """Yield each document of a file. Raises `CommandFailed`."""
    for number, parsed in enumerate(documents(file), start=1):
        try:
            yield model.model_validate(parsed)
        except ValidationError as error:
            title = parsed.get("title", number) if isinstance(parsed, dict) else number
            raise CommandFailed(f"{file}, scenario {title}: {problem_of(error)}") from error


def documents(file: Path) -> list[Any]:
    """Return the non-empty documents of a YAML file. Raises `CommandFailed`."""
    try:
        parsed = yaml.load_all(file.read_text("utf-8"), Loader=_PlainYaml)
        return [each for each in parsed if each is not None]
    except yaml.YAMLError as error:
        raise CommandFailed(f"{file} is no YAML: {' '.join(str(error).split())}") from error


def problem_of(error: ValidationError) -> str:
    """Describe the first validation error and its location."""
    first = error.errors(include_url=False, include_context=False)[0]
    location = ".".join(str(part) for part in first["loc"])
    return f"{location}: {first['msg']}" if location else str(first["msg"])
