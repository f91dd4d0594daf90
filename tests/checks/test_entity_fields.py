"""Only an entity's own methods change its fields.

The check goes by the names of fields, because it does not know the types of variables.
"""

import ast
from collections.abc import Iterator
from importlib import import_module
from pathlib import Path

import pytest

from shared.kernel.events import Aggregate

ROOT = Path(__file__).parents[2]
SOURCES = {
    path.relative_to(ROOT).as_posix(): path
    for folder in ("shared", "services", "cli")
    for path in (ROOT / folder).rglob("*.py")
    if "migrations" not in path.parts and "offline_model" not in path.parts
}

SET_BY_THE_DATABASE = {
    "persistence/base/identity_map.py": {"version"},
    "persistence/catalogue/repository.py": {"version"},
    "persistence/conversations/repository.py": {"state"},
    "persistence/job_repository.py": {"created_at", "updated_at", "finished_at", "deadline_at"},
}
"""The one exception: a repository copies to the entity what its own statement has assigned."""

NOT_ENTITIES = {
    "": {"form", "report", "response", "client"},
    "agent_tools/context.py": {"result"},
    "services/imports/": {"product", "listing", "changes"},
    "src/llm_worker/": {"record"},
    "src/ai_platform/scenarios/": {"played"},
}
"""Variables, by a part of their file's path, that only share a field's name with an entity."""

MUTABLE_TYPES = ("list", "dict", "set", "Counter", "defaultdict", "deque")


def subclass_names(base: type) -> Iterator[str]:
    for kind in base.__subclasses__():
        yield kind.__name__
        yield from subclass_names(kind)


for name in SOURCES:
    if "/domain/entities/" in name:
        import_module(
            name.partition("/src/")[2]
            .removesuffix(".py")
            .removesuffix("/__init__")
            .replace("/", ".")
        )
AGGREGATES = set(subclass_names(Aggregate))


def entity_fields() -> Iterator[tuple[str, str, str]]:
    """Yield the class, name and type of every field of an entity that is not frozen."""
    for name, path in SOURCES.items():
        if "/domain/entities/" not in name:
            continue
        for node in ast.parse(path.read_text("utf-8")).body:
            if isinstance(node, ast.ClassDef) and is_mutable_dataclass(node):
                for field in node.body:
                    if isinstance(field, ast.AnnAssign):
                        yield node.name, ast.unparse(field.target), ast.unparse(field.annotation)


def is_mutable_dataclass(node: ast.ClassDef) -> bool:
    decorators = " ".join(map(ast.unparse, node.decorator_list))
    return node.name in AGGREGATES or (
        "dataclass" in decorators and "frozen=True" not in decorators
    )


def assignments(source: str) -> Iterator[tuple[str, str, ast.Attribute]]:
    """Yield the enclosing class, the variable and the target of each assignment to an attribute."""
    for top in ast.parse(source).body:
        owner = top.name if isinstance(top, ast.ClassDef) else ""
        for node in ast.walk(top):
            if isinstance(node, ast.Attribute) and not isinstance(node.ctx, ast.Load):
                yield owner, variable_of(node.value), node


def variable_of(node: ast.expr) -> str:
    """Return the last name of an expression: ``order`` for ``share.order`` or ``order[0]``."""
    while isinstance(node, ast.Subscript):
        node = node.value
    return node.attr if isinstance(node, ast.Attribute) else ast.unparse(node)


FIELDS = list(entity_fields())
OWN_FIELDS = {(entity, field) for entity, field, _ in FIELDS}
FIELD_NAMES = {field for _, field, _ in FIELDS}


def outside_changes(name: str, source: str) -> list[str]:
    def listed_in(table: dict[str, set[str]]) -> set[str]:
        return {word for part, words in table.items() if part in name for word in words}

    fields = FIELD_NAMES - listed_in(SET_BY_THE_DATABASE)
    others = {"self", *listed_in(NOT_ENTITIES)}
    return [
        f"{name}:{target.lineno}: {ast.unparse(target)}"
        for owner, variable, target in assignments(source)
        if target.attr in fields
        and variable not in others
        and (owner, target.attr) not in OWN_FIELDS
    ]


def test_no_field_is_assigned_from_outside_its_entity() -> None:
    changes = [
        change
        for name, path in SOURCES.items()
        for change in outside_changes(name, path.read_text("utf-8"))
    ]

    assert changes == [], "Add a method to the entity, or list the variable in NOT_ENTITIES."


def test_no_public_field_can_be_changed_in_place() -> None:
    """Fields are tuples, frozen sets and `Mapping`s, so mypy refuses a change in place."""
    mutable = [
        f"{entity}.{field}"
        for entity, field, kind in FIELDS
        if kind.partition("[")[0] in MUTABLE_TYPES and not field.startswith("_")
    ]

    assert mutable == []


@pytest.mark.parametrize(
    "statement",
    ["order.paid = 1", "share.order.paid += 1", "x, orders[0].paid = 1, 2", "del order.paid"],
)
def test_every_form_of_assignment_is_found(statement: str) -> None:
    assert len(outside_changes("service.py", statement)) == 1
