"""Text extraction from files and web pages."""
