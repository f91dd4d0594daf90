"""Follow-ups in the console: in a chat, and their settings."""
