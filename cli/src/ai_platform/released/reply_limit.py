"""The limit on replies by which releases up to 0.5.0 recognised a loop."""

from datetime import timedelta
from typing import Final

MAX_REPLIES_PER_WINDOW: Final = 12
REPLY_LIMIT_WINDOW: Final = timedelta(minutes=10)
