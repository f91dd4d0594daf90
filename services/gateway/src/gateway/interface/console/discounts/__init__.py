"""The console's pages for vouchers, tax, an order's adjustments and refunds by item."""
