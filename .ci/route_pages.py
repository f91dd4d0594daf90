"""Render an OpenAPI document as Markdown: an index, and one page for each tag.

A schema that only one operation uses is shown with that operation. Any other is shown once, at
the end of the first page that needs it, and is linked from everywhere else.
"""

import json
import re
from collections import Counter, defaultdict
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

Json = dict[str, Any]

LIMITS = {
    "minimum": "at least {}",
    "maximum": "at most {}",
    "exclusiveMinimum": "more than {}",
    "exclusiveMaximum": "less than {}",
    "minLength": "minimum length {}",
    "maxLength": "maximum length {}",
    "minItems": "minimum items {}",
    "maxItems": "maximum items {}",
    "maxProperties": "maximum keys {}",
}
REFERENCE = re.compile(r'"\$ref": "#/components/schemas/([^"]+)"')
CODE_OR_MARKUP = re.compile(r"(`+).+?\1|[<|\[\]*]", re.DOTALL)


@dataclass(frozen=True)
class Page:
    title: str
    file_name: str
    text: str


def route_pages(document: Json) -> list[Page]:
    """Return the index, followed by the tags' pages in alphabetical order."""
    routes: dict[str, dict[str, Json]] = defaultdict(dict)
    for path, methods in document["paths"].items():
        for method, operation in methods.items():
            routes[operation["tags"][0]][f"{method.upper()} {path}"] = operation
    tags = sorted(routes, key=str.lower)
    renderer = Renderer(document)
    index = renderer.index(document["info"]["description"], tags)
    return [index, *(renderer.page(tag, routes[tag]) for tag in tags)]


class Renderer:
    """Renders pages, and remembers which page shows each linked schema."""

    def __init__(self, document: Json) -> None:
        self._schemas: dict[str, Json] = document["components"]["schemas"]
        self._uses = Counter(REFERENCE.findall(json.dumps(document)))
        self._file_of_schema: dict[str, str] = {}
        self._pending_schemas: list[str] = []
        self._file_name = ""

    def index(self, introduction: str, tags: list[str]) -> Page:
        self._file_name = "index.md"
        errors = f"Every error response is a {self._link('Problem')}."
        links = "\n".join(f"- [{title_of(tag)}]({file_name_of(tag)})" for tag in tags)
        return self._finish("Overview", ["# Routes", introduction, errors, links])

    def page(self, tag: str, routes: dict[str, Json]) -> Page:
        self._file_name = file_name_of(tag)
        blocks = [f"# {title_of(tag)}"]
        for route, operation in routes.items():
            blocks += self._operation(route, operation)
        return self._finish(title_of(tag), blocks)

    def _finish(self, title: str, blocks: list[str]) -> Page:
        """Add the schemas that this page is the first to link to."""
        if self._pending_schemas:
            blocks.append("## Schemas")
        while self._pending_schemas:  # a schema's fields can add further schemas
            name = self._pending_schemas.pop(0)
            blocks.append(f"### `{name}` {{#schema-{name}}}")
            blocks += self._object(self._schemas[name])
        return Page(title, self._file_name, "\n\n".join(filter(None, blocks)) + "\n")

    def _operation(self, route: str, operation: Json) -> Iterator[str]:
        yield f"## {escape(operation['summary'])} {{#{operation['operationId']}}}"
        yield f"`{route}`"
        # The summary is the description's first sentence.
        yield escape("".join(re.split(r"\.(?:\s+|\Z)", operation["description"], maxsplit=1)[1:]))
        yield f"**Scope:** {scopes(operation)}"
        for sample in operation.get("x-codeSamples", []):
            yield f"**Example:**\n\n```{sample['lang']}\n{sample['source']}\n```"
        yield table("Parameter", [self._parameter(p) for p in operation.get("parameters", [])])
        if body := operation.get("requestBody"):
            label = "Body" if body.get("required") else "Optional body"
            yield from self._content(label, body["content"])
        responses = operation["responses"]
        errors = sorted(status for status in responses if status >= "400")
        for status in sorted(responses.keys() - errors):
            yield from self._content(f"Response {status}", responses[status].get("content", {}))
        yield f"**Errors** ({self._link('Problem')}): {', '.join(errors)}"

    def _content(self, label: str, content: Json) -> Iterator[str]:
        media_types = ", ".join(f"`{media_type}`" for media_type in content)
        heading = f"**{label}:** {media_types or 'no content'}"
        schema = content.get("application/json", {}).get("schema")
        if not schema:
            yield heading
        elif self._uses[schema_name(schema)] == 1:
            yield heading
            yield from self._object(self._schemas[schema_name(schema)])
        else:
            yield f"{heading}, as {self._type(schema)}"

    def _object(self, schema: Json) -> Iterator[str]:
        yield escape(schema.get("description", ""))
        required = schema.get("required", [])
        fields = schema.get("properties", {}).items()
        yield table("Field", [self._row(name, field, name in required) for name, field in fields])

    def _parameter(self, parameter: Json) -> str:
        description = f"In the {parameter['in']}. {parameter.get('description', '')}"
        schema = parameter["schema"] | {"description": description}
        return self._row(parameter["name"], schema, parameter.get("required", False))

    def _row(self, name: str, schema: Json, is_required: bool) -> str:
        description = escape(" ".join(schema.get("description", "").split()))
        if "default" in schema:
            description += f" Default: {literal(schema['default'])}."
        label = f"`{name}` (required)" if is_required else f"`{name}`"
        return f"| {label} | {self._type(schema)} | {description.strip()} |"

    def _type(self, schema: Json) -> str:
        """Describe a type together with its limits."""
        limits = [text.format(number(schema[key])) for key, text in LIMITS.items() if key in schema]
        if "format" in schema:
            limits.append(schema["format"])
        if "pattern" in schema:
            limits.append(f"matches `{schema['pattern']}`")
        kind = self._kind(schema)
        return f"{kind} ({', '.join(limits)})" if limits else kind

    def _kind(self, schema: Json) -> str:
        match schema:
            case {"$ref": _}:
                name = schema_name(schema)
                target = self._schemas[name]
                return self._link(name) if "properties" in target else self._type(target)
            case {"anyOf": options} | {"oneOf": options}:
                return " or ".join(map(self._type, options))
            case {"enum": values}:
                return ", ".join(map(literal, values))
            case {"const": value}:
                return literal(value)
            case {"prefixItems": items}:
                return f"list of ({', '.join(map(self._type, items))})"
            case {"items": item}:
                return f"list of ({self._type(item)})"
            case {"properties": fields}:
                return "object with " + ", ".join(f"`{name}`" for name in fields)
            case {"additionalProperties": dict(value)}:
                return f"map of ({self._type(value)})"
        return str(schema.get("type", "any"))

    def _link(self, name: str) -> str:
        if name not in self._file_of_schema:
            self._file_of_schema[name] = self._file_name
            self._pending_schemas.append(name)
        return f"[`{name}`]({self._file_of_schema[name]}#schema-{name})"


def title_of(tag: str) -> str:
    return "WhatsApp" if tag == "whatsapp" else tag[0].upper() + tag[1:]


def file_name_of(tag: str) -> str:
    return tag.lower().replace(" ", "-") + ".md"


def schema_name(schema: Json) -> str:
    """Return the name that a reference points to, or an empty text for another schema."""
    return str(schema.get("$ref", "")).rpartition("/")[2]


def scopes(operation: Json) -> str:
    if "security" not in operation:
        return "none declared"
    options = operation["security"]
    names = [name for option in options for name in option.get("HTTPBearer", [])]
    text = " or ".join(f"`{name}`" for name in names) or "any key or session"
    return f"{text}, or no key in [some cases](index.md)" if {} in options else text


def table(subject: str, rows: list[str]) -> str:
    header = [f"| {subject} | Type | Description |", "|---|---|---|"]
    return "\n".join(header + rows) if rows else ""


def escape(text: str) -> str:
    """Keep the code spans of a docstring, and show all other markup characters as they are."""
    return CODE_OR_MARKUP.sub(lambda found: found[0] if found[1] else f"&#{ord(found[0])};", text)


def literal(value: object) -> str:
    return f"`{json.dumps(value, ensure_ascii=False)}`"


def number(value: float) -> str:
    """Format a bound. FastAPI makes floats of them all."""
    return f"{int(value) if value == int(value) else value:,}"
