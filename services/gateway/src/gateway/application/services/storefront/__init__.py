"""The public catalogue of a shop."""
