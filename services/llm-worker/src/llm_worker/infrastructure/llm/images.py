"""Removal of images from prompts for models without vision."""

from langchain_core.messages import BaseMessage

from llm_worker.domain.entities.llm_config import LLMConfig


def messages_for_model(config: LLMConfig, messages: list[BaseMessage]) -> list[BaseMessage]:
    """Return the messages, reduced to text if the model does not accept images."""
    if config.sees_images or all(isinstance(message.content, str) for message in messages):
        return messages
    return [
        message
        if isinstance(message.content, str)
        else message.model_copy(update={"content": message.text})
        for message in messages
    ]
