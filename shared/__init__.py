import shared.compat  # noqa: F401 - keeps the names of earlier releases working
