"""Write and read JSON. Dataclasses, ids, enums, times and decimals need no conversion."""

from typing import Any, Final

import msgspec

from shared.kernel.exact import json_number


def _plain_text(value: object) -> str:
    if isinstance(value, str):  # a subclass, such as `Detail`
        return str(value)
    raise TypeError(f"{type(value).__name__} is no JSON value")


_ENCODER: Final = msgspec.json.Encoder(enc_hook=_plain_text, decimal_format=json_number)
_DECODER: Final = msgspec.json.Decoder()


def encode_json(value: object) -> bytes:
    """Return compact JSON. A time in UTC ends in ``Z``."""
    return _ENCODER.encode(value)


def decode_json(text: bytes | str) -> Any:
    """Raises `ValueError` for what is not JSON, also for NaN and for endless nesting."""
    try:
        return _DECODER.decode(str(text) if isinstance(text, str) else text)
    except RecursionError as error:
        raise ValueError("JSON is nested too deeply") from error
