"""Daily and monthly report totals."""
