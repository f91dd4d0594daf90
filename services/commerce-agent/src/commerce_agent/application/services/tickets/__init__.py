"""Tickets, boards and ticket templates."""
