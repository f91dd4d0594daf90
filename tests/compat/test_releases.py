"""A program written against a release keeps working: nothing it offered is gone or stricter."""

import importlib
import inspect
import json
from functools import cache
from pkgutil import resolve_name

import pytest

from shared.compat import RenamedMember
from tests.compat import surface
from tests.compat.surface import RELEASES

pytestmark = pytest.mark.filterwarnings("ignore::DeprecationWarning")
each_release = pytest.mark.parametrize("release", RELEASES, ids=lambda path: path.name)


@cache
def _today(contract):
    return surface.CONTRACTS[contract]()


def _recorded(release, name):
    return json.loads((release / f"{name}.json").read_text())


@each_release
@pytest.mark.parametrize("package", surface.PACKAGES)
def test_python_names_resolve_and_take_the_same_arguments(release, package):
    problems = [
        f"{module}:{name} {problem}"
        for module, names in _recorded(release, "python").items()
        if module.startswith(f"{package}.")
        for name, old in names.items()
        if (problem := _check_name(module, name, old))
    ]
    assert not problems, "\n".join(problems)


def test_further_imports_of_a_release_resolve():
    """``imports.txt`` lists what programs import beyond the names in the snapshots."""
    gone = []
    for path in (path for release in RELEASES for path in release.glob("imports.txt")):
        for name in path.read_text().split():
            try:
                resolve_name(name if ":" in name else f"{name}:")
            except ImportError, AttributeError:
                gone.append(name)
    assert gone == []


def _check_name(module, name, old):
    owner, _, member = name.partition(".")
    try:
        value = getattr(importlib.import_module(module), owner)
        if member and not _is_field(value, member):
            found = inspect.getattr_static(value, member)
            if isinstance(found, RenamedMember) and _is_field(value, found.new_name):
                return None
            value = found.definition(value) if isinstance(found, RenamedMember) else found
    except ImportError, AttributeError:
        return "is gone"
    if old is None:
        return None
    new = surface.parameters(value)
    return None if new is not None and accepts(new, old) else f"took ({old}), now takes ({new})"


def _is_field(kind, name):
    return any(name in inspect.get_annotations(base) for base in kind.__mro__)


def accepts(new, old):
    """Return whether every call that fits the old signature fits the new one."""
    new_words = new.split()
    old_words = old.split()
    old_order, new_order = (
        [word.rstrip("=") for word in signature.partition("*")[0].split()]
        for signature in (old, new)
    )
    same_order = len(new_order) >= len(old_order) and all(
        was in ("_", now) for was, now in zip(old_order, new_order, strict=False)
    )
    names = {word.rstrip("=") for word in new_words}
    none_gone = "**" in new_words or all(w.rstrip("=") in names | {"_", "*"} for w in old_words)
    required = {word for word in new_words if not word.endswith(("=", "*"))}
    return same_order and none_gone and required <= set(old_words)


@pytest.mark.parametrize(
    ("new", "fits"),
    [
        ("a b= * c", True),
        ("a= b= d= * c= e=", True),
        ("a b= c=", True),
        ("b a= * c", False),
        ("a b * c", False),
        ("a b= * c d", False),
        ("a b=", False),
        ("a * b= c", False),
    ],
)
def test_the_signature_rule(new, fits):
    assert accepts(new, "a b= * c") is fits


@pytest.mark.slow
@each_release
@pytest.mark.parametrize("contract", surface.CONTRACTS)
def test_routes_commands_variables_and_events_only_grow(release, contract):
    today = _today(contract)
    problems = []
    for name, old in _recorded(release, contract).items():
        new = today.get(name)
        if new is None:
            problems.append(f"{name} is gone")
            continue
        for kind in ("accepts", "returns"):
            gone = set(old.get(kind, ())) - set(new.get(kind, ()))
            problems += [f"{name} no longer {kind} {each}" for each in sorted(gone)]
        for each in set(new.get("requires", ())) - set(old.get("requires", ())):
            # a required field inside a new, optional object asks nothing of an old caller
            parent = each.rpartition(".")[0]
            if parent in ("", "body") or parent in old["accepts"]:
                problems.append(f"{name} now requires {each}")
    assert not problems, "\n".join(problems)


_ALREADY_NULL = {
    "e01e2490": {"account_id", "temperature"},  # of a payment and of a model, since 0.2.0
    "7f0af138": {"customer_id", "payment_id"},  # of the cash book's expenses, since 0.4.0
}
"""Fields that the next release let be null. That release's own record keeps them from spreading."""


def newly_null(old, new):
    """Return the fields that a route has always filled, and that may now be null."""
    return set(old["returns"]) & set(new["nullable"]) - set(old["nullable"])


@each_release
def test_no_returned_field_becomes_null(release):
    today = _today("routes")
    known = _ALREADY_NULL.get(release.name, set())
    problems = [
        f"{route} may now return null as {field}"
        for route, old in _recorded(release, "routes").items()
        for field in sorted(newly_null(old, today[route]))
        if field.rpartition(".")[2] not in known
    ]
    assert not problems, "\n".join(problems)


def test_a_nested_field_that_becomes_null_is_found():
    def route(**fields):
        entry = {"$ref": "#/components/schemas/Entry"}
        page = {"properties": {"data": {"type": "array", "items": entry}}}
        responses = {"200": {"content": {"application/json": {"schema": page}}}}
        document = {
            "paths": {"/entries": {"get": {"responses": responses}}},
            "components": {"schemas": {"Entry": {"properties": fields}}},
        }
        return surface.routes(document)["GET /entries"]

    text = {"type": "string"}
    optional = {"anyOf": [text, {"type": "null"}]}
    old = route(id=text, note=optional)
    new = route(id=optional, note=optional, added=optional)
    assert newly_null(old, new) == {".data.id"}
