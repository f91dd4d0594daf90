"""Set-ups and fault injection for the fault tests."""
