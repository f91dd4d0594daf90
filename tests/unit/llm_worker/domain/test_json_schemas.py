"""A job's schema is checked without a request, and in bounded time."""

import pytest
from pydantic import BaseModel

from llm_worker.domain.services.json_schemas import JsonSchema


class Node(BaseModel):
    name: str
    children: list[Node]


def nested_choices(depth):
    levels = {f"a{n}": {"anyOf": [{"$ref": f"#/$defs/a{n + 1}"}] * 2} for n in range(depth)}
    return {"$ref": "#/$defs/a0", "$defs": levels | {f"a{depth}": {"type": "string"}}}


def test_a_recursive_schema_holds_at_every_depth():
    schema = JsonSchema.of(Node.model_json_schema())
    schema.check('{"name": "a", "children": [{"name": "b", "children": []}]}')
    with pytest.raises(ValueError, match=r"children\.0\.name"):
        schema.check('{"name": "a", "children": [{"name": 1, "children": []}]}')


def test_zods_draft_and_patterns_are_understood():
    schema = JsonSchema.of(
        {
            "$schema": "http://json-schema.org/draft-07/schema#",
            "properties": {"mail": {"$ref": "#/definitions/mail"}},
            "definitions": {"mail": {"type": "string", "pattern": "^(?!\\.).+@.+$"}},
        }
    )
    schema.check('{"mail": "a@b"}')
    with pytest.raises(ValueError, match="mail: the value does not match"):
        schema.check('{"mail": ".a@b"}')


@pytest.mark.parametrize("text", ['{"a": NaN}', "[]", "{'a': 1}", '{"a": 1} {"a": 2}'])
def test_only_one_strict_object_fits(text):
    with pytest.raises(ValueError, match=r"."):
        JsonSchema.of({}).check(text)


@pytest.mark.parametrize(
    ("schema", "cause"),
    [
        ({"type": "array"}, '"type": "object"'),
        ({"properties": {"a": {"type": "text"}}}, "not valid JSON Schema: properties.a.type"),
        ({"$ref": "other.json"}, "does not point to a part"),
        ({"$ref": "#/$defs/gone"}, "does not point to a part"),
        ({"$dynamicRef": "#a"}, "not supported"),
        ({"description": "x" * 100_001}, "at most 100000 bytes"),
        (nested_choices(30), "over 5000 parts"),
    ],
)
def test_an_unusable_schema_is_refused_with_its_cause(schema, cause):
    with pytest.raises(ValueError, match=cause):
        JsonSchema.of(schema)
