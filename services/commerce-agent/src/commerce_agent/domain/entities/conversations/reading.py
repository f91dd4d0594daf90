"""When a model reads a chat for proposals, for how it ended, or for a lost sale."""

from datetime import datetime, timedelta

from commerce_agent.domain.entities.conversations.base import ChatBase, earliest


class ReadingState(ChatBase):
    """The part of `Conversation` that says what is still to be read."""

    reading_due_at: datetime | None = None
    """When the agent reads its new messages. Until it has, the chat's proposals are outdated."""
    is_reading_asked: bool = False
    """True from a request of staff until its reading ends. One side's messages are then enough."""
    failed_readings: int = 0
    """The number of readings in a row that came to no result."""
    backlog_since: datetime | None = None
    """Since when a pause or a failure has kept it unread. The next reading goes back that far."""
    personal_since: datetime | None = None
    """When a reading found it personal. It reaches no model until staff decide."""
    unchecked_since: datetime | None = None
    """The AI's first answer since staff, or the check of a quiet chat, last saw how it ends."""
    reads_ending: bool = False
    """True if its pending or last reading is that of a chat which the AI answered."""
    reviewed_at: datetime | None = None
    """The ``last_message_at`` at which it was last checked for a lost sale."""

    def await_reading(self, *, at: datetime) -> None:
        """Outdate its proposals. The time always changes, so that a running reading notices."""
        self.reading_due_at = at + timedelta.resolution if at == self.reading_due_at else at

    def ask_for_reading(self, *, at: datetime) -> None:
        self.await_reading(at=at)
        self.is_reading_asked = True
        self.reads_ending = False

    def choose_reading(self, *, of_ending: bool) -> None:
        self.reads_ending = of_ending

    def finish_reading(self) -> None:
        if self.reads_ending:
            self.mark_ending_checked()
        self.reading_due_at = None
        self.is_reading_asked = False
        self.failed_readings = 0
        self.backlog_since = None

    def fail_reading(self, *, max_count: int) -> None:
        self.failed_readings = min(self.failed_readings + 1, max_count)
        self.backlog_since = self.backlog_since or self.last_message_at

    def keep_backlog(self, *, now: datetime) -> None:
        """Note an overdue reading before it is moved, so that the next one goes back as far."""
        if self.reading_due_at is not None and self.reading_due_at < now:
            self.backlog_since = earliest(self.backlog_since, self.reading_due_at)

    def read_back_to(self, moment: datetime) -> None:
        """Have a pending reading go back to a message that it must not miss."""
        if self.reading_due_at is not None:
            self.backlog_since = earliest(self.backlog_since, moment)

    def pause_as_personal(self, *, at: datetime) -> None:
        self.personal_since = at

    def end_personal_pause(self) -> None:
        self.backlog_since = earliest(self.backlog_since, self.personal_since)
        self.personal_since = None

    def mark_ending_checked(self) -> None:
        self.unchecked_since = None

    def mark_reviewed(self) -> None:
        self.reviewed_at = self.last_message_at

    def _absorb_reading(self, gone: ReadingState) -> None:
        self.is_reading_asked |= gone.is_reading_asked
        self.reads_ending |= gone.reads_ending and self.reading_due_at is None
        self.reads_ending &= not self.is_reading_asked
        if gone.reading_due_at is not None:
            self.await_reading(
                at=min(gone.reading_due_at, self.reading_due_at or gone.reading_due_at)
            )
        self.failed_readings = max(self.failed_readings, gone.failed_readings)

        self.backlog_since = earliest(self.backlog_since, gone.backlog_since)
        self.personal_since = earliest(self.personal_since, gone.personal_since)
        self.unchecked_since = earliest(self.unchecked_since, gone.unchecked_since)
        if self.reviewed_at:
            self.reviewed_at = gone.reviewed_at and min(self.reviewed_at, gone.reviewed_at)
