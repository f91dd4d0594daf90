"""The supported model providers."""

from enum import StrEnum


class ProviderType(StrEnum):
    """A kind of model API. Values are used in the database and the REST API."""

    OPENAI = "openai"
    ANTHROPIC = "anthropic"
    OPENAI_COMPATIBLE = "openai_compatible"
    OFFLINE = "offline"
    """The rule-based demo model: no network, no key, no cost."""
    SCRIPTED = "scripted"
    """For tests only; the factory refuses it unless a script was given."""

    @property
    def is_openai(self) -> bool:
        return self is ProviderType.OPENAI

    @property
    def is_anthropic(self) -> bool:
        return self is ProviderType.ANTHROPIC

    @property
    def is_offline(self) -> bool:
        return self is ProviderType.OFFLINE

    @property
    def is_scripted(self) -> bool:
        return self is ProviderType.SCRIPTED

    @property
    def is_remote(self) -> bool:
        """True if calls go over the network."""
        return self not in (ProviderType.OFFLINE, ProviderType.SCRIPTED)

    @property
    def is_self_hosted(self) -> bool:
        """True if the provider has no fixed address and may need no key."""
        return self.is_remote and self.own_base_url is None

    @property
    def own_base_url(self) -> str | None:
        """The provider's official address, or ``None`` if it has none."""
        return _OWN_BASE_URLS.get(self)

    @property
    def own_key_variable(self) -> str | None:
        """The environment variable with this provider's key, which is sent to no other host."""
        return _OWN_KEY_VARIABLES.get(self)


Provider = ProviderType

_OWN_BASE_URLS = {
    ProviderType.OPENAI: "https://api.openai.com/v1",
    ProviderType.ANTHROPIC: "https://api.anthropic.com",
}
_OWN_KEY_VARIABLES = {
    ProviderType.OPENAI: "OPENAI_API_KEY",
    ProviderType.ANTHROPIC: "ANTHROPIC_API_KEY",
}
