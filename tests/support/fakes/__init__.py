"""Fake servers and in-memory implementations."""
