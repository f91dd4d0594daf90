"""Describe what programs can rely on: routes, commands, settings, events and error codes.

At a release, ``python -m tests.compat.surface`` records the tree in `last_release.json`.
"""

import dataclasses
import importlib
import json
import pkgutil
from pathlib import Path

import typer

from ai_platform.main import cli
from commerce_agent.domain.value_objects.event_names import EVENTS
from gateway.main import create_api
from shared.config.settings import PlatformSettings
from shared.kernel.errors import DomainError
from shared.kernel.events import DomainEvent

LAST_RELEASE = Path(__file__).with_name("last_release.json")
PACKAGES = ("shared", "llm_worker", "commerce_agent", "gateway", "messenger", "ai_platform")


def describe():
    """Return subject → what it accepts, requires, returns and may leave null."""
    return routes(create_api().openapi()) | commands() | settings() | events()


def routes(document):
    schemas = document["components"]["schemas"]
    return {
        f"{method.upper()} {path}": _operation(operation, schemas)
        for path, methods in document["paths"].items()
        for method, operation in methods.items()
    }


def _operation(operation, schemas):
    inputs = {each["name"]: each.get("required", False) for each in operation.get("parameters", ())}
    for media in operation.get("requestBody", {}).get("content", {}).values():
        for path, _, is_required in _walk(media.get("schema", {}), schemas):
            inputs[path] = inputs.get(path, False) or is_required

    outputs = [
        field
        for status, response in operation["responses"].items()
        if status.startswith("2")
        for media in response.get("content", {}).values()
        for field in _walk(media.get("schema", {}), schemas)
    ]
    return {
        "accepts": sorted(filter(None, inputs)),
        "requires": sorted(path for path, is_required in inputs.items() if is_required),
        "returns": sorted({path for path, _, _ in outputs if path}),
        "nullable": sorted({path for path, schema, _ in outputs if schema.get("type") == "null"}),
    }


def _walk(schema, schemas, path="", is_required=False, parents=()):
    """Yield the dotted path and schema of each field, and whether its object requires it."""
    if ref := schema.get("$ref"):
        if ref not in parents:
            inner = schemas[ref.rpartition("/")[2]]
            yield from _walk(inner, schemas, path, is_required, (*parents, ref))
        return
    yield path, schema, is_required
    for inner in (*schema.get("anyOf", ()), *schema.get("oneOf", ())):
        yield from _walk(inner, schemas, path, False, parents)
    if "items" in schema:
        yield from _walk(schema["items"], schemas, path, False, parents)
    for name, inner in schema.get("properties", {}).items():
        is_needed = name in schema.get("required", ())
        yield from _walk(inner, schemas, f"{path}.{name}".lstrip("."), is_needed, parents)


def commands(command=None, path="ai-platform"):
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


def settings():
    groups = [field.annotation for field in PlatformSettings.model_fields.values()]
    return {"settings": {"accepts": sorted(n.upper() for g in groups for n in g.model_fields)}}


def events():
    """Return the fields of each event that a program can subscribe to, and the error codes."""
    for package in map(importlib.import_module, PACKAGES):
        for module in pkgutil.walk_packages(package.__path__, f"{package.__name__}."):
            if not module.name.startswith("shared.persistence.migrations."):
                importlib.import_module(module.name)

    found = {name: {} for name in EVENTS}
    for kind in _subclasses(DomainEvent):
        if getattr(kind, "name", None) in found:
            found[kind.name] = {"returns": sorted(each.name for each in dataclasses.fields(kind))}
    found["errors"] = {"returns": sorted({kind.code for kind in _subclasses(DomainError)})}
    return found


def _subclasses(base):
    for kind in base.__subclasses__():
        if kind.__module__.startswith(PACKAGES):
            yield kind
            yield from _subclasses(kind)


if __name__ == "__main__":
    lines = [f"{json.dumps(key)}: {json.dumps(value)}" for key, value in sorted(describe().items())]
    LAST_RELEASE.write_text("{\n" + ",\n".join(lines) + "\n}\n")
