"""The worker that sends WhatsApp messages.

Its names are internal unless docs/public-interface.md lists them.
"""
