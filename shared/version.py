"""The version of the distribution. The build reads it from here."""

from datetime import date

VERSION = "0.9.0"
RELEASE_DATE = date(2027, 1, 9)
"""Change it with the version: the warning about an old release counts from it."""
