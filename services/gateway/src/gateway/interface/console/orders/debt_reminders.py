"""The reminder to a debtor, which staff read and change before it is sent."""

from typing import Annotated, Final

from fastapi import Form, Response
from pydantic import Field

from commerce_agent.application.services.notifications.send import NothingToSend
from commerce_agent.application.services.orders.debt_reminders import Obstacle
from commerce_agent.domain.value_objects.ids import CustomerId
from gateway.domain.entities.api_key import Right, Scope
from gateway.interface.console.forms import FieldError, FormModel, done, errors_on
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView, View
from gateway.interface.i18n.translations import N_, _
from shared.kernel import limits

router = console_router("/console/customers/{customer_id:uuid}/reminder", Scope.ORDERS_READ)

_OBSTACLES: Final = {
    Obstacle.OPTED_OUT: N_("It cannot be sent: this customer has asked for no more messages."),
    Obstacle.BLOCKED: N_("It cannot be sent: you have blocked this customer."),
    Obstacle.PRIVATE: N_("It cannot be sent from here: this is a private contact."),
    Obstacle.NO_CHAT: N_("It cannot be sent from here: this customer has no chat."),
    Obstacle.DISCONNECTED: N_("It cannot be sent from here: your number is not connected."),
    Obstacle.WINDOW_CLOSED: N_(
        "It cannot be sent from here: the customer has not written in the last 24 hours."
    ),
}


class ReminderForm(FormModel):
    text: str = Field(max_length=limits.MESSAGE)
    owed: int
    """The sum that the draft asked for."""


@router.get("")
async def reminder_dialog(view: CurrentView, customer_id: CustomerId) -> Response:
    _require_may_remind(view)
    reminder = await view.services.debt_reminders.draft(view.tenant_id, customer_id)
    problem = _(_OBSTACLES[reminder.obstacle]) if reminder.obstacle else ""
    return view.fragment("console/customers/reminder.html", reminder=reminder, problem=problem)


@router.post("")
async def send_reminder(
    view: CurrentView, customer_id: CustomerId, form: Annotated[ReminderForm, Form()]
) -> Response:
    _require_may_remind(view)
    reminder = await view.services.debt_reminders.draft(view.tenant_id, customer_id)
    if reminder.obstacle or reminder.conversation_id is None:
        raise FieldError("", _(_OBSTACLES[reminder.obstacle or Obstacle.NO_CHAT]))
    if reminder.owed != form.owed:
        raise FieldError("", _("What this customer owes has changed. Close this and look again."))
    # Unlike a reply, a notification leaves her waiting messages unanswered, and the chat its owner.
    with errors_on("text", NothingToSend):
        await view.helpdesk.conversations.send_notification(
            view.tenant_id, reminder.conversation_id, form.text, actor=view.caller.name
        )
    return done(_("The reminder is being sent."))


def _require_may_remind(view: View) -> None:
    view.require(Scope.ORDERS_WRITE)
    view.require(Scope.CONVERSATIONS_WRITE)
    view.caller.require_right(Right.MANAGE_ORDERS)
