"""The text that erasing a customer need not touch. Add a name only if it cannot concern one."""

COLUMNS = {
    # Codes, references, and names of staff or products, beside what is erased
    "broadcast_recipients": "skip_reason",
    "conversation_labels": "actor removed_by",
    "conversations": "attention state trouble team",
    "customers": "language marketing_consent_source",
    "dead_letters": "queue kind key ordering_key code",
    "domain_events": "name conversation_key order_key",
    "follow_ups": "kind reason author template",
    "import_runs": "kind",
    "inbox_events": "source body_sha256 reason",
    "ledger_entries": "currency",
    "message_anomalies": "reason",
    "messages": "content_type",
    "notes": "author",
    "order_lines": "sku name options",
    "orders": "number currency charges included_charges refunds replaces_number shown_digest"
    " payment_method",
    "participants": "added_by",
    "payment_events": "question reference state currency provider_id",
    "payment_proofs": "path mimetype digest decided_by",
    "payments": "reference currency url provider_id method paid_ids paid_currency refund_actor"
    " page_token code_method code biller_code transaction_ids unconfirmed_id"
    " recorded_by reversed_by",
    "queue_messages": "queue kind key ordering_key",
    "reconciliations": "differences",
    "report_totals": "metric",
    "sandbox_payments": "reference code currency items description return_url refunds",
    "sends": "author released_by error_code",
    "simulator_messages": "native_id",
    "stock_movements": "kind",
    "ticket_comments": "author",
    "ticket_events": "name actor",
    "tickets": "opened_by source_key",
    "turn_steps": "name",
    "turns": "outcome llm_config_name model prompt_version",
    # Jobs are the API caller's own. Of the staff assistant's, the prompt and result are erased
    "job_attempts": "agent config_name model outcome error",
    "job_batches": "metadata",
    "jobs": "config_name template_name context variables metadata callback_url agent_type"
    " moderation error error_code",
    # Encrypted responses, which expire after a day
    "idempotency_keys": "route key fingerprint body",
    # The shop's own settings, content, staff and bookkeeping
    "agent_configs": "name type llm_config_name template_name",
    "alembic_version": "version_num",
    "alert_preferences": "muted phone language",
    "alert_senders": "vapid_public_key vapid_key_ciphertext",
    "api_keys": "name prefix digest scopes",
    "audit_log": "actor action subject data actor_kind via address",
    "broadcasts": "name text template_values audience status pause_reason wait_reason created_by",
    "channels": "problem_detail name session base_url api_key_ciphertext webhook_secret_ciphertext"
    " previous_webhook_secret_ciphertext state phone gap_repair business_account_id"
    " verify_token_ciphertext problem",
    "embeddings": "corpus model digest",
    "knowledge_entries": "title text source error",
    "knowledge_passages": "text",
    "knowledge_terms": "term",
    "knowledge_uploads": "content",
    "labels": "name color description",
    "llm_configs": "name provider model base_url api_key_env api_key_ciphertext fallbacks"
    " reasoning_effort preset",
    "login_failures": "key",
    "login_sessions": "digest",
    "memberships": "name email team password_hash language",
    "notice_templates": "occasion language text",
    "order_numbers": "month",
    "password_links": "digest",
    "payment_accounts": "provider name secret_key_ciphertext webhook_secret_ciphertext",
    "products": "name category description images option_groups search",
    "prompt_templates": "name body description",
    "push_subscriptions": "endpoint p256dh auth_ciphertext name error",
    "quick_replies": "shortcut content category team image",
    "search_synonyms": "word means",
    "second_factors": "secret_ciphertext recovery_digests",
    "setup_links": "digest",
    "tenants": "slug name currency timezone language profile llm_config_name wrapped_key selling"
    " tax payment_settings service agent_rights follow_up_rules ai_paused_by"
    " checking_model delivery custom_tools",
    "ticket_boards": "name columns",
    "ticket_templates": "name subject description checklist",
    "users": "email password_hash",
    "variants": "sku name currency attributes",
    "vouchers": "code discount",
    "webhook_attempts": "error",
    "webhook_deliveries": "type url last_error",
    "webhook_endpoints": "url description events stopped_because secret_ciphertext"
    " previous_secret_ciphertext",
    "webhook_secrets": "secret_ciphertext previous_secret_ciphertext",
    "whatsapp_templates": "name language category status reason native_id content fields"
    " notification",
}

EVENT_FIELDS = {
    "*": "actor currency number reference",
    "conversation.answer_delayed": "cause",
    "conversation.assigned": "team",
    "conversation.attention_needed": "reason",
    "conversation.follow_up_changed": "kind state reason",
    "conversation.labelled": "applied_by",
    "conversation.message_changed": "change",
    "conversation.message_received": "direction",
    "conversation.moved": "before after",
    "conversation.send_progressed": "error_code",
    "customer.updated": "fields",
    "order.confirmed": "payment_method",
    "payment.ended": "status",
    "payment.recorded": "method",
    "ticket.edited": "field",
    "ticket.moved": "before after",
    "ticket.opened": "priority",
    "ticket.sla_breached": "promise",
    "ticket.sla_warned": "promise",
}
"""By event; ``*`` is every event."""
