"""The health of each shop's models: the problems that follow from what is stored."""

from collections import defaultdict
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from datetime import date, timedelta
from typing import Any, Final

from sqlalchemy import Row, func, select, update
from sqlalchemy.ext.asyncio import AsyncConnection

from shared.health.model_texts import ModelTexts, texts_in
from shared.health.problems import ModelFault, ModelRole, Problem, ProblemKind, Severity, Wording
from shared.kernel.ids import TenantId
from shared.persistence.tables import model_health, tenants

RETIREMENT_ADVICE: Final = timedelta(days=90)
"""How long before its retirement a model is first reported."""
_RETIREMENT_WARNING: Final = timedelta(days=14)
_KEY_FAULTS: Final = (ModelFault.NO_CREDIT, ModelFault.KEY_REJECTED)
_HAS_FAULT: Final = model_health.c.fault.is_not(None)
_NOTABLE: Final = (
    select(model_health)
    .join(tenants, tenants.c.id == model_health.c.tenant_id)
    .where(tenants.c.status == "active")
    .where(_HAS_FAULT | model_health.c.retires_on.is_not(None))
)


@dataclass(frozen=True, slots=True, kw_only=True)
class ModelFailure(Problem):
    """A model that its provider, or the shop's budget, keeps from answering."""

    fault: ModelFault
    role: ModelRole = ModelRole.CHAT
    is_platform_model: bool = False
    successor: str | None = None

    def _usual_wording(self, language: str) -> Wording:
        texts = texts_in(language)
        title = texts.faults[self.fault].format(name=self.name)
        is_outage = self.kind.severity is Severity.OUTAGE
        effect = texts.outage if is_outage else texts.stand_ins[self.role]
        return Wording(title, effect, self._action(texts))

    def _action(self, texts: ModelTexts) -> str:
        if self.fault is ModelFault.GONE:
            return texts.replacement(self.successor)
        if self.is_platform_model and self.fault in _KEY_FAULTS:
            return texts.ask_operator
        return texts.remedies[self.fault]


@dataclass(frozen=True, slots=True, kw_only=True)
class ModelRetirement(Problem):
    """A model near or past the day on which its provider switches it off."""

    day: date
    is_past: bool = False
    successor: str | None = None

    def _usual_wording(self, language: str) -> Wording:
        texts = texts_in(language)
        title = texts.retired if self.is_past else texts.retires
        return Wording(
            title.format(name=self.name, day=self.day),
            texts.retirement,
            texts.replacement(self.successor),
        )


async def read_model_problems(
    connection: AsyncConnection, today: date
) -> Mapping[TenantId, list[Problem]]:
    """Return the problems of every active shop's models. Needs the sweeper role."""
    problems: dict[TenantId, list[Problem]] = defaultdict(list)
    for row in await connection.execute(_NOTABLE):
        problems[row.tenant_id].extend(_problems_of(row, today))
    return dict(problems)


async def request_model_check(connection: AsyncConnection, tenant_id: TenantId) -> None:
    """Have the shop's failing models probed at once."""
    failing = update(model_health).filter_by(tenant_id=tenant_id).where(_HAS_FAULT)
    await connection.execute(failing.values(check_at=func.platform_now()))


def _failure_kind(fault: ModelFault, *, is_outage: bool) -> ProblemKind:
    if fault is ModelFault.UNREACHABLE:
        return ProblemKind.MODEL_UNREACHABLE if is_outage else ProblemKind.MODEL_BYPASSED
    return ProblemKind.MODEL_OUTAGE if is_outage else ProblemKind.MODEL_FAILING


def _problems_of(row: Row[Any], today: date) -> Iterator[Problem]:
    owner = "the platform's" if row.is_platform_model else "its own"
    subject = f"on {owner} configuration"
    if row.fault is not None:
        fault = ModelFault(row.fault)
        yield ModelFailure(
            _failure_kind(fault, is_outage=row.is_outage),
            row.model,
            f"{subject}, since {row.failing_since:%Y-%m-%d %H:%M} UTC",
            fault=fault,
            role=ModelRole(row.role),
            is_platform_model=row.is_platform_model,
            successor=row.successor,
        )

    if row.retires_on is None or row.fault == ModelFault.GONE:
        return
    left = row.retires_on - today
    if left <= RETIREMENT_ADVICE:
        yield ModelRetirement(
            ProblemKind.MODEL_RETIRING if left <= _RETIREMENT_WARNING else ProblemKind.MODEL_OLD,
            row.model,
            subject,
            day=row.retires_on,
            is_past=row.retires_on <= today,
            successor=row.successor,
        )
