"""The timers of an unpaid order's reminder and expiry, and the rules that postpone them."""
