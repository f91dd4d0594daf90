"""Functions and constructors that a release offered and the platform itself no longer uses.

They are reached only through the alias table, and may import any package.
"""
