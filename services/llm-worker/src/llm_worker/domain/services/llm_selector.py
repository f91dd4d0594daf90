"""Selection of the models to try for a prompt, in fallback order."""

from collections.abc import Iterable, Mapping

from llm_worker.domain.entities.llm_config import LLMConfig
from llm_worker.domain.repositories.llm_config_repository import LLMConfigNotFound
from shared.kernel.errors import Detail, Invalid

_CHARACTERS_PER_TOKEN = 3
"""A conservative estimate for Indonesian and English, used to check context windows."""


class NoModelFits(Invalid):
    code = "llm_prompt_too_large"
    message = "The prompt is too large for the model and its fallbacks."


class ModelDeactivated(LLMConfigNotFound):
    code = "model_not_found"
    message = "The model is deactivated, and has no active fallback."


def estimated_tokens(texts: Iterable[str]) -> int:
    """Return a conservative token estimate of these texts, for `select_models`."""
    return sum(map(len, texts)) // _CHARACTERS_PER_TOKEN + 1


def select_models(
    requested: str, by_name: Mapping[str, LLMConfig], *, prompt_tokens: int = 0
) -> tuple[LLMConfig, ...]:
    """Return the requested model and its fallbacks that are active and fit the prompt.

    No other model stands in, because the prompt may be meant for a local one only. ``by_name``
    holds the tenant's and the platform's models, including inactive ones. Unknown fallback names
    are skipped.

    Raises:
        LLMConfigNotFound: no model has the requested name.
        ModelDeactivated: neither it nor a fallback is active.
        NoModelFits: the prompt fits none of the active ones.
    """
    wanted = by_name.get(requested)
    if wanted is None:
        raise LLMConfigNotFound(Detail("There is no model named %(name)s", name=requested))

    chain = [wanted, *(by_name[name] for name in wanted.fallbacks if name in by_name)]
    active = [config for config in chain if config.active]
    if not active:
        raise ModelDeactivated

    fitting = tuple(config for config in active if config.fits(prompt_tokens))
    if not fitting:
        raise NoModelFits(prompt_tokens=prompt_tokens)
    return fitting
