"""The ``ai-platform`` command.

Its names are internal unless docs/public-interface.md lists them.
"""
