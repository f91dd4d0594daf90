"""The checks that run after a test, and the data that tests them."""
