"""A shop's WhatsApp channels and their secrets."""
