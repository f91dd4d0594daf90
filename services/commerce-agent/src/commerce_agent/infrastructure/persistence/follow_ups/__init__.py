"""SQL storage for follow-ups."""
