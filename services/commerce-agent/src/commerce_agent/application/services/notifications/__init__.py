"""Notifications to customers, and their templates."""
