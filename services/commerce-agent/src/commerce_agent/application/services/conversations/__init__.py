"""Conversations: staff replies, the inbox, hand-over and return to the AI."""
