"""Mapping rows to dataclasses and back by field name."""

from dataclasses import make_dataclass
from enum import StrEnum

import pytest
from sqlalchemy import Column, MetaData, Table

from shared.kernel.events import Aggregate
from shared.kernel.ids import TenantId, new_id
from shared.kernel.json_codec import decode_json, encode_json
from shared.kernel.money import Money
from shared.persistence.mapping import from_row, to_row


class Size(StrEnum):
    SMALL = "small"


class Cup(Aggregate):
    tenant_id: TenantId
    name: str
    size: Size
    note: str | None = None


TENANT = TenantId(new_id())
CUP = Cup(tenant_id=TENANT, name="Mug", size=Size.SMALL, note="blue")
ROW = {"tenant_id": TENANT, "name": "Mug", "size": "small", "note": "blue", "sold": 3}


def a_table(*names):
    return Table("cups", MetaData(), *map(Column, names))


def test_fields_are_read_by_name_unless_given():
    cup = from_row(Cup, ROW, size=Size.SMALL, name="Glass")

    assert (cup.tenant_id, cup.name, cup.note) == (TENANT, "Glass", "blue")
    assert cup.size is Size.SMALL


def test_a_field_without_a_column_does_not_get_its_default():
    row = {name: value for name, value in ROW.items() if name != "note"}

    with pytest.raises(KeyError, match="note"):
        from_row(Cup, row, size=Size.SMALL)


def test_columns_are_written_by_name_unless_given_or_left_out():
    table = a_table("id", "version", *ROW)

    row = to_row(CUP, table, but=("sold",), size="S")

    assert row == {"name": "Mug", "size": "S", "note": "blue"}
    assert decode_json(encode_json(row)) == row  # bulk writes send rows as JSON


def test_a_column_without_a_field_is_an_error():
    with pytest.raises(TypeError, match="Cup needs an explicit value for sold"):
        to_row(CUP, a_table(*ROW), size="S")


@pytest.mark.parametrize(
    ("kind", "value", "stored"),
    [
        (Size, Size.SMALL, "small"),
        (Size | None, None, None),
        (tuple[Size, ...], (Size.SMALL,), ["small"]),
        (tuple[TenantId, ...], (TENANT,), [TENANT]),
        (frozenset[str] | None, frozenset("ba"), ["a", "b"]),
    ],
)
def test_enums_and_collections_are_converted_in_both_directions(kind, value, stored):
    thing = make_dataclass("Thing", [("value", kind)])

    read = from_row(thing, {"value": stored}).value
    written = to_row(thing(value), a_table("value"))["value"]

    assert (read, type(read)) == (value, type(value))
    assert repr(written) == repr(stored)


@pytest.mark.parametrize("kind", [list[Size], Money, Money | None, tuple[Money, ...]])
def test_a_forgotten_conversion_is_an_error_in_both_directions(kind):
    thing = make_dataclass("Thing", [("value", kind, None)])

    with pytest.raises(TypeError, match="Thing needs an explicit value for value"):
        from_row(thing, {"value": None})
    with pytest.raises(TypeError, match="Thing needs an explicit value for value"):
        to_row(thing(), a_table("value"))
