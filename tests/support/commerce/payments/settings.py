"""Payment settings for tests, and a customer's proof without a chat."""

from dataclasses import replace

from commerce_agent.application.ports.channels import FileReference
from commerce_agent.application.ports.conversations.message_store import PendingAttachment
from commerce_agent.application.services.payments.methods import PaymentSettingsService
from commerce_agent.application.services.payments.proof_filing import take_proof
from commerce_agent.domain.entities.payments.proof import ProofReading
from commerce_agent.domain.value_objects.payment_settings import (
    BankAccount,
    CodRule,
    PaymentSettings,
)
from commerce_agent.domain.value_objects.payments import PaymentMethod
from shared.kernel.ids import new_id

ACCOUNT = BankAccount(bank="BCA", number="123-456 7890", holder="Dewi Lestari")
EVERY_METHOD = PaymentSettings(
    methods=tuple(map(PaymentMethod, ("link", "bank_transfer", "qris", "cash", "cod"))),
    bank_accounts=(ACCOUNT,),
    qris_image="shop/qris.png",
    cod=CodRule(fee=2_000, limit=200_000),
)


async def offer_every_method(uow, tenant_id, **changes):
    await PaymentSettingsService(uow).save(tenant_id, replace(EVERY_METHOD, **changes))


async def send_proof(
    uow,
    tenant_id,
    customer_id,
    data=b"photo",
    *,
    caption="",
    path="proof.png",
    claimed=False,
    chat=None,
    **read,
):
    """Returns whether the file was taken as a proof. ``claimed``: the model saw a receipt in it."""
    attachment = PendingAttachment(
        channel_id=new_id(),
        conversation_id=chat or new_id(),
        wanted=FileReference(chat="", native_id="", from_me=False, path=None),
        filename=None,
        proof_from=customer_id,
        caption=caption,
    )
    reading = ProofReading(is_proof=True, **read) if claimed else None
    async with uow(tenant_id) as work:
        taken = await take_proof(
            work, new_id(), attachment, data=data, path=path, mimetype="image/png", reading=reading
        )
        await work.commit()
    return taken
