"""The turn engine, which runs the AI's replies."""
