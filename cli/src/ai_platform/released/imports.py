"""The check of a header's fields, which the import pipeline now makes itself."""

from collections.abc import Iterable

from commerce_agent.application.services.imports.field_names import Columns
from commerce_agent.application.services.imports.header import MissingColumn
from shared.kernel.errors import Detail


def require(self: Columns, found: Iterable[str], *needed: str) -> None:
    """Raise `MissingColumn` for the first required field that the header lacks."""
    present = {self._field_by_alias.get(word) for word in found}
    for name in needed:
        if name not in present:
            raise MissingColumn(
                Detail("the first row names no column %(name)s", name=repr(name)), column=name
            )
