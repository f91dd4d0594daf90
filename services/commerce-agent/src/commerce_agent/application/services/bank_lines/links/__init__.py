"""The search for what a bank line stands for, and the links that follow from it."""
