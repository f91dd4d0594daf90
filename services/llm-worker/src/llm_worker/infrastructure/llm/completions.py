"""Parsing of model output, whole or streamed, into clean text and tool calls.

OpenAI-compatible servers vary: reasoning and tool calls may appear inside the text, and arguments
may be an object, ``"null"`` or double-encoded JSON. Text for a customer never contains reasoning or
raw tool call JSON, while a job's is read as it was written. A `Completion` is always safe to store:
it has no NUL characters, lone surrogates or oversized integers.
"""

import json
import re
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any, cast

from langchain_core.messages import AIMessage, AIMessageChunk, message_chunk_to_message
from langchain_core.messages.ai import UsageMetadata
from langchain_core.outputs import ChatGenerationChunk

from llm_worker.infrastructure.llm.errors import ModelUnavailable
from llm_worker.infrastructure.llm.reasoning import split_reasoning

if TYPE_CHECKING:
    from langchain_core.messages import AIMessage


MAX_COMPLETION_CHARACTERS = 100_000
_MAX_JSON_VALUES = 64
_MAX_WASTED_CHARACTERS = 1_000_000
"""Limits the failed attempts together, because each may read to the end of the text."""
_MAX_DEPTH = 32
"""Maximum JSON nesting. No tool needs more than three levels."""

_UNSTORABLE = re.compile("[\x00-\x08\x0b\x0c\x0e-\x1f\x7f-\x9f\ud800-\udfff]")
"""Control characters (including terminal escapes) and lone surrogates."""
_MAX_INT = 2**63 - 1

_THINK = r"(?:think|thinking|thought|reasoning|reflection)"
_THOUGHT_TAG = re.compile(rf"<(/?){_THINK}\b[^<>]{{0,200}}>", re.IGNORECASE)
_UNMARKED_THOUGHT = "thought\n"
"""What is left of Gemma's opening mark if a server removes special tokens. Its end is unknown."""

_CALL_MARKS = re.compile(
    r"</?(?:tool_calls?|function_calls?|tools?|tool_response)>|\[/?TOOL_CALLS\]|<\|[a-z_▁]+\|>",
    re.IGNORECASE,
)
# Completions have up to 100,000 characters, so these patterns must avoid heavy backtracking.
_NAMED_CALL = re.compile(
    r"<function=([A-Za-z0-9_-]{1,64})>\s*(\{(?:(?!<function=).)*?\})?\s*</function>|"
    r"^[ \t]*(?:Action|Tool|Function)[ \t]*:[ \t]*([A-Za-z0-9_-]{1,64})[ \t]*\n"
    r"[ \t]*(?:Action Input|Arguments|Input)[ \t]*:[ \t]*(\{.*\})[ \t]*$",
    re.DOTALL | re.MULTILINE,
)
_EMPTY_FENCE = re.compile(r"```[a-z]*\s*```", re.IGNORECASE)
_BROKEN_CALL = re.compile(
    r"[\[{]\s*[\"“”']?(?:name|tool|tool_name|tool_calls?|function|function_call|arguments"
    r"|parameters|type[\"“”']?\s*:\s*[\"“”']function)[\"“”']?\s*:.*\Z",
    re.DOTALL,
)
_CURLY = str.maketrans({"“": '"', "”": '"', "„": '"', "‘": "'", "’": "'"})
_NAME_KEYS = ("name", "tool", "tool_name", "function", "recipient_name")
_ARGUMENT_KEYS = ("arguments", "parameters", "args", "input", "tool_input", "tool_arguments")


@dataclass(frozen=True, slots=True)
class ToolCall:
    """A tool call requested by the model. If ``problem`` is set, it cannot be executed."""

    id: str
    name: str
    args: dict[str, Any]
    problem: str | None = None


@dataclass(frozen=True, slots=True)
class Completion:
    """The usable text and tool calls of a model's message."""

    text: str
    tool_calls: tuple[ToolCall, ...] = ()
    reasoning: str = ""
    """The block that `read_as_written` has removed from the text."""

    @property
    def is_empty(self) -> bool:
        return not self.text and not self.tool_calls


def read_completion(message: "AIMessage", tool_names: Collection[str] = ()) -> Completion:
    """Separate the text from the tool calls, including calls written into the text.

    A call in the text is accepted only if its name is in ``tool_names`` and the message has no
    native tool calls. It is removed from the text either way. Equal calls count once, unless
    their ids differ.
    """
    raw = storable(_text_of(message.content))
    text = strip_reasoning(raw)
    calls = list(_native_calls(message))
    text, text_calls = _extract_calls(text)
    if not calls:
        calls = [call for call in text_calls if call[1] in tool_names]
    return Completion(text=text, tool_calls=tuple(_with_ids(without_copies(calls))))


def read_text(message: "AIMessage") -> Completion:
    """Parse a message from a model that had no tools. Any JSON in it stays in the text."""
    return Completion(text=strip_reasoning(storable(_text_of(message.content))))


def read_as_written(message: "AIMessage", *, has_inline_reasoning: bool) -> Completion:
    """Parse a message for a job's result: its text loses only an opening block of reasoning."""
    text = storable(_text_of(message.content))
    reasoning, text = split_reasoning(text) if has_inline_reasoning else ("", text)
    has_calls = message.tool_calls or message.invalid_tool_calls
    calls = tuple(_with_ids(without_copies(_native_calls(message)))) if has_calls else ()
    return Completion(text=text.strip(), tool_calls=calls, reasoning=reasoning)


def is_too_long(message: "AIMessage") -> bool:
    """Return whether the text reaches the length at which it is cut."""
    return len(_text_of(message.content)) >= MAX_COMPLETION_CHARACTERS


def storable(text: str) -> str:
    """Return the text up to the length limit, without characters that cannot be stored."""
    return _UNSTORABLE.sub("", text[:MAX_COMPLETION_CHARACTERS])


def embedded_objects(text: str) -> list[dict[str, Any]]:
    """Return the JSON objects embedded in a text, in order."""
    return [_sanitize(value) for _, _, value in _embedded_json(text) if isinstance(value, dict)]


def strip_reasoning(text: str) -> str:
    """Remove reasoning in tags such as ``<think>``, even if one of the two tags is missing."""
    if text.startswith(_UNMARKED_THOUGHT):
        return ""
    if not _THOUGHT_TAG.match(text.lstrip()):  # the marks that are not tags
        _, text = split_reasoning(text)

    parts: list[str] = []
    position = 0
    is_thinking = False
    for tag in _THOUGHT_TAG.finditer(text):
        if tag[1]:
            if not is_thinking:
                parts.clear()  # the opening tag is missing: everything so far was reasoning
            position = tag.end()
            is_thinking = False
        elif not is_thinking:
            parts.append(text[position : tag.start()])
            is_thinking = True
    if not is_thinking:
        parts.append(text[position:])
    return "".join(parts).strip()


def read_arguments(value: Any) -> list[dict[str, Any]]:
    """Read a call's arguments: an object, JSON text of one (also encoded twice), or nothing.

    Returns one dict, or several when different objects were glued together. Some gateways repeat
    the same object (https://github.com/Soju06/codex-lb/issues/284), which counts once.

    Raises:
        ValueError: it is none of these, the text was cut off, or it is nested too deeply.
    """
    for _ in range(3):
        if _is_deep(value):
            raise ValueError("arguments are nested too deeply")
        if value is None or value == "" or value == []:
            return [{}]
        if isinstance(value, Mapping):
            return [dict(value)]
        if isinstance(value, list):
            if not all(isinstance(item, Mapping) for item in value):
                break
            return without_copies(dict(item) for item in value)
        if not isinstance(value, str):
            break
        values = list(_json_values(value))
        value = values[0] if len(values) == 1 else values
    raise ValueError("arguments are not a JSON object")


def without_copies[T](items: Iterable[T]) -> list[T]:
    """Return the first of each group of equal items, in order. They need not be hashable."""
    distinct: list[T] = []
    for item in items:
        if item not in distinct:
            distinct.append(item)
    return distinct


def repair_arguments(value: Any) -> str:
    """Normalise tool arguments to the JSON object text that LangChain expects.

    Unparseable arguments become non-JSON text, which `read_completion` reports as a problem. A list
    or a number would make LangChain reject the whole message.
    """
    try:
        sets = read_arguments(value)
    except ValueError:
        text = value if isinstance(value, str) else json.dumps(value, default=str)
        return f"unreadable: {text}"
    if len(sets) == 1:
        return json.dumps(sets[0], ensure_ascii=False)
    return "".join(json.dumps(each, ensure_ascii=False) for each in sets)


_Call = tuple[str | None, str, dict[str, Any], str | None]


def _text_of(content: str | list[Any]) -> str:
    if isinstance(content, str):
        return content
    parts = []
    for block in content:
        if isinstance(block, str):
            parts.append(block)
        elif isinstance(block, Mapping) and block.get("type") == "text":
            parts.append(str(block.get("text") or ""))
    return "".join(parts)


def _native_calls(message: "AIMessage") -> Iterator[_Call]:
    for call in message.tool_calls:
        yield from _calls(call.get("id"), call["name"], call["args"])
    for broken in message.invalid_tool_calls:
        yield from _calls(broken.get("id"), broken.get("name") or "", broken.get("args"))


def _calls(call_id: str | None, name: str, arguments: Any) -> Iterator[_Call]:
    """Yield one call per set of arguments, or one with a ``problem`` if they are unparseable."""
    try:
        sets = read_arguments(arguments)
    except ValueError as error:
        yield call_id, name, {}, str(error)
        return
    for args in sets:
        yield call_id, name, args, None


def _with_ids(calls: list[_Call]) -> Iterator[ToolCall]:
    seen: set[str] = set()
    for position, (call_id, name, args, problem) in enumerate(calls, start=1):
        unique = call_id or f"call_{position}"
        while unique in seen:
            unique = f"{unique}_{position}"
        seen.add(unique)
        yield ToolCall(_sanitize(unique), _sanitize(name), _sanitize(args), problem)


def _sanitize(value: Any) -> Any:
    """Remove unstorable characters from a JSON value and convert oversized integers to strings."""
    if isinstance(value, str):
        return _UNSTORABLE.sub("", value)
    if isinstance(value, Mapping):
        return {_sanitize(key): _sanitize(inner) for key, inner in value.items()}
    if isinstance(value, list):
        return [_sanitize(inner) for inner in value]
    if isinstance(value, int) and abs(value) > _MAX_INT:
        return str(value)
    return value


def _extract_calls(text: str) -> tuple[str, list[_Call]]:
    """Extract the tool calls from the text, and remove fragments of broken ones."""
    if not text:
        return text, []
    calls: list[_Call] = []

    def named(match: re.Match[str]) -> str:
        name = match[1] or match[3]
        calls.extend(_as_calls({"name": name, "arguments": match[2] or match[4] or {}}))
        return ""

    text = _NAMED_CALL.sub(named, text)
    parts = []
    position = 0
    for start, end, value in _embedded_json(text):
        found = list(_as_calls(value))
        whole = not text[:start].strip("`json \n") and not text[end:].strip("` \n")
        if found or whole:
            calls.extend(found)
            parts.append(text[position:start])
            position = end
    parts.append(text[position:])
    text = "".join(parts)
    text = _EMPTY_FENCE.sub("", _CALL_MARKS.sub("", text))
    text = _BROKEN_CALL.sub("", text)
    return text.strip().strip(",;").strip() if calls else text.strip(), calls


def _as_calls(value: Any, level: int = 0) -> Iterator[_Call]:
    if level > _MAX_DEPTH:
        return
    if isinstance(value, list):
        for item in value:
            yield from _as_calls(item, level + 1)
        return
    if not isinstance(value, Mapping):
        return
    if isinstance(value.get("tool_calls"), list):
        yield from _as_calls(value["tool_calls"], level + 1)
        return
    inner = value.get("function") or value.get("function_call")
    if isinstance(inner, Mapping):
        yield from _as_calls({"id": value.get("id"), **inner}, level + 1)
        return
    name = next((value[key] for key in _NAME_KEYS if isinstance(value.get(key), str)), None)
    key = next((key for key in _ARGUMENT_KEYS if key in value), None)
    if name is None or key is None:
        return
    call_id = value.get("id") if isinstance(value.get("id"), str) else None
    yield from _calls(call_id, name, value[key])


def _is_deep(value: Any) -> bool:
    """Return whether the JSON value is nested too deeply."""
    level = [value]
    for _ in range(_MAX_DEPTH):
        level = [inner for outer in level for inner in _children(outer)]
        if not level:
            return False
    return True


def _children(value: Any) -> Iterable[Any]:
    if isinstance(value, Mapping):
        return value.values()
    return value if isinstance(value, list) else ()


def _embedded_json(text: str) -> Iterator[tuple[int, int, Any]]:
    """Yield the start, end and value of each JSON object or list in the text."""
    decoder = json.JSONDecoder(strict=False)
    straight = text.translate(_CURLY)  # same length, so positions agree
    position = 0
    wasted = 0
    for _ in range(_MAX_JSON_VALUES):
        match = re.compile(r"[\[{]").search(text, position)
        if match is None or wasted > _MAX_WASTED_CHARACTERS:
            return
        for source in (text, straight):
            try:
                value, end = decoder.raw_decode(source, match.start())
            except (ValueError, RecursionError) as error:
                stopped_at = error.pos if isinstance(error, json.JSONDecodeError) else len(source)
                wasted += stopped_at - match.start()
                continue
            yield match.start(), end, value
            position = end
            break
        else:
            position = match.end()


def _json_values(text: str) -> Iterator[Any]:
    """Yield the values of a text that consists only of JSON values."""
    decoder = json.JSONDecoder(strict=False)
    for source in (text.strip(), text.strip().translate(_CURLY)):
        values: list[Any] = []
        position = 0
        try:
            while position < len(source) and len(values) < _MAX_JSON_VALUES:
                value, position = decoder.raw_decode(source, position)
                values.append(value)
                while position < len(source) and source[position] in " \t\r\n,;":
                    position += 1
        except ValueError, RecursionError:
            continue
        yield from values
        return
    raise ValueError("arguments are not valid JSON")


class StreamedCompletion:
    """Accumulates text up to the length limit, and tool calls only if tools were offered.

    LangChain's ``whole + chunk`` is not used: it rebuilds the message for every chunk, retains
    unused reasoning, and sums token counts that some servers report as running totals.
    """

    def __init__(self, *, has_tools: bool) -> None:
        self._has_tools = has_tools
        self._has_begun = False
        self._text = ""
        self._calls: list[AIMessageChunk] = []
        self._usage: UsageMetadata | None = None
        self._metadata: dict[str, Any] = {}

    def add(self, chunk: ChatGenerationChunk) -> None:
        self._has_begun = True
        self._text += chunk.text[: MAX_COMPLETION_CHARACTERS - len(self._text)]
        metadata = {**(chunk.generation_info or {}), **chunk.message.response_metadata}
        self._metadata |= {name: value for name, value in metadata.items() if value is not None}
        if not isinstance(chunk.message, AIMessageChunk):  # the server has named another role
            return
        if usage := chunk.message.usage_metadata:
            self._usage = _max_usage(self._usage or usage, usage)
        if self._has_tools and (calls := chunk.message.tool_call_chunks):
            self._calls.append(AIMessageChunk(content="", tool_call_chunks=calls))

    def message(self) -> "AIMessage":
        """Return the assembled message. Raises `ModelUnavailable` if no chunk arrived."""
        if not self._has_begun:
            raise ModelUnavailable("The model's provider sent no answer")
        combined = AIMessageChunk(
            content=self._text, usage_metadata=self._usage, response_metadata=self._metadata
        )
        return cast(AIMessage, message_chunk_to_message(combined + self._calls))


def _max_usage(one: UsageMetadata, other: UsageMetadata) -> UsageMetadata:
    read = max(one["input_tokens"], other["input_tokens"])
    written = max(one["output_tokens"], other["output_tokens"])
    counts = UsageMetadata(input_tokens=read, output_tokens=written, total_tokens=read + written)
    return one | other | counts
