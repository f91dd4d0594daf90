"""The set-up link, its checklist, and the pages that the checklist leads to."""
