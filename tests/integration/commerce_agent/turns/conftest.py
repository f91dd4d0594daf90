"""The fixtures of the conversation tests."""

from tests.integration.commerce_agent.conversations.conftest import desk, house  # noqa: F401
