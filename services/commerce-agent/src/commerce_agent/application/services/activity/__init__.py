"""Undoing what staff and programs have decided about money, goods and cards."""
