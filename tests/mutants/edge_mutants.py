"""Faults between tenants, and at the doors to the outside."""

from tests.mutants.mutant import Mutant
from tests.mutants.queue_mutants import MIGRATION
from tests.mutants.turn_mutants import PERSISTENCE

WALL = "tests/integration/shared/persistence/test_row_level_security.py"
UNIQUE = "tests/integration/shared/persistence/test_unique_constraints.py"
FILTERS = "tests/integration/commerce_agent/test_tenant_filters.py"
RACES = "tests/integration/shared/test_inbox_races.py"
WEBHOOK_TESTS = "tests/integration/gateway/webhooks/test_webhook.py"

UNIQUE_VIOLATION = "DID NOT RAISE UniqueViolationError"

TENANCY = (
    Mutant(
        name="set-instead-of-set-local",
        breaks="the next user of the pooled connection is the tenant before",
        file="shared/persistence/unit_of_work.py",
        old="SET LOCAL app.tenant",
        new="SET app.tenant",
        tests=(f"{WALL}::test_the_tenant_ends_with_the_transaction",),
        says='assert (await opened.execute(text("SELECT count(*) FROM customers")))'
        ".scalar_one() == 0",
    ),
    Mutant(
        name="tenant-outlives-its-statement",
        breaks="the tenant of a job stays on the pooled connection",
        file="shared/persistence/driver/single_statement.py",
        old="CAST(:tenant AS text), true)",
        new="CAST(:tenant AS text), false)",
        tests=(
            "tests/integration/shared/persistence/test_one_statement.py"
            "::test_the_tenant_ends_with_the_statement",
        ),
        says='assert await Prepared("SELECT key FROM queue_messages").fetch(nobodys, {}) == []',
    ),
    Mutant(
        name="system-role-kept",
        breaks="the next user of the pooled connection sees across tenants",
        file="shared/persistence/database.py",
        old="SET LOCAL ROLE {role.value}",
        new="SET ROLE {role.value}",
        tests=(f"{WALL}::test_a_system_role_ends_with_its_transaction",),
        says='assert (await opened.execute(text("SELECT current_user"))).scalar_one() == RUNTIME',
    ),
    Mutant(
        name="row-level-security-off",
        breaks="row-level security is disabled",
        file=MIGRATION,
        old="ALTER TABLE {table} ENABLE ROW LEVEL SECURITY",
        new="ALTER TABLE {table} DISABLE ROW LEVEL SECURITY",
        tests=(f"{WALL}::test_a_tenant_sees_its_own_rows_and_no_others",),
        says='assert await names(tx) == ["Budi 0"]',
    ),
    Mutant(
        name="policy-lets-all-pass",
        breaks="the row-level security policy allows every row",
        file=MIGRATION,
        old='f" USING (tenant_id = {TENANT}) WITH CHECK (tenant_id = {TENANT})"',
        new='f" USING (true) WITH CHECK (tenant_id = {TENANT})"',
        tests=(f"{WALL}::test_a_tenant_sees_its_own_rows_and_no_others",),
        says='assert await names(tx) == ["Budi 0"]',
    ),
    Mutant(
        name="owner-not-bound",
        breaks="row-level security does not apply to the table owner",
        file=MIGRATION,
        old="ALTER TABLE {table} FORCE ROW LEVEL SECURITY",
        new="ALTER TABLE {table} NO FORCE ROW LEVEL SECURITY",
        tests=(f"{WALL}::test_every_tenant_table_forces_row_level_security",),
        says="assert walled == expected",
    ),
    Mutant(
        name="tenant-filter-dropped",
        breaks="a conversation is found by its id alone",
        file=f"{PERSISTENCE}/conversations/repository.py",
        old="_LOCK = select(conversations).where(*_BY_ID)",
        new='_LOCK = select(conversations).where(conversations.c.id == bindparam("conversation"))',
        tests=(f"{FILTERS}::test_nothing_of_another_tenant_is_found",),
        says="assert await work.conversations.find(conversation.id) is None",
    ),
    Mutant(
        name="tenant-filter-dropped-in-an-update",
        breaks="another tenant's messages are marked as answered",
        file=f"{PERSISTENCE}/conversations/messages.py",
        old="messages.c.tenant_id == self._tenant_id,\n"
        "            messages.c.conversation_id == conversation_id,",
        new="messages.c.id.is_not(None),\n"
        "            messages.c.conversation_id == conversation_id,",
        tests=(f"{FILTERS}::test_nothing_of_another_tenant_is_changed",),
        says="assert await work.messages.settle(conversation.id, MessageResolution.PERSON) == 0",
    ),
    Mutant(
        name="tenant-filter-dropped-in-the-messenger",
        breaks="another tenant's outgoing message is loaded",
        file="services/messenger/src/messenger/infrastructure/send_sql.py",
        old="ch.id = s.channel_id\n    WHERE s.tenant_id = :tenant AND s.id = :send",
        new="ch.id = s.channel_id\n    WHERE CAST(:tenant AS uuid) IS NOT NULL AND s.id = :send",
        tests=(f"{FILTERS}::test_nothing_of_another_tenant_is_found",),
        says="assert await SqlSendRepository(as_owner).load(ours, theirs.send) is None",
    ),
)

DOORS = (
    Mutant(
        name="signature-compare-skipped",
        breaks="a forged WhatsApp webhook is accepted",
        file="shared/security/signatures.py",
        old="return hmac.compare_digest(hmac_sha512(secret, body), signature.strip().lower())",
        new="return True",
        tests=("tests/unit/shared/security/test_signatures.py::test_anything_else_is_refused",),
        says="assert not hmac_sha512_matches(SECRET, BODY, signature)",
    ),
    Mutant(
        name="acknowledged-before-the-commit",
        breaks="WAHA gets 200 for an event that may still be lost",
        file="shared/inbox.py",
        old="        if not self._waiting:\n",
        new="        stored.set_result(None)\n        if not self._waiting:\n",
        tests=(f"{RACES}::test_accept_returns_only_after_the_commit",),
        says="assert not accepting.done()",
    ),
    Mutant(
        name="webhook-takes-forgeries",
        breaks="a WhatsApp webhook that no secret has signed is stored",
        file="services/gateway/src/gateway/application/services/webhooks.py",
        old="            raise BadSignature\n        return signed_by\n",
        new="            return cached[0].channel_id\n        return signed_by\n",
        tests=(f"{WEBHOOK_TESTS}::test_a_forged_event_changes_nothing",),
        says='is_problem(answer, 401, "bad_signature")',
    ),
    Mutant(
        name="webhook-always-says-yes",
        breaks="a webhook gets 200 when the insert failed",
        file="shared/inbox.py",
        old="stored.set_exception(error)",
        new="stored.set_result(None)",
        tests=(f"{WEBHOOK_TESTS}::test_failed_insert_gets_503",),
        says="assert answer.status_code == 503",
    ),
    Mutant(
        name="inbox-looks-before-it-inserts",
        breaks="of two deliveries at the same moment one is refused",
        file="shared/inbox.py",
        old="ON CONFLICT (tenant_id, source, endpoint_id, body_sha256) DO NOTHING",
        new="WHERE NOT EXISTS (SELECT FROM inbox_events e WHERE"
        " (e.tenant_id, e.source, e.endpoint_id, e.body_sha256) ="
        " (given.tenant_id, given.source, given.endpoint_id, decode(given.digest, 'hex')))",
        tests=(
            f"{RACES}::test_an_event_that_another_gateway_is_storing_is_accepted_and_makes_no_second_work",
        ),
        says="assert await asyncio.gather(accepting, return_exceptions=True) == [None]",
    ),
    Mutant(
        name="inbox-inserts-as-they-came",
        breaks="two gateways inserting the same events deadlock",
        file="shared/inbox.py",
        old="sorted(rows, key=_LOCK_ORDER)",
        new="rows",
        tests=(f"{RACES}::test_rows_are_locked_in_one_order_however_they_came",),
        says="assert inserted == sorted(inserted)",
    ),
    Mutant(
        name="inbox-takes-events-twice",
        breaks="the inbox has no unique index",
        file=MIGRATION,
        old="CONSTRAINT uq_inbox_events_tenant_id_source_endpoint_id_body_sha256 UNIQUE"
        " (tenant_id, source, endpoint_id, body_sha256),",
        new="",
        tests=(f"{UNIQUE}::test_duplicate_inbox_event_is_refused",),
        says=UNIQUE_VIOLATION,
    ),
    Mutant(
        name="store-looks-before-it-inserts",
        breaks="of two workers with the same message one fails",
        file=f"{PERSISTENCE}/conversations/messages.py",
        old=" ON CONFLICT (tenant_id, channel_id, direction, kind, native_id) DO NOTHING",
        new="",
        tests=(
            "tests/integration/commerce_agent/inbound/test_store_races.py"
            "::test_concurrent_stores_of_one_message_insert_it_once",
        ),
        says="assert set(outcomes) == {True, False}",
    ),
    Mutant(
        name="store-locks-no-message-id",
        breaks="a deletion that arrives together with its message is never applied",
        file=f"{PERSISTENCE}/inbound/intake.py",
        old="            message_lock_name(channel_id, native_id),\n",
        new="",
        tests=(
            "tests/integration/commerce_agent/inbound/test_store_races.py"
            "::test_a_deletion_that_commits_while_its_message_waits_is_applied",
        ),
        says="assert revoked_at is not None",
    ),
    Mutant(
        name="deferred-write-outlives-a-rollback",
        breaks="the next transaction on the connection commits a write that was rolled back",
        file="shared/persistence/database.py",
        old="    driver.deferred = ()\n",
        new="",
        tests=(
            "tests/integration/shared/persistence/test_deferred.py::test_a_rollback_discards_it",
        ),
        says="assert await written(database) == set()",
    ),
    Mutant(
        name="store-takes-messages-twice",
        breaks="messages have no unique index",
        file=MIGRATION,
        old="CONSTRAINT uq_messages_tenant_id_channel_id_direction_kind_native_id UNIQUE"
        " (tenant_id, channel_id, direction, kind, native_id),",
        new="",
        tests=(f"{UNIQUE}::test_duplicate_native_message_id_is_refused",),
        says=UNIQUE_VIOLATION,
    ),
    Mutant(
        name="retries-in-two-layers",
        breaks="the provider's SDK tries again by itself",
        file="services/llm-worker/src/llm_worker/infrastructure/llm/providers/openai_chat.py",
        old="base_url=base_url, api_key=api_key, http_client=http, max_retries=0, timeout=None",
        new="base_url=base_url, api_key=api_key, http_client=http, max_retries=2, timeout=None",
        tests=(
            "tests/integration/llm_worker/test_providers.py"
            "::test_the_sdk_tries_nothing_again[openai]",
        ),
        says="assert len(provider.llm.requests) == 1",
    ),
    Mutant(
        name="groups-answered",
        breaks="what people say among themselves in a group becomes a customer's message",
        file="shared/channels/addresses.py",
        old='"g.us": AddressKind.GROUP',
        new='"g.us": AddressKind.PERSON',
        tests=(
            "tests/unit/shared/waha/test_parsing.py::test_group_status_newsletter_and_broadcast_events_are_ignored",
        ),
        says='assert event == IgnoredEvent(session="shop", reason=kind, event="message.any")',
    ),
    Mutant(
        name="secret-not-bound-to-its-row",
        breaks="an encrypted secret can be decrypted in another channel's row",
        file="shared/security/crypto.py",
        old='return f"{self._tenant_id}|{table}|{column}|{row}".encode()',
        new='return f"{self._tenant_id}|{table}|{column}".encode()',
        tests=(
            "tests/unit/shared/security/test_crypto.py"
            "::test_moved_to_another_place_it_does_not_open",
        ),
        says="DID NOT RAISE DecryptionFailed",
    ),
    Mutant(
        name="draft-not-checked",
        breaks="the AI states a price that no tool supplied",
        file="services/commerce-agent/src/commerce_agent/domain/services/reply_check/amount_check.py",
        old="if not self._confirm(figure)]",
        new="if False]",
        tests=(
            "tests/unit/commerce_agent/llm/test_draft_check.py"
            "::test_two_bad_drafts_become_an_answer_from_the_facts",
        ),
        says="assert answer in outcome.text",
    ),
    Mutant(
        name="totp-code-works-twice",
        breaks="a code that somebody saw being typed signs them in too",
        file="services/gateway/src/gateway/infrastructure/persistence/second_factors.py",
        old="factors.c.last_step < step",
        new="factors.c.last_step <= step",
        tests=("tests/integration/gateway/staff/test_two_factor.py::test_a_code_works_once",),
        says="assert sorted(each.status_code for each in answers) == [201, 401, 401]",
    ),
)
