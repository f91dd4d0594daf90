"""Fixtures of the conversation tests."""

from tests.support.commerce.chat import chat_env as chat_env
from tests.support.commerce.chat import waha_env as waha_env
