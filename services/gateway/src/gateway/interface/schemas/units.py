"""The schemas of a selling unit and of a pack."""

from typing import Annotated

from pydantic import ConfigDict, Field

from commerce_agent.domain.value_objects.catalogue.units import MAX_STEPS, Pack, Unit
from gateway.interface.schemas.common import RequestBody
from shared.kernel import limits


class UnitBody(RequestBody):
    """A selling unit. Quantities and stock count its steps, and prices are those of one step."""

    model_config = ConfigDict(from_attributes=True, frozen=True)

    name: str = Field(default="", max_length=limits.UNIT_NAME, examples=["kg"])
    steps: int = Field(
        default=1,
        strict=True,
        ge=1,
        le=MAX_STEPS,
        description="The steps in a whole unit: 20 sells a kilo in 0.05 kg. It divides 1000.",
    )

    def unit(self) -> Unit:
        return Unit(self.name, self.steps)


ShownUnit = Annotated[
    UnitBody,
    Field(exclude_if=lambda unit: not unit.name, description="Absent if there is no unit."),
]


class PackBody(RequestBody):
    """The content of a pack: another variant of its product, whose stock and cost it shares."""

    model_config = ConfigDict(from_attributes=True)

    sku: str = Field(max_length=limits.SKU)
    count: int = Field(
        strict=True, ge=1, le=limits.PACK_COUNT, description="In steps of that variant's unit."
    )

    def pack(self) -> Pack:
        return Pack(self.sku, self.count)


ShownPack = Annotated[
    PackBody | None,
    Field(exclude_if=lambda pack: pack is None, description="Absent if it is not a pack."),
]
