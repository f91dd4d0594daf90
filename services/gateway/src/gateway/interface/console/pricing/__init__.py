"""The console's pages for tax, an order's adjustments and refunds by item."""
