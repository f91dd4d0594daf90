"""A shop with a channel, a scripted agent, and hands that do the worker's work step by
step, so that a test decides what happens when."""

from tests.support.commerce.chat import chat_env as chat_env
from tests.support.commerce.chat import waha_env as waha_env
