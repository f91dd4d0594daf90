"""The choice of the second model that checks a shop's AI replies."""

from commerce_agent.application.services.tenants import TenantService
from gateway.application.services.llm.configs import LLMConfigs
from llm_worker.domain.repositories.llm_config_repository import LLMConfigNotFound
from shared.kernel.errors import Detail, Invalid
from shared.kernel.ids import TenantId


class BadCheckingModel(Invalid):
    code = "bad_checking_model"
    message = "This model cannot check replies."


async def choose_checking_model(
    tenants: TenantService, models: LLMConfigs, tenant_id: TenantId, name: str | None
) -> None:
    """Switch the check on with the named model configuration, or off with ``None``.

    Raises:
        BadCheckingModel: the shop has no such active model, or it is the offline model.
    """
    if name is not None:
        try:
            config = await models.get(tenant_id, name)
        except LLMConfigNotFound as error:
            raise BadCheckingModel(
                Detail("There is no active model named %(name)s.", name=name)
            ) from error
        if not config.provider.is_remote:
            raise BadCheckingModel("The offline demo model cannot check replies.")
    await tenants.set_checking_model(tenant_id, name)
