"""Earlier import paths of the workbook reader."""

from commerce_agent.infrastructure.imports.xlsx_archive import MAX_UNPACKED_BYTES as MOST_UNPACKED
from commerce_agent.infrastructure.sheets.header import PlainSheet as XlsxSheet

__all__ = ["MOST_UNPACKED", "XlsxSheet"]
