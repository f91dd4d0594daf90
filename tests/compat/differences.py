"""The one list of what a release's program or scenarios see differently today.

`test_behaviour.py` fails on a difference that is not listed, and on an entry that no longer holds.
Name each entry in docs/api/changes.md too.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field


@dataclass(frozen=True, kw_only=True)
class Difference:
    """An intended difference. It has either ``corrects`` or ``restored_by``."""

    release: str
    case: str
    """A key in ``frozen/results/<release>.json``, or a scenario's ``file: title``."""
    now: object
    """What the program sees today, or the list of a scenario's unmet expectations."""
    corrects: str = ""
    """Why the release's result was wrong."""
    restored_by: Mapping[str, str] = field(default_factory=dict)
    """The settings under which the release's result returns."""


_STUCK_WITH_STAFF = "A chat stayed with staff, unanswered, after its model worked again."

DIFFERENCES = (
    Difference(
        release="0.5.0",
        case="outage: reasons of hand-overs",
        now=["model_key_invalid"],
        corrects="A customer was told that staff would answer, and no program called them.",
    ),
    Difference(
        release="0.5.0",
        case="payment_methods: By transfer, from hello to delivered, after a rejected proof",
        now=[
            "step 4: the reply lacks 'Cara bayar: transfer bank'",
            "step 7: the reply lacks '1234567890'",
            "step 7: the reply lacks 'foto buktinya'",
        ],
        corrects="A yes with a way to pay that the recap had offered placed no order.",
    ),
    Difference(release="0.4.0", case="outage: owner", now="paused", corrects=_STUCK_WITH_STAFF),
    Difference(release="0.4.0", case="outage: pauses", now=1, corrects=_STUCK_WITH_STAFF),
    Difference(
        release="0.4.0",
        case="imports: row with a sale price",
        now={"price": 50_000, "current_price": 30_000},
        restored_by={"IMPORT_DETECTS_SALE_PRICES": "false"},
    ),
    Difference(
        release="0.4.0",
        case="imports: row priced 0 is for sale",
        now=False,
        corrects="Goods whose 0 meant that they had no price yet were given away.",
    ),
    Difference(
        release="0.4.0",
        case="jobs: refusal",
        now=["job.completed", "COMPLETED", "I'm sorry, but I can't help with that request."],
        restored_by={"JOB_REFUSAL_IS_RESULT": "false"},
    ),
)
