"""The fixtures of the conversation tests."""

from tests.integration.commerce_agent.conversations.conftest import chat_env, waha_env  # noqa: F401
