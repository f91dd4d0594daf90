"""Code that all services use.

Its names are internal unless docs/public-interface.md lists them.
"""
