"""Model clients, and the worker that runs LLM jobs.

Its names are internal unless docs/public-interface.md lists them.
"""
