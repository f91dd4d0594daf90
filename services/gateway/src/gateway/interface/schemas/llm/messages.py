"""The messages of a job, in the form of OpenAI's chat completions."""

from collections.abc import Iterable, Iterator, Sequence
from typing import Annotated, Any, Literal

from pydantic import (
    AfterValidator,
    BaseModel,
    BeforeValidator,
    ConfigDict,
    Field,
    field_validator,
    model_validator,
)

from gateway.interface.schemas.common import StrictInput, refuse
from llm_worker.domain.value_objects.job_options import Json, text_of
from shared.kernel import limits
from shared.kernel.json_codec import decode_json

_BASE64 = ";base64,"
_PART_FIELDS = ("text", "image_url", "file")


def _data_url(url: str) -> str:
    if not url.startswith("data:") or _BASE64 not in url[:200]:
        refuse("must be a data: URL in base64, because the platform fetches no files")
    return url


def _json_object(text: str) -> str:
    try:
        is_object = isinstance(decode_json(text or "{}"), dict)
    except ValueError:
        is_object = False
    if not is_object:
        refuse("must be the JSON text of an object")
    return text or "{}"


def _as_parts(content: object) -> object:
    return [{"type": "text", "text": content}] if isinstance(content, str) else content


class ImageUrl(StrictInput):
    url: Annotated[str, AfterValidator(_data_url)] = Field(
        description="A JPEG, PNG, WebP or GIF, as a `data:` URL in base64."
    )
    detail: Literal["auto", "low", "high", "original"] | None = None


class InputFile(StrictInput):
    file_data: str = Field(description="A PDF or an image, in base64 or as a `data:` URL.")
    filename: str | None = Field(default=None, max_length=limits.URL)


class MessagePart(StrictInput):
    """A part of a message's content. It has the field that its `type` names."""

    type: Literal["text", "image_url", "file"]
    text: str | None = None
    image_url: ImageUrl | None = None
    file: InputFile | None = None

    @model_validator(mode="after")
    def _has_its_field(self) -> MessagePart:
        for name in _PART_FIELDS:
            if (getattr(self, name) is None) == (name == self.type):
                refuse(f"a part of type {self.type} has {self.type}, and nothing else", name)
        return self

    def value(self, field: str) -> Json:
        """Return a text part, or a file for `JobFiles`. ``field`` names the part in errors."""
        if self.image_url:
            data, about = self.image_url.url, {"detail": str(self.image_url.detail)}
        elif self.file:
            data, about = self.file.file_data, {"name": self.file.filename or ""}
        else:
            return {"type": "text", "text": self.text}
        return {"type": "file", "data": data.rpartition(_BASE64)[2], "field": field, **about}


class _Echoed(BaseModel):
    """A part of a response that a client sends back, with the fields that its SDK has added."""

    model_config = ConfigDict(extra="ignore", from_attributes=True)


class CalledFunction(_Echoed):
    name: str
    arguments: Annotated[str, AfterValidator(_json_object)] = Field(description="JSON text.")


class MessageToolCall(_Echoed):
    id: str = Field(min_length=1)
    type: Literal["function"] = "function"
    function: CalledFunction


class JobMessage(StrictInput):
    role: Literal["system", "developer", "user", "assistant", "tool"]
    content: Annotated[
        list[MessagePart] | None,
        BeforeValidator(_as_parts, json_schema_input_type=str | list[MessagePart] | None),
    ] = Field(default=None, description="Only a user's message may have images and files.")
    name: str | None = Field(default=None, description="A user's name is put before the text.")
    tool_calls: list[MessageToolCall] | None = None
    tool_call_id: str | None = None

    @model_validator(mode="before")
    @classmethod
    def _without_echoed_fields(cls, value: Any) -> Any:
        """Accept an assistant's message as an SDK has received it."""
        if not isinstance(value, dict) or value.get("role") != "assistant":
            return value
        for name in ("audio", "function_call"):
            if value.get(name):
                refuse("is not supported", name)
        content = value.get("content") or value.get("refusal") or ""
        return {"role": "assistant", "content": content, "tool_calls": value.get("tool_calls")}

    @field_validator("tool_calls")
    @classmethod
    def _none_if_empty(cls, calls: list[MessageToolCall] | None) -> list[MessageToolCall] | None:
        return calls or None

    @model_validator(mode="after")
    def _fits_its_role(self) -> JobMessage:
        if not self.content:
            refuse("Field required", "content")
        if self.role != "user" and any(part.type != "text" for part in self.content):
            refuse("only a user's message may have images and files", "content")
        if self.tool_calls and self.role != "assistant":
            refuse("only an assistant's message has tool_calls", "tool_calls")
        if (self.tool_call_id is None) == (self.role == "tool"):
            refuse("a tool's message needs a tool_call_id, and no other has one", "tool_call_id")
        return self

    def value(self, field: str) -> Json:
        """Return the message as `JobOptions` holds it. ``field`` names it in errors."""
        parts = [
            part.value(f"{field}.content[{index}]") for index, part in enumerate(self.content or ())
        ]
        if self.name and self.role == "user":  # not every provider has the field
            parts.insert(0, {"type": "text", "text": f"{self.name}:"})
        role = "system" if self.role == "developer" else self.role
        message: dict[str, Any] = {"role": role, "content": parts}
        if all(part["type"] == "text" for part in parts):
            message["content"] = text_of(message)
        if self.tool_calls:
            message["tool_calls"] = [call.model_dump() for call in self.tool_calls]
        if self.tool_call_id:
            message["tool_call_id"] = self.tool_call_id
        return message


def check_file_count(messages: Iterable[JobMessage], *place: str) -> None:
    parts = (part for message in messages for part in message.content or ())
    if sum(part.type != "text" for part in parts) > limits.JOB_FILES:
        refuse(f"a job may have at most {limits.JOB_FILES} images and files", *place)


def check_conversation(messages: list[JobMessage]) -> list[JobMessage]:
    """Refuse what every provider would, and more text or files than a job may have."""
    check_file_count(messages)
    parts = [part for message in messages for part in message.content or ()]
    if sum(map(len, _texts(messages))) > limits.JOB_TEXT:
        refuse(f"the messages may have at most {limits.JOB_TEXT} characters of text")
    if not any(part.type != "text" or str(part.text).strip() for part in parts):
        refuse("the messages are blank")

    unanswered: list[str] = []
    for index, message in enumerate(messages):
        if message.tool_call_id is None:
            _check_answered(unanswered, index)
            unanswered = [call.id for call in message.tool_calls or ()]
        elif message.tool_call_id in unanswered:
            unanswered.remove(message.tool_call_id)
        else:
            refuse("answers no call of the assistant's message before it", index, "tool_call_id")
    _check_answered(unanswered, len(messages) - 1)
    return messages


def _check_answered(call_ids: Sequence[str], index: int) -> None:
    if call_ids:
        refuse(f"the tool call {call_ids[0][:64]} needs a tool's message with its result", index)


def _texts(messages: Iterable[JobMessage]) -> Iterator[str]:
    for message in messages:
        yield message.name or ""
        yield from (part.text or "" for part in message.content or ())
        yield from (call.function.arguments for call in message.tool_calls or ())


Messages = Annotated[
    list[JobMessage],
    Field(min_length=1, max_length=limits.JOB_MESSAGES),
    AfterValidator(check_conversation),
]
