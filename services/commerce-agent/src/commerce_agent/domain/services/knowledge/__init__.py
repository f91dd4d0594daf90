"""Rules for splitting, indexing and ranking the shop's knowledge."""
