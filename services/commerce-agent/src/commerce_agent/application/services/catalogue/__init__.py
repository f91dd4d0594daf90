"""Products, variants, prices and stock levels."""
