"""Import and export of catalogues and customer lists."""
