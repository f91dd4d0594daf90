"""The errors of two-step sign-in."""

from shared.kernel.errors import Conflict, Forbidden, Unauthorized


class CodeRequired(Unauthorized):
    """The password is right, and the member has two-step sign-in."""

    code = "code_required"
    message = "Enter the code from your authenticator app, or a recovery code."

    tenant = ""
    """The slug of the shop that the password opens."""
    ticket = ""
    """Stands for the password in the console's second step."""


class WrongLoginCode(Unauthorized):
    code = "wrong_login_code"
    message = "The code is wrong or was already used."


class WrongCode(Forbidden):
    code = "wrong_code"
    message = "The code is wrong or was already used."


class SignInExpired(Unauthorized):
    code = "sign_in_expired"
    message = "That took too long. Enter your password again."


class TwoFactorIsOn(Conflict):
    code = "two_factor_is_on"
    message = "Two-step sign-in is already on."


class TwoFactorIsOff(Conflict):
    code = "two_factor_is_off"
    message = "Two-step sign-in is off."


class TwoFactorNotStarted(Conflict):
    code = "two_factor_not_started"
    message = "The set-up was not started or has expired. Start it again."


class TwoFactorRequired(Forbidden):
    code = "two_factor_required"
    message = "This shop requires two-step sign-in. Set it up to continue."
