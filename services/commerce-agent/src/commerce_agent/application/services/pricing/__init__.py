"""Prices orders and returns, in the caller's transaction."""
