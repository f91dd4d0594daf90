"""The version of the distribution. The build reads it from here."""

VERSION = "0.4.0"
