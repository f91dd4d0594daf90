"""The errors of a channel."""

from shared.kernel.errors import Conflict, Invalid, NotFound


class ChannelNotFound(NotFound):
    code = "channel_not_found"
    message = "There is no such channel."


class NumberDeleted(Conflict):
    code = "number_deleted"
    message = "The number of this chat was deleted, so nothing can be sent from it."


class ChannelNameTaken(Conflict):
    code = "channel_name_taken"
    message = "Another channel of this shop has this name."


class BadChannel(Invalid):
    code = "bad_channel"
    message = "The channel settings are not valid."
