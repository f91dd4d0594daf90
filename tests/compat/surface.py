"""Describe what this source tree offers to other programs: Python names, routes, flags, variables
and events.

    python -m tests.compat.surface tests/compat/releases/<commit>

records the tree as a release. `test_releases.py` compares every recorded release with today's.
Of the Python names, only those that docs/public-interface.md lists are recorded. A class's
constructor is recorded only once, because the parameters that it gains later are internal.
"""

import dataclasses
import enum
import importlib
import inspect
import json
import pkgutil
import re
import sys
import warnings
from collections import defaultdict
from pathlib import Path

import typer

from ai_platform.main import cli
from commerce_agent.domain.value_objects.event_names import EVENTS
from gateway.main import create_api
from shared.config.settings import PlatformSettings
from shared.kernel.errors import DomainError
from shared.kernel.events import DomainEvent
from tests.compat.schemas import response_schemas

PAGE = Path(__file__).parents[2] / "docs" / "public-interface.md"
RELEASES = sorted(Path(__file__).with_name("releases").iterdir())
PACKAGES = ("shared", "llm_worker", "commerce_agent", "gateway", "messenger", "ai_platform")
NOT_OFFERED = (
    "llm_worker.infrastructure.llm.providers.",
    "shared.persistence.migrations.",
)


def modules():
    for package in map(importlib.import_module, PACKAGES):
        for found in pkgutil.walk_packages(package.__path__, f"{package.__name__}."):
            if not f"{found.name}.".startswith(NOT_OFFERED):
                yield importlib.import_module(found.name)


def listed_names():
    """Return module → the names in its rows of the public interface's tables."""
    listed = defaultdict(list)
    for module, cell in re.findall(r"^\| `([\w.]+)` \| (.+) \|$", PAGE.read_text(), re.MULTILINE):
        listed[module] += re.findall(r"`([^`]+)`", cell)
    return listed


def python_names():
    """Return module → listed name → its parameters, or ``None`` if there are none to record."""
    recorded = _recorded_classes()

    def new_parameters(value):
        return None if inspect.isclass(value) and value in recorded else parameters(value)

    return {
        module: {name: new_parameters(_find(module, name)) for name in names}
        for module, names in listed_names().items()
    }


def _recorded_classes():
    """Return the classes whose constructor a release has recorded, under any former name."""
    with warnings.catch_warnings(action="ignore", category=DeprecationWarning):
        values = [
            _find(module, name)
            for release in RELEASES
            for module, names in json.loads((release / "python.json").read_text()).items()
            for name, signature in names.items()
            if signature is not None and "." not in name
        ]
    return set(filter(inspect.isclass, values))


def _find(module, name):
    owner, _, member = name.partition(".")
    value = getattr(importlib.import_module(module), owner)
    return inspect.getattr_static(value, member) if member else value


def parameters(value):
    """Return a signature such as ``a b= * c **``, where ``=`` marks a default."""
    value = getattr(value, "__func__", value)
    if isinstance(value, enum.EnumType) or not callable(value):
        return None
    if not (inspect.isroutine(value) or inspect.isclass(value)):
        return None
    try:
        signature = inspect.signature(value)
    except ValueError:  # an exception class without a constructor of its own
        return None
    words = []
    for each in signature.parameters.values():
        if each.kind is each.VAR_KEYWORD:
            words.append("**")
        elif each.kind is each.VAR_POSITIONAL:
            words.append("*")
        else:
            if each.kind is each.KEYWORD_ONLY and "*" not in words:
                words.append("*")
            name = "_" if each.kind is each.POSITIONAL_ONLY else each.name
            words.append(name + ("" if each.default is each.empty else "="))
    return " ".join(words)


def routes(document=None):
    """Return operation → its accepted and required inputs, and its returned and nullable fields."""
    document = document or create_api().openapi()
    schemas = document["components"]["schemas"]
    return {
        f"{method.upper()} {path}": _operation(operation, schemas)
        for path, methods in document["paths"].items()
        for method, operation in methods.items()
    }


def _operation(operation, schemas):
    inputs = {
        f"{each['in']}:{each['name']}": each.get("required", False)
        for each in operation.get("parameters", ())
    }
    for media in operation.get("requestBody", {}).get("content", {}).values():
        inputs |= _fields(media.get("schema", {}), schemas, "body")
    returns = set()
    nullable = set()
    for status, response in operation["responses"].items():
        if status.startswith("2"):
            returns.add(status)
            for media in response.get("content", {}).values():
                returns |= _fields(media.get("schema", {}), schemas, "").keys()
                nullable |= _nullable_fields(media.get("schema", {}), schemas, "")
    return {
        "accepts": sorted(inputs),
        "requires": sorted(name for name, required in inputs.items() if required),
        "returns": sorted(returns),
        "nullable": sorted(nullable),
    }


def _nullable_fields(schema, schemas, path, seen=()):
    """Return the dotted paths whose value may be null."""
    if ref := schema.get("$ref"):
        inner = {} if ref in seen else schemas[ref.rpartition("/")[2]]
        return _nullable_fields(inner, schemas, path, (*seen, ref))
    found = {path} if "null" in schema.get("type", ()) else set()
    parts = [(path, each) for each in (*schema.get("anyOf", ()), *schema.get("oneOf", ()))]
    parts += [(f"{path}.{name}", each) for name, each in schema.get("properties", {}).items()]
    if "items" in schema:
        parts.append((path, schema["items"]))
    for inner_path, inner in parts:
        found |= _nullable_fields(inner, schemas, inner_path, seen)
    return found


def _fields(schema, schemas, path, seen=()):
    """Flatten a schema into dotted path → whether it is required."""
    if ref := schema.get("$ref"):
        inner = {} if ref in seen else schemas[ref.rpartition("/")[2]]
        return _fields(inner, schemas, path, (*seen, ref))
    found = {}
    options = (*schema.get("anyOf", ()), *schema.get("oneOf", ()))
    for option in options:
        found |= _fields(option, schemas, path, seen)
    if any(option.get("type") == "integer" for option in options):
        found = dict.fromkeys(found, False)  # an amount needs none of the object's fields
    if "items" in schema:
        found |= _fields(schema["items"], schemas, path, seen)
    for name, inner in schema.get("properties", {}).items():
        found[f"{path}.{name}"] = name in schema.get("required", ())
        found |= _fields(inner, schemas, f"{path}.{name}", seen)
    return found


def commands(command=None, path="ai-platform"):
    """Return command → the flags and arguments it accepts and requires."""
    command = command or typer.main.get_command(cli)
    found = {
        path: {
            "accepts": sorted(name for each in command.params for name in each.opts),
            "requires": sorted(each.opts[0] for each in command.params if each.required),
        }
    }
    for name, inner in getattr(command, "commands", {}).items():
        found |= commands(inner, f"{path} {name}")
    return found


def variables():
    groups = [field.annotation for field in PlatformSettings.model_fields.values()]
    return {"settings": {"accepts": sorted(n.upper() for g in groups for n in g.model_fields)}}


def events():
    """Return event → its fields; also the names one can subscribe to, and the error codes."""
    list(modules())
    found = {
        kind.name: {"returns": sorted(field.name for field in dataclasses.fields(kind))}
        for kind in _subclasses(DomainEvent)
        if isinstance(getattr(kind, "name", None), str)
    }
    found["subscribable"] = {"accepts": sorted(EVENTS)}
    found["error codes"] = {"returns": sorted({kind.code for kind in _subclasses(DomainError)})}
    return found


def _subclasses(base):
    for kind in base.__subclasses__():
        if kind.__module__.startswith(PACKAGES):
            yield kind
            yield from _subclasses(kind)


CONTRACTS = {"routes": routes, "commands": commands, "variables": variables, "events": events}


def record(folder):
    folder.mkdir(parents=True)
    for name, describe in {"python": python_names, **CONTRACTS}.items():
        write(folder / f"{name}.json", describe())
    write(folder / "responses.json", response_schemas(create_api().openapi()))


def write(path, entries):
    lines = [f"{json.dumps(key)}: {json.dumps(entries[key])}" for key in sorted(entries)]
    path.write_text("{\n" + ",\n".join(lines) + "\n}\n")


if __name__ == "__main__":
    record(Path(sys.argv[1]))
