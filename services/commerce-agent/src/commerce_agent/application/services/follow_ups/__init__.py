"""Follow-ups: scheduled messages, basket reminders, stock alerts and rating questions."""
