"""The owner's choices for the public catalogue."""

from dataclasses import dataclass

from commerce_agent.domain.value_objects.ids import ProductId
from commerce_agent.domain.value_objects.text import optional_line


@dataclass(frozen=True, slots=True, kw_only=True)
class StorefrontSettings:
    """The public catalogue's logo, place and order. Raises `BadText`."""

    logo: str = ""
    """A path in the media store."""
    city: str = ""
    """If empty, the page shows the city that the shop's address names."""
    shows_address: bool = False
    """True if the owner has chosen to show her whole address. It is often her home."""
    first_products: tuple[ProductId, ...] = ()
    """They are listed before all others, in this order."""

    def __post_init__(self) -> None:
        object.__setattr__(self, "city", optional_line(self.city, field="city"))
        object.__setattr__(self, "first_products", tuple(dict.fromkeys(self.first_products)))
