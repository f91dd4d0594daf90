"""The reasons for which a statement is refused. ``data['row']`` names the row, if there is one."""

from shared.kernel.errors import Invalid


class BadStatement(Invalid):
    code = "bad_statement"
    message = "This statement cannot be read."


class BrokenBalance(BadStatement):
    code = "broken_balance"
    message = "The balances of this statement do not follow from its lines."


class DirectionRequired(BadStatement):
    """``data['unknown_directions']`` has the words of ``data['direction_column']``.

    Without such a column, it has the `line_word` of each line that the balances leave open.
    """

    code = "direction_required"
    message = "This statement does not say whether its lines are money in or money out."


class InOtherAccount(Invalid):
    """``data['account_id']`` is that account, and ``data['count']`` the lines that it has."""

    code = "in_other_account"
    message = (
        "Lines of this file are already in another account, so their money could be recorded twice."
    )


class OppositeDirection(Invalid):
    """``data['account_id']`` is the file's account, and ``data['count']`` the lines that it has."""

    code = "opposite_direction"
    message = (
        "Lines of this file are already in this account, with money in and out swapped."
        " If the earlier import was wrong, undo it first."
    )


class OtherAccount(Invalid):
    code = "other_account"
    message = "This statement is of another account."


class AccountRequired(Invalid):
    code = "account_required"
    message = "This statement does not say which account it is of. Choose the account."


class PasswordRequired(Invalid):
    code = "password_required"
    message = "This file is locked. Enter its password."


class WrongFilePassword(Invalid):
    code = "wrong_file_password"
    message = "This password does not open the file."
