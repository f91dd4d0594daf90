"""The HTTP service: webhooks, the REST API and the console.

Its names are internal unless docs/public-interface.md lists them.
"""
