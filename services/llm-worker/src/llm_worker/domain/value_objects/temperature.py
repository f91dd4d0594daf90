"""A model's sampling temperature."""

from dataclasses import dataclass

from shared.kernel.errors import Invalid


class InvalidTemperature(Invalid, ValueError):
    code = "invalid_temperature"
    message = "Temperature must be between 0.0 and 2.0."


@dataclass(frozen=True, slots=True)
class Temperature:
    """A temperature from 0.0 (most deterministic) to 2.0 (the highest that providers accept)."""

    value: float

    def __post_init__(self) -> None:
        if not 0.0 <= self.value <= 2.0:  # also refuses NaN
            raise InvalidTemperature

    def __float__(self) -> float:
        return float(self.value)
