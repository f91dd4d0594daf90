"""What an undo does to the messages that announce its steps."""

from commerce_agent.application.unit_of_work import UnitOfWork


async def drop_undone_messages(uow: UnitOfWork) -> None:
    """Drop the unsent messages of the activities that this request has undone.

    If a part of an activity stands, the notices of that part's orders stay. They are still checked
    against their orders before they leave.
    """
    undone = await uow.activity.undone_now()
    for activity_id in {stored.done.id for stored in undone if stored.done}:
        steps = await uow.activity.steps_of(activity_id)
        standing = [stored.step for stored in steps if stored.undone is None]
        subject_ids = {key for step in standing for key in step.subject_ids}
        _, order_ids = await uow.activity.records_among(subject_ids)
        await uow.order_notifications.drop_caused_by(activity_id, except_for=order_ids)
