"""The messenger's statement that takes a send slot, as plain SQL text."""

from sqlalchemy import bindparam, text
from sqlalchemy.dialects.postgresql import INTERVAL

from messenger.infrastructure.send_sql import SLOT_CTES, SLOT_WAIT

TAKE_SLOT = text(f"WITH {SLOT_CTES} {SLOT_WAIT}").bindparams(bindparam("gap", type_=INTERVAL))
