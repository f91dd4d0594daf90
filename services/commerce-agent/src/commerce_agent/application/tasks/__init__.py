"""Queue task definitions, one module per feature. The handlers are in ``services``."""
