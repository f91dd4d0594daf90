"""A live region holds nothing that is typed into, since a refresh could overwrite it."""

import re
from collections.abc import Iterator
from pathlib import Path

import pytest
from jinja2 import Environment, nodes

TEMPLATES = Path(__file__).parents[2] / "services/gateway/src/gateway/interface/templates"
JINJA = Environment(extensions=["jinja2.ext.i18n"], autoescape=True)
TAG = re.compile(r"<(?:input|select|textarea|dialog)\b[^>]*")
ALLOWED_TAG = re.compile(r'type="(hidden|checkbox|radio)"|^<select.*hx-post', re.DOTALL)
TYPED_INTO = {"field", "money_field", "textarea", "search", "dialog"}
Templates = dict[str, nodes.Template]


def component(call: nodes.Call) -> str | None:
    """Return the name of the `ui` component that this calls."""
    match call.node:
        case nodes.Getattr(node=nodes.Name(name="ui"), attr=name):
            return name
    return None


def find_macros(templates: Templates, page: str, call: nodes.Call) -> Iterator[tuple]:
    """Yield the macro or the blocks that a call renders, each with its template."""
    tree = templates[page]
    match call.node:
        case nodes.Getattr(node=nodes.Name(name="self"), attr=name):
            places = list(templates)
            kind = nodes.Block
        case nodes.Getattr(node=nodes.Name(name=alias), attr=name):
            imports = [each for each in tree.find_all(nodes.Import) if each.target == alias]
            places = [each.template.value for each in imports]
            kind = nodes.Macro
        case nodes.Name(name=name):
            imports = [each for each in tree.find_all(nodes.FromImport) if name in each.names]
            places = [page, *(each.template.value for each in imports)]
            kind = nodes.Macro
        case _:
            return
    for place in places:
        yield from ((place, each) for each in templates[place].find_all(kind) if each.name == name)


def inputs(templates: Templates, page: str, node: nodes.Node) -> Iterator[str]:
    """Yield the inputs that a part of a template can draw, through its macros and includes."""
    match node:
        case nodes.CallBlock() if component(node.call) == "filters":
            return  # their values are in the address, from which the region is drawn
        case nodes.Output():
            text = "".join(getattr(each, "data", "") for each in node.nodes)
            yield from (
                f"{page}: {tag}" for tag in TAG.findall(text) if not ALLOWED_TAG.search(tag)
            )
        case nodes.Include(template=nodes.Const(value=included)):
            yield from inputs(templates, included, templates[included])
        case nodes.Include(template=nodes.Concat(nodes=[nodes.Const(value=folder), *_])):
            for included in (name for name in templates if name.startswith(folder)):
                yield from inputs(templates, included, templates[included])
        case nodes.Include():
            folder = page.rpartition("/")[0] + "/panel/"
            for included in (name for name in templates if name.startswith(folder)):
                yield from inputs(templates, included, templates[included])
        case nodes.Call() if name := component(node):
            saves_itself = any(each.key == "hx_post" for each in node.kwargs) or node.dyn_kwargs
            if name in TYPED_INTO or (name == "select" and not saves_itself):
                yield f"{page}: ui.{name}"
        case nodes.Call():
            for place, macro in find_macros(templates, page, node):
                yield from inputs(templates, place, nodes.Template(macro.body))
    for child in node.iter_child_nodes():
        if not isinstance(child, nodes.Macro):
            yield from inputs(templates, page, child)


def inputs_in_regions(sources: dict[str, str]) -> list[str]:
    templates = {name: JINJA.parse(source) for name, source in sources.items()}
    return [
        found
        for page, tree in templates.items()
        for block in tree.find_all(nodes.CallBlock)
        if component(block.call) == "region"
        for found in inputs(templates, page, block)
    ]


def test_no_region_holds_an_input() -> None:
    paths = TEMPLATES.rglob("*.html")
    sources = {path.relative_to(TEMPLATES).as_posix(): path.read_text() for path in paths}

    assert inputs_in_regions(sources) == []


@pytest.mark.parametrize(
    "content",
    [
        '<input class="{{ kind }}" name="stock">',
        '{{ ui.select("size", "Size", sizes) }}',
        '{% include "field.html" %}',
        '{% import "parts.html" as parts %}{{ parts.price() }}',
        '{% from "parts.html" import price %}{% if shown %}{{ price() }}{% endif %}',
    ],
)
def test_an_input_is_found_however_it_is_drawn(content: str) -> None:
    sources = {
        "page.html": '{% call ui.region("rows") %}' + content + "{% endcall %}",
        "field.html": "<textarea></textarea>",
        "parts.html": '{% macro price() %}{{ ui.field("price", "Price") }}{% endmacro %}',
    }

    assert len(inputs_in_regions(sources)) == 1
