"""Bank lines: payments keep their `links` right, and `matching` books payments from them."""
