"""Setting up a shop in the browser: the first link, its model, numbers and playground."""
