"""An owner who sells from her phone, and keeps her books by cards, bank lines and cash."""
