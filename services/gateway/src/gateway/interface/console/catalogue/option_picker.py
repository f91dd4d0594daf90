"""The fields with which staff choose the options of an order's rows."""

import json
from typing import Literal

from pydantic import Json

from commerce_agent.domain.services.catalogue.option_choice import OptionRequest
from gateway.interface.console.forms import FormModel


class OptionFields(FormModel):
    option: list[Json[tuple[int, str, str]] | Literal[""]] = []
    """Row, group and choice; empty where nothing is chosen."""
    option_count: list[Json[tuple[int, str, str, int]]] = []
    """The same with a count, which applies only while ``option`` has that choice."""

    def options_of(self, row: int) -> list[OptionRequest]:
        counts = {counted[:3]: counted[3] for counted in self.option_count}
        chosen = (value for value in self.option if value)
        return [
            OptionRequest(choice, group, counts.get((row, group, choice), 1))
            for position, group, choice in chosen
            if position == row
        ]

    def option_values(self) -> dict[str, list[str]]:
        """Return these fields as the form sends them."""
        return {
            "option": [json.dumps(chosen) for chosen in self.option if chosen],
            "option_count": [json.dumps(counted) for counted in self.option_count],
        }
