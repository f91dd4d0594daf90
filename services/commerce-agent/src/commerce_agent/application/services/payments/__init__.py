"""Payment accounts, links, status checks, refunds and reconciliation."""
