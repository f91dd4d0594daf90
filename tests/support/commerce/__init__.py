"""Set-ups and helpers for tests of the commerce agent."""
