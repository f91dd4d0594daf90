"""The statement by which the platform's downtime and a restore hold ``heard_until`` back."""


def hold_back_sql(since: str) -> str:
    """Build the update of every real, linked number. ``since`` is the SQL for a time."""
    return f"""
        UPDATE channels
        SET heard_until = least(heard_until, {since}), reconnected_at = NULL, version = version + 1
        WHERE active AND kind <> 'simulator' AND (phone IS NOT NULL OR state = 'working')
        """  # noqa: S608 - callers pass a placeholder
