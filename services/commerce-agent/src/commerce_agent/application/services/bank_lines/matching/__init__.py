"""Storing bank lines, and matching them with orders and recorded entries."""
