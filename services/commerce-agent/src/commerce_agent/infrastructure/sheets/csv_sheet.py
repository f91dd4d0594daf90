"""Earlier import paths of the CSV reader."""

from commerce_agent.infrastructure.imports.csv_reader import FORMULA_SIGNS
from commerce_agent.infrastructure.sheets.header import PlainSheet as CsvSheet

__all__ = ["FORMULA_SIGNS", "CsvSheet"]
