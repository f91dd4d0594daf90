"""Validation of a custom tool's schema and arguments."""

import re

import pytest

from commerce_agent.domain.services.custom_tools import (
    BadToolArguments,
    BadToolSchema,
    check_arguments,
    parse_schema,
)


def having(**properties):
    return {"type": "object", "properties": properties}


def nested(levels):
    return having(a=nested(levels - 1)) if levels else {"type": "string"}


@pytest.mark.parametrize(
    ("schema", "cause"),
    [
        ({"type": "array"}, '"type": "object"'),
        ({"type": "object", "anyOf": []}, "schema uses anyOf"),
        (having(a={"$ref": "other.json"}), "schema.a uses $ref"),
        (having(a={"type": "array", "items": {"$ref": "#"}}), "schema.a.items uses $ref"),
        (having(a={"anyOf": [{"$ref": "#"}]}), "schema.a.anyOf uses $ref"),
        ({"type": "object", "additionalProperties": {"$ref": "#"}}, "not valid JSON Schema"),
        (having(a={"type": ["array", "null"]}), 'schema.a needs "items"'),
        (having(a={"description": "x"}), 'schema.a needs "type"'),
        (having(a={"type": "text"}), "a.type is not valid"),
        (having(a={"type": "string", "pattern": "(?=a)"}), "a.pattern is not valid"),
        (having(a=True), "schema.a is not valid"),
        (having(**{"two words": {"type": "string"}}), "property name"),
        (having() | {"required": ["a"]}, "does not define"),
        (having() | {"description": "x" * 4000}, "at most 4000 bytes"),
        (nested(5), "too deeply"),
    ],
)
def test_a_refused_schema_names_the_cause(schema, cause):
    with pytest.raises(BadToolSchema, match=re.escape(cause)):
        parse_schema(schema)


@pytest.mark.parametrize(
    ("arguments", "cause"),
    [
        ({}, '"day" is a required'),
        ({"day": "besok"}, 'day: the value is not a "date"'),
        ({"day": "2027-01-09", "customer": "x"}, "customer"),
        ({"day": "x" * 8000}, "at most 8000 bytes"),
    ],
)
def test_refused_arguments_name_the_cause(arguments, cause):
    schema = parse_schema(having(day={"type": "string", "format": "date"}) | {"required": ["day"]})
    check_arguments(schema, {"day": "2027-01-09"})
    with pytest.raises(BadToolArguments, match=re.escape(cause)):
        check_arguments(schema, arguments)
