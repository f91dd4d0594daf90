"""Routes for a shop's daily LLM budget."""

from typing import Annotated

from fastapi import APIRouter, Depends

from gateway.application.ports.llm_work import LLMUnitOfWorkFactory
from gateway.crm.dependencies import CallerTenant, Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.http.api_route import ApiRoute
from gateway.interface.schemas.llm.models import BudgetBody, BudgetResponse
from shared.kernel.ids import TenantId

router = APIRouter(prefix="/v1/llm-budget", tags=["models"], route_class=ApiRoute)


@router.get("")
async def get_llm_budget(
    tenant: Annotated[TenantId, Depends(CallerTenant(Scope.MODELS_READ))],
    open_models: Service[LLMUnitOfWorkFactory],
) -> BudgetResponse:
    """Get the daily LLM budget and today's usage."""
    async with open_models(tenant) as work:
        return BudgetResponse.of(await work.budget.get(), await work.budget.today())


@router.put("")
async def set_llm_budget(
    body: BudgetBody,
    tenant: Annotated[TenantId, Depends(CallerTenant(Scope.MODELS_WRITE))],
    open_models: Service[LLMUnitOfWorkFactory],
) -> BudgetResponse:
    """Replace the daily LLM budget. An omitted limit means unlimited."""
    async with open_models(tenant) as work:
        await work.budget.save(body.budget())
        response = BudgetResponse.of(await work.budget.get(), await work.budget.today())
        await work.commit()
    return response
