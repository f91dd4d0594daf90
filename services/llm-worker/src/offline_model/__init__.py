"""The rule-based demo model. All of it is internal: see docs/public-interface.md."""
