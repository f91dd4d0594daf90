"""Writing help for staff: suggested replies, summaries, improved and translated text."""
