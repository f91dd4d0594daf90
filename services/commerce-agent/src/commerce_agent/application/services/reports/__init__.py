"""Shop reports and their export."""
