"""Console code gets its services as `Service[X]`, so it cannot skip a member's visibility."""

import ast
import importlib
import json
import pkgutil
from dataclasses import fields
from pathlib import Path
from types import SimpleNamespace

import pytest
from fastapi import Request

from gateway.interface import console
from gateway.interface.console.view import View
from gateway.wiring.container import Container, HelpdeskServices

RELEASES = Path(__file__).parents[2] / "compat" / "releases"
SERVICES = {field.name for group in (Container, HelpdeskServices) for field in fields(group)}
CONTAINER = {"container", "Container", "get_container", "desk_for", "UnfilteredConversations"}
SHARED_STEPS = {
    "orders.corrections._correct",
    "returns.steps._load",
    "returns.steps.products_on_sale",
}
"""Helpers that several routes call with the view, although none of those routes is released."""


def _modules():
    for found in pkgutil.walk_packages(console.__path__, f"{console.__name__}."):
        module = importlib.import_module(found.name)
        name = found.name.removeprefix(f"{console.__name__}.")
        yield name, module, ast.parse(Path(module.__file__).read_text())


def _names(tree):
    return {getattr(node, "id", None) or getattr(node, "attr", None) for node in ast.walk(tree)}


def _reads_by_name(tree):
    return "Services" in _names(tree) or any(
        isinstance(node, ast.Attribute)
        and node.attr in SERVICES
        and ast.unparse(node.value).endswith("view")
        for node in ast.walk(tree)
    )


def _released():
    for path in RELEASES.glob("*/python.json"):
        for module, names in json.loads(path.read_text()).items():
            if module.startswith(console.__name__):
                for name in names:
                    yield getattr(importlib.import_module(module), name.partition(".")[0])


@pytest.mark.slow
def test_only_the_view_and_the_released_status_function_touch_the_container():
    assert {name for name, _, tree in _modules() if _names(tree) & CONTAINER} == {
        "view",
        "shop_status",
    }


@pytest.mark.slow
@pytest.mark.filterwarnings("ignore::DeprecationWarning")
def test_only_released_functions_and_their_helpers_read_services_from_the_view():
    unreleased = {
        id(getattr(module, node.name)): (f"{name}.{node.name}", module, node)
        for name, module, tree in _modules()
        for node in tree.body
        if isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef | ast.ClassDef)
    }
    reached = list(_released())
    while reached:
        if found := unreleased.pop(id(reached.pop()), None):
            _, module, node = found
            used = {each.id for each in ast.walk(node) if isinstance(each, ast.Name)}
            reached += [value for name, value in vars(module).items() if name in used]

    readers = {name for name, _, node in unreleased.values() if _reads_by_name(node)}
    assert readers == SHARED_STEPS, "take a `Service[...]` parameter"


def test_the_view_offers_only_the_members_own_helpdesk():
    container = SimpleNamespace(
        orders="orders", desk_for=lambda viewer: SimpleNamespace(labels=f"labels of {viewer}")
    )
    state = {"container": container, "caller": SimpleNamespace(viewer="Sari")}
    view = View(Request({"type": "http", "state": state}), session=None, shop=None)

    assert (view.orders, view.labels) == ("orders", "labels of Sari")
    assert not hasattr(view, "desk_for")
