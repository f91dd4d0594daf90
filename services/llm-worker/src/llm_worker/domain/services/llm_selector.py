"""Which models are asked, and in which order."""

from collections.abc import Callable, Iterable, Mapping
from typing import TypeAlias

from llm_worker.domain.entities.llm_config import LLMConfig
from llm_worker.domain.repositories.llm_config_repository import LLMConfigNotFound
from llm_worker.domain.value_objects.prices import Prices, TokenUsage
from shared.kernel.errors import Invalid

PriceList: TypeAlias = Callable[[LLMConfig], Prices]

_USUAL_ANSWER_TOKENS = 500
_CHARACTERS_PER_TOKEN = 3
"""A cautious estimate for Indonesian and English, to tell which models take a prompt."""


class NoModelFits(Invalid):
    """No model that is active takes a prompt of this size."""

    code = "llm_prompt_too_large"
    message = "No model that is active takes a prompt of this size."


def estimated_tokens(texts: Iterable[str]) -> int:
    """How many tokens a prompt of these texts has at most, for `select_models`."""
    return sum(map(len, texts)) // _CHARACTERS_PER_TOKEN + 1


def select_models(
    requested: str,
    by_name: Mapping[str, LLMConfig],
    *,
    prompt_tokens: int = 0,
    price_list: PriceList | None = None,
) -> tuple[LLMConfig, ...]:
    """The requested model and its fallbacks in their order: those that are active and take a
    prompt of ``prompt_tokens``.

    When none of them is left, the cheapest active model that takes it, so that nobody's question
    need fail because one model was switched off. Models in this process are never taken that way:
    the demo model answers only who asks for it. A fallback that does not exist is passed over.

    ``by_name`` are the models of the tenant and the platform, the inactive ones too. Without a
    ``price_list`` only their own prices are known.

    Raises:
        LLMConfigNotFound: there is no model with the requested name.
        NoModelFits: nobody is left.
    """
    wanted = by_name.get(requested)
    if wanted is None:
        raise LLMConfigNotFound(f"There is no model named {requested}")
    chain = [wanted, *(by_name[name] for name in wanted.fallbacks if name in by_name)]
    able = [config for config in chain if _is_able(config, prompt_tokens)]
    if able:
        return tuple(able)
    rest = [
        config
        for config in by_name.values()
        if config.provider.is_remote and _is_able(config, prompt_tokens)
    ]
    if not rest:
        raise NoModelFits(prompt_tokens=prompt_tokens)
    return (min(rest, key=lambda config: _price_of(config, prompt_tokens, price_list)),)


def _is_able(config: LLMConfig, prompt_tokens: int) -> bool:
    return config.active and config.fits(prompt_tokens)


def _price_of(
    config: LLMConfig, prompt_tokens: int, price_list: PriceList | None
) -> tuple[bool, int, str]:
    """What the prompt and a usual answer would cost; models without a price come last."""
    prices = config.own_prices if price_list is None else price_list(config)
    cost = prices.cost_nanos(TokenUsage(prompt_tokens, _USUAL_ANSWER_TOKENS))
    return not prices.is_known, cost, config.name
