"""Selection of the models to try for a prompt, in fallback order."""

from collections.abc import Callable, Iterable, Mapping
from typing import TypeAlias

from llm_worker.domain.entities.llm_config import LLMConfig
from llm_worker.domain.repositories.llm_config_repository import LLMConfigNotFound
from llm_worker.domain.value_objects.prices import Prices, TokenUsage
from shared.kernel.errors import Detail, Invalid

PriceList: TypeAlias = Callable[[LLMConfig], Prices]

_TYPICAL_OUTPUT_TOKENS = 500
_CHARACTERS_PER_TOKEN = 3
"""A conservative estimate for Indonesian and English, used to check context windows."""


class NoModelFits(Invalid):
    code = "llm_prompt_too_large"
    message = "The prompt is too large for every active model."


def estimated_tokens(texts: Iterable[str]) -> int:
    """Return a conservative token estimate of these texts, for `select_models`."""
    return sum(map(len, texts)) // _CHARACTERS_PER_TOKEN + 1


def select_models(
    requested: str,
    by_name: Mapping[str, LLMConfig],
    *,
    prompt_tokens: int = 0,
    price_list: PriceList | None = None,
) -> tuple[LLMConfig, ...]:
    """Return the requested model and its fallbacks that are active and fit the prompt.

    If none qualifies, return the cheapest active remote model that fits, so that deactivating a
    model does not fail requests. The offline model is never chosen this way. Unknown fallback names
    are skipped.

    ``by_name`` holds the tenant's and the platform's models, including inactive ones. Without a
    ``price_list`` only their configured prices are known.

    Raises:
        LLMConfigNotFound: no model has the requested name.
        NoModelFits: no model qualifies.
    """
    wanted = by_name.get(requested)
    if wanted is None:
        raise LLMConfigNotFound(Detail("There is no model named %(name)s", name=requested))
    chain = [wanted, *(by_name[name] for name in wanted.fallbacks if name in by_name)]
    usable = [config for config in chain if _is_usable(config, prompt_tokens)]
    if usable:
        return tuple(usable)
    candidates = [
        config
        for config in by_name.values()
        if config.provider.is_remote and _is_usable(config, prompt_tokens)
    ]
    if not candidates:
        raise NoModelFits(prompt_tokens=prompt_tokens)
    return (min(candidates, key=lambda config: _price_of(config, prompt_tokens, price_list)),)


def _is_usable(config: LLMConfig, prompt_tokens: int) -> bool:
    return config.active and config.fits(prompt_tokens)


def _price_of(
    config: LLMConfig, prompt_tokens: int, price_list: PriceList | None
) -> tuple[bool, int, str]:
    """Return a sort key by the estimated cost of a call. Models without a price sort last."""
    prices = config.own_prices if price_list is None else price_list(config)
    cost = prices.cost_nanos(TokenUsage(prompt_tokens, _TYPICAL_OUTPUT_TOKENS))
    return not prices.is_known, cost, config.name
