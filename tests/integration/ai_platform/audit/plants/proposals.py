from shared.kernel.ids import new_id
from tests.integration.ai_platform.audit.plants.planting import plant


@plant("proposal-record-mismatch")
async def an_accepted_order_was_never_placed(story):
    row = {"id": new_id(), "conversation_id": story.conversation.id, "content": {}}
    await story.insert("proposals", kind="order", status="accepted", quoted_ids=(), **row)
    return {f"proposal:{row['id']}"}
