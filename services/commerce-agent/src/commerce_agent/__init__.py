"""The shop's domain, and the worker that runs its sales agent.

Its names are internal unless docs/public-interface.md lists them.
"""
