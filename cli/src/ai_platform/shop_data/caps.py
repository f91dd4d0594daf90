"""The operator's monthly caps on what shops spend on the platform's models."""

from decimal import Decimal, InvalidOperation
from typing import Final

from sqlalchemy import delete
from sqlalchemy.dialects.postgresql import insert

from ai_platform.errors import CommandFailed
from ai_platform.targets import Target
from commerce_agent.infrastructure.persistence.tenants.queries import SqlTenantQueries
from llm_worker.infrastructure.persistence.tables import llm_caps
from shared.health.models import ModelFailure
from shared.health.problems import ModelFault, Problem
from shared.kernel.ids import new_id
from shared.persistence.database import SystemRole, system_transaction

_NO_LIMIT: Final = "none"
_DEFAULT: Final = "default"
_MAX_DOLLARS: Final = 1_000_000


async def set_cap(target: Target, amount: str, slug_or_id: str | None) -> str:
    """Set a shop's cap, or without a shop the default cap. Return what now applies.

    Raises:
        CommandFailed, TenantNotFound: nothing is changed.
    """
    if slug_or_id == "":
        raise CommandFailed("--shop is empty. Name a shop, or leave it out to set the default.")
    follows_default = amount == _DEFAULT and slug_or_id is not None
    dollars = None if follows_default or amount == _NO_LIMIT else _read_dollars(amount)
    limit = {"cost_nanos_per_month": None if dollars is None else int(dollars.scaleb(9))}

    async with target.open() as database:
        shop = await SqlTenantQueries(database).named(slug_or_id) if slug_or_id else None
        tenant_id = shop.id if shop else None
        save = insert(llm_caps).values(id=new_id(), tenant_id=tenant_id, **limit)
        async with system_transaction(database, SystemRole.OPERATOR) as connection:
            await connection.execute(
                delete(llm_caps).filter_by(tenant_id=tenant_id)
                if follows_default
                else save.on_conflict_do_update(index_elements=["tenant_id"], set_=limit)
            )

    who = shop.slug if shop else "Each shop without a cap of its own"
    if follows_default:
        return f"{who} has the default cap."
    spending = "any amount" if dollars is None else f"US${dollars.normalize():f} a month"
    return f"{who} may spend {spending} on the platform's models."


def action_for_operator(problem: Problem) -> str | None:
    """Return the advice that replaces the owner's, if the problem is a cap."""
    is_cap = isinstance(problem, ModelFailure) and problem.fault is ModelFault.CAP_REACHED
    return "To raise it, run: ai-platform shops cap AMOUNT --shop SLUG" if is_cap else None


def _read_dollars(amount: str) -> Decimal:
    try:
        dollars = Decimal(amount)
        if 0 <= dollars <= _MAX_DOLLARS and dollars == round(dollars, 9):
            return abs(dollars)
    except InvalidOperation:
        pass
    raise CommandFailed(
        f"The cap must be US dollars from 0 to {_MAX_DOLLARS:,}, such as 5 or 2.50, or"
        f" {_NO_LIMIT}. With --shop it can also be {_DEFAULT}. For example: ai-platform shops cap 5"
        " --shop kopi-senja"
    )
