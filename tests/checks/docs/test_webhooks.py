"""The reference of events names every event that there is, with the fields that it has."""

import importlib
import pkgutil
import re
from collections.abc import Iterator
from dataclasses import fields
from pathlib import Path

import commerce_agent.domain.events
import gateway.domain.events
import messenger.domain  # noqa: F401 - has events of its own
from commerce_agent.domain.value_objects.event_names import EVENTS
from shared.kernel.events import DomainEvent

PAGE = Path(__file__).parents[3] / "docs" / "reference" / "events.md"
_ROW = re.compile(r"^\| (`[a-z_]+\.[^|]+) \| ([^|]+) \|$", re.MULTILINE)
_CODE = re.compile(r"`([^`]+)`")


def _kinds(of: type[DomainEvent]) -> Iterator[type[DomainEvent]]:
    for kind in of.__subclasses__():
        yield kind
        yield from _kinds(kind)


def _events() -> dict[str, set[str]]:
    for package in (commerce_agent.domain.events, gateway.domain.events):
        for module in pkgutil.iter_modules(package.__path__):
            importlib.import_module(f"{package.__name__}.{module.name}")
    common = {"tenant_id", "occurred_at", "changes"}  # the last is personal, and is not sent
    return {
        kind.name: {field.name for field in fields(kind)} - common
        for kind in _kinds(DomainEvent)
        if isinstance(getattr(kind, "name", None), str)
        and kind.__module__.startswith(("commerce_agent.", "gateway.", "messenger.", "shared."))
    }


def test_every_event_stands_there_with_its_fields() -> None:
    rows = {
        name: set(_CODE.findall(data))
        for names, data in _ROW.findall(PAGE.read_text())
        for name in _CODE.findall(names)
    }
    told = {
        name: data | rows.get(f"{name.partition('.')[0]}.*", set())
        for name, data in rows.items()
        if not name.endswith(".*")
    }
    assert told.pop("webhook.ping") == {"endpoint_id"}
    assert told == _events()


def test_one_can_ask_for_every_event_and_no_other() -> None:
    assert set(_events()) == EVENTS
