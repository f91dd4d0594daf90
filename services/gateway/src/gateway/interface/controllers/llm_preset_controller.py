"""Route that lists the well-known model services that a configuration can use as `preset`."""

from fastapi import APIRouter, Depends

from gateway.crm.dependencies import CallerTenantOrPlatform
from gateway.domain.entities.api_key import Scope
from gateway.interface.http.api_route import ApiRoute
from gateway.interface.schemas.common import PageOf
from gateway.interface.schemas.llm.models import PresetResponse
from llm_worker.domain.value_objects.preset import Preset

router = APIRouter(prefix="/v1/llm-presets", tags=["models"], route_class=ApiRoute)


@router.get("", dependencies=[Depends(CallerTenantOrPlatform(Scope.MODELS_READ))])
async def list_llm_presets() -> PageOf[PresetResponse]:
    """List the LLM presets with the provider and base URL that each one sets."""
    return PageOf(data=[PresetResponse.of(preset) for preset in Preset])
