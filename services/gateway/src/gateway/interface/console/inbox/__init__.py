"""The console's inbox: the list of chats, the open chat and its side panel."""

from fastapi import APIRouter

from gateway.interface.console.inbox import (
    actions,
    assistant,
    composer,
    outreach,
    panel,
    participants,
    reading,
    reply_corrections,
)

router = APIRouter()
# `outreach` first: its fixed paths would otherwise be read as conversation ids.
for _module in (outreach, reading, actions, composer, panel, participants, assistant):
    router.include_router(_module.router)
router.include_router(reply_corrections.router)
