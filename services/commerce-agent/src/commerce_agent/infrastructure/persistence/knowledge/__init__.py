"""SQL storage and search for the shop's knowledge."""
