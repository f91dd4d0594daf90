"""The rules of the SPIN model, and the bugs that can be switched on in it."""

from dataclasses import dataclass

TURN = ("SEND=0",)

CALM = ("CRASHES=0", "STALLS=0")

ALONE = ("WORKERS=1", "STAFF=0", "REVOKE=0")
MODES = (*CALM, "MODES=1", "WORKERS=1", "MESSENGERS=1", "LIES=0")

EVERYTHING_ENDED = "!(q_ex)"

EVERY_BUBBLE_ENDED = "((s[k].st>=4)&&!(s[k].row))"

NOTHING_DUE_DELETED = "((((stored&~(answered))&~(revoked))==0)||(owner!=0))"

NOTHING_UNANSWERED = "((owner!=0)||((((stored&~(revoked))&~(staffans))&~(covered))==0))"

EFFECT_ONCE = "!(eff)"

CALLS_IN_ORDER = "(s[j].calls==0)"


@dataclass(frozen=True)
class Case:
    """A run of the checker; ``breaks`` is the promise that it finds broken, ``None``: none."""

    name: str
    options: tuple[str, ...]
    breaks: str | None = None
    livelock: bool = False

    def __str__(self) -> str:
        return self.name


RULES = (
    Case("RETURN", TURN, NOTHING_DUE_DELETED),
    Case("MODE", MODES, "!(chosen)"),
    Case("STOP", MODES, "!(chosen)"),
    Case("CANCEL", CALM, NOTHING_UNANSWERED),
    Case("JOURNAL", TURN, EFFECT_ONCE),
    Case("ROWID", TURN, NOTHING_DUE_DELETED),
    Case("LOCK", CALM, "((s[i].cov&~(revoked))!=0)"),
    Case("DISC", (*TURN, "NM=3"), "(t_disc<=1)"),
    Case("CLAIMNO", (*ALONE, "KIND=1"), EVERY_BUBBLE_ENDED),
    Case("CLAIMNO", (*ALONE, "KIND=1", "FIX_STATEONLY=1"), CALLS_IN_ORDER),
    Case("LATE", ALONE, CALLS_IN_ORDER),
    Case("SENDING", ALONE, EVERY_BUBBLE_ENDED),
    Case("EFFOWNER", (*TURN, "CHECK_EFFOWNER=1"), "(owner==0)"),
    Case("REPOST", (*TURN, "HINTS=1", "HINTFAULTS=1"), EVERYTHING_ENDED),
    Case("ECHO", (*ALONE, "KIND=1", "ECHO=1", "LIES=2", "CRASHES=0"), CALLS_IN_ORDER),
    Case("PUB", (*TURN, "HINTS=1", "FIX_REPOST=0", "CRASHES=0"), EVERYTHING_ENDED),
    Case("PICK", (*CALM, "REVOKE=0", "STAFF=0"), "non-progress cycle", livelock=True),
    Case("ATT", (*CALM, "ATTEMPTS=2", "KIND=1", "LIES=2"), "((crashes+stalls)>=2)"),
    Case("DEAD", (*ALONE, "ATTEMPTS=2", "CRASHES=2"), EVERY_BUBBLE_ENDED),
)
"""Without one of them. REVOKE is not among them: there both readings are safe."""

BUGS = (
    Case("NOGEN", TURN, NOTHING_DUE_DELETED),
    Case("NOFENCE", TURN, "((s[j].st==6)||!((s[j].cov&rd)))"),
    Case("OWNERATCOMMIT", CALM, "((owner==0)&&(oepoch==s[i].oep))"),
    Case("EARLYDELETE", TURN, NOTHING_UNANSWERED),
    Case("NOKEY", TURN, EFFECT_ONCE),
    Case("BLINDRESEND", CALM, "((s[i].calls==0)||((0&&s[i].resent)&&(s[i].calls==1)))"),
    Case("LEASEFOREVER", TURN, "non-progress cycle", livelock=True),
)
