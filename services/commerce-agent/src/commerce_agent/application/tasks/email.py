"""The queue task that sends an e-mail. It is encrypted, because it can hold a password link."""

from base64 import b64decode, b64encode
from dataclasses import asdict, dataclass, field
from typing import Final
from uuid import UUID

import orjson

from shared.kernel.ids import new_id
from shared.messaging.port import Claim, Queue, Task
from shared.security.crypto import TenantCipher

EMAIL_TASK: Final = "email.send"


@dataclass(frozen=True, slots=True, kw_only=True)
class Email:
    """A plain-text e-mail."""

    to: str
    subject: str
    text: str = field(repr=False)


def email_task(email: Email, cipher: TenantCipher) -> Task:
    key = new_id()
    content = orjson.dumps(asdict(email)).decode()
    sealed = cipher.seal(content, table="queue_messages", column="payload", row=key)
    payload = {"sealed": b64encode(sealed).decode()}
    return Task(queue=Queue.CRM_TASKS, kind=EMAIL_TASK, key=str(key), payload=payload)


def email_of(claim: Claim, cipher: TenantCipher) -> Email:
    sealed = b64decode(claim.payload["sealed"])
    content = cipher.open(sealed, table="queue_messages", column="payload", row=UUID(claim.key))
    return Email(**orjson.loads(content))
