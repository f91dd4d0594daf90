"""The console's pages for products, their variants and options."""
