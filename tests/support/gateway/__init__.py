"""Set-ups and helpers for tests of the gateway."""
