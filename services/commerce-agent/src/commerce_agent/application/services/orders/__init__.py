"""The order life cycle and stock reservations."""
