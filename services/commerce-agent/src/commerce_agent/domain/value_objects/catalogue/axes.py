"""Variant axes, such as colour and size. A variant's place on them is in its attributes."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field

from commerce_agent.domain.value_objects.text import line
from shared.kernel import limits
from shared.kernel.errors import Detail, Invalid

MAX_AXES = 3
MAX_AXIS_VALUES = 100


class BadAxes(Invalid):
    code = "bad_axes"
    message = "The variant axes are not valid."


@dataclass(frozen=True, slots=True, kw_only=True)
class Axis:
    name: str
    """The name of an attribute of the product's variants."""
    values: tuple[str, ...]
    """In the owner's order."""
    images: Mapping[str, str] = field(default_factory=dict)
    """One of the product's images for each value that has its own."""


def validate_axes(axes: Sequence[Axis], images: Collection[str]) -> tuple[Axis, ...]:
    """Validate and normalize the axes of a product with these images.

    Raises `BadAxes`, `BadText`.
    """
    if len(axes) > MAX_AXES:
        raise BadAxes(Detail("a product has at most %(limit)s axes", limit=MAX_AXES))
    cleaned = tuple(_axis(each, images) for each in axes)
    _require_unique([each.name for each in cleaned])
    return cleaned


def fit_axes(
    axes: Sequence[Axis], attributes: Sequence[Mapping[str, str]], images: Collection[str]
) -> tuple[Axis, ...]:
    """Add the values that the variants' attributes use, and drop the images that are gone."""
    return tuple(
        Axis(
            name=axis.name,
            values=tuple(
                dict.fromkeys(filter(None, (*axis.values, *(a.get(axis.name) for a in attributes))))
            ),
            images={value: path for value, path in axis.images.items() if path in images},
        )
        for axis in axes
    )


def image_of(axes: Sequence[Axis], attributes: Mapping[str, str]) -> str | None:
    """Return the image of the variant with these attributes, if one of its values has one."""
    found = (axis.images.get(attributes.get(axis.name, "")) for axis in axes)
    return next(filter(None, found), None)


def axis_positions(axes: Sequence[Axis], attributes: Mapping[str, str]) -> list[int]:
    """Return the position of a variant's value on each axis, or the end if it has none."""
    return [(*axis.values, "").index(attributes.get(axis.name, "")) for axis in axes]


def _axis(axis: Axis, images: Collection[str]) -> Axis:
    name = line(axis.name, field="attribute name", max_length=limits.ATTRIBUTE_NAME)
    values = tuple(
        line(each, field="attribute", max_length=limits.ATTRIBUTE_VALUE) for each in axis.values
    )
    if not 1 <= len(values) <= MAX_AXIS_VALUES:
        raise BadAxes(
            Detail("%(name)s must have 1 to %(limit)s choices", name=name, limit=MAX_AXIS_VALUES)
        )
    _require_unique(values)
    if any(value not in values or path not in images for value, path in axis.images.items()):
        raise BadAxes("an axis can give only the product's own images to its own values")
    return Axis(name=name, values=values, images=dict(axis.images))


def _require_unique(names: Sequence[str]) -> None:
    folded = [name.casefold() for name in names]
    for position, name in enumerate(names):
        if folded[position] in folded[:position]:
            raise BadAxes(Detail("%(name)s appears twice", name=name))
