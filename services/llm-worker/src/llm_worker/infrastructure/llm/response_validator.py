"""Validation that a model's text is a usable reply. Its correctness is not checked."""

import re
from dataclasses import dataclass
from enum import Enum

from llm_worker.infrastructure.llm.endings import Ending, ending_of
from shared.kernel.errors import Invalid
from shared.kernel.json_codec import decode_json


class ResponseQuality(Enum):
    VALID = "valid"
    EMPTY = "empty"
    WHITESPACE_ONLY = "whitespace_only"
    TOO_SHORT = "too_short"
    ERROR_INDICATOR = "error_indicator"
    TRUNCATED = "truncated"
    """The provider reports that the output hit a token limit."""
    REFUSAL = "refusal"
    """A bare refusal, by the model or by the provider's filter."""


@dataclass(frozen=True, slots=True)
class ValidationResult:
    quality: ResponseQuality
    reason: str = ""

    @property
    def is_valid(self) -> bool:
        return self.quality is ResponseQuality.VALID


_VALID = ValidationResult(ResponseQuality.VALID)


class InvalidResponse(Invalid):
    code = "model_answer_invalid"
    message = "The model's response is not usable."


class CompletionTruncated(InvalidResponse):
    code = "model_answer_truncated"
    message = "The response was cut off at max_tokens."


class CompletionTooLarge(InvalidResponse):
    code = "model_answer_too_large"
    message = "The provider's response is too large."


class CompletionOffSchema(InvalidResponse):
    code = "model_answer_off_schema"
    message = "The model's response does not fit the schema."


class CompletionRefused(InvalidResponse):
    code = "model_refused"
    message = "The model refused to answer."


_INVISIBLE = re.compile(r"[\s\u00ad\u200b-\u200f\u2060-\u2064\ufeff]+")
_FAILURE = r"""(?:
    internal\ (?:server\ )?error | service\ unavailable | bad\ gateway | gateway\ time-?out
  | (?:rate\ limit|quota)\ (?:exceeded|reached)
)"""
_CAUSE = rf"""(?:
    {_FAILURE} | too\ many\ requests | overloaded | unauthori[sz]ed | invalid\ api\ key
  | model\ not\ found | connection\ (?:refused|reset|error) | (?:request\ )?time(?:d\ |-)?out
  | upstream\ error | from\ upstream
)"""
"""What a server says after "Error:". Without that label, only `_FAILURE` is an error."""
_RETRY = r"(?:[.,;]\ (?:please\ )?try\ again(?:\ later)?)?[.!]?"
# Each form must be the whole text: "Bad Gateway means that…" is an answer.
_ERROR_TEXT = re.compile(
    rf"""
        (?:[45]\d\d:?\ )? {_FAILURE} {_RETRY}
      | (?:api\ ?)?(?:error|exception)(?:\ code)?\ ?[:=]\ ?
            (?: [45]\d\d | (?:[45]\d\d[ :-]{{1,3}})? (?:{_CAUSE} {_RETRY} | \{{.*\}}) )
      | (?:api\ ?)?error(?:\ code)?:\ [45]\d\d\ (?:-\ |{_CAUSE}) [^\n]*
      | (?:[45]\d\d\ )? {_FAILURE}:\ upstream [^\n]*
      | \{{\s*"(?:error|detail)"\s*:\s*"{_CAUSE} {_RETRY}"\s*\}}
      | (?=<(?:!doctype|html)\b).{{0,2000}}?<(?:html|title|h1|body)[^>]{{0,200}}>
            (?: [^<]{{0,80}}?\b50[0234]:?\ (?:internal|bad|service|gateway)\b | {_FAILURE}< ).*
      | traceback\ \(most\ recent\ call\ last\): (?:\n\ [^\n]*+)*+ (?:\n[^\n]*)?
      | \[object\ object\]
    """,
    re.IGNORECASE | re.VERBOSE | re.DOTALL,
)
_ENVELOPE_KEYS = frozenset({"error", "type", "request_id"})

_MAX_REFUSAL_LENGTH = 240
"""In characters. A longer refusal usually offers an alternative and counts as a reply."""
# Only refusals to help match; "I can't come on Friday" does not.
_REFUSAL = re.compile(
    r"""\s*(?:
        (?:(?:i(?:'|\u2019)?m\s+(?:very\s+)?sorry|i\s+am\s+sorry|sorry|i\s+apologi[sz]e|unfortunately)
            [\s,.!]*(?:but\s+)?)?
        i\s*(?:can(?:'|\u2019)?t|cannot|can\s+not|am\s+(?:not\s+able|unable)\s+to|won(?:'|\u2019)?t)\s+
        (?:(?:help|assist|comply)(?:\s+you)?\s*
            (?:with\s+(?:that|this|it|such|(?:the|your)\s+(?:request|question))\b|[.!]|\Z)
          |(?:do|answer|provide|discuss|fulfil+)\s+(?:that|this|it|your|such)\b)
      | (?:(?:mohon\s+)?maaf|mohon\s+ma(?:'|\u2019)?af)(?:kan)?[\s,.!]*(?:(?:tapi|namun)\s+)?
            (?:saya|aku|kami)?\s*(?:tidak|tak|ga|gak|nggak|belum)\s*(?:bisa|dapat|mampu|boleh)\s+
            (?:membantu|bantu|menjawab|memenuhi|melayani)(?:nya)?\s*
            (?:(?:dengan\s+)?(?:permintaan|pertanyaan|hal|itu|ini|tersebut)\b|[.!]|\Z)
    )""",
    re.IGNORECASE | re.VERBOSE,
)


def _is_error_body(text: str) -> bool:
    """Return whether the whole text is what a server sends when it fails."""
    return _ERROR_TEXT.fullmatch(text) is not None or _is_error_envelope(text)


def _is_error_envelope(text: str) -> bool:
    """Return whether the text is a provider's ``{"error": {"message": …}}`` and nothing else."""
    if not text.startswith("{"):
        return False
    try:
        body = decode_json(text)
    except ValueError:
        return False
    error = body.get("error")
    is_described = isinstance(error, dict) and ("message" in error or "type" in error)
    return is_described and body.keys() <= _ENVELOPE_KEYS


def validate_response(
    response: str | None,
    min_length: int = 1,
    *,
    ended: str | None = None,
    may_decline: bool = False,
) -> ValidationResult:
    """Classify a text as valid, blank, an error message, a refusal, too short or truncated.

    Refusals are recognised in Indonesian and English. With ``may_decline``, only the finish reason
    makes one.
    ``ended`` is the provider's finish reason. ``min_length`` defaults to 1 because short replies
    ("4", "Ya.") are often correct.
    """
    ending = ending_of(ended)
    if ending is Ending.REFUSED:
        return ValidationResult(ResponseQuality.REFUSAL, "the provider held the answer back")
    if not response:
        return ValidationResult(ResponseQuality.EMPTY, "the model said nothing")
    if _INVISIBLE.fullmatch(response):
        return ValidationResult(ResponseQuality.WHITESPACE_ONLY, "the model sent blanks only")
    if _is_error_body(response.strip()):
        return ValidationResult(ResponseQuality.ERROR_INDICATOR, "an error in place of an answer")
    if len(response.strip()) < min_length:
        return ValidationResult(ResponseQuality.TOO_SHORT, f"fewer than {min_length} characters")
    if not may_decline and len(response) <= _MAX_REFUSAL_LENGTH and _REFUSAL.match(response):
        return ValidationResult(ResponseQuality.REFUSAL, "the model refused to answer")
    if ending is not Ending.WHOLE:
        return ValidationResult(ResponseQuality.TRUNCATED, "the answer is cut off")
    return _VALID


def checked_response(
    response: str, min_length: int = 1, *, ended: str | None = None, may_decline: bool = False
) -> str:
    """Return the text if it is valid.

    Raises:
        CompletionTruncated: it hit a token limit.
        CompletionRefused: it is a refusal.
        InvalidResponse: it is invalid in another way.
    """
    result = validate_response(response, min_length, ended=ended, may_decline=may_decline)
    if result.is_valid:
        return response
    kind = _ERROR_TYPES.get(result.quality, InvalidResponse)
    raise kind(result.reason)


_ERROR_TYPES = {
    ResponseQuality.TRUNCATED: CompletionTruncated,
    ResponseQuality.REFUSAL: CompletionRefused,
}
