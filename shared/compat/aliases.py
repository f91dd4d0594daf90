"""The alias table: names of earlier releases, and what they are called now."""

MOVED_MODULES: dict[str, str] = {
    "ai_platform.demo.passers_by": "ai_platform.demo.simulated_customers",
    "ai_platform.demo.pictures": "ai_platform.demo.images",
    "ai_platform.demo.street_view": "ai_platform.demo.simulation_view",
    "ai_platform.doctor.examination": "ai_platform.doctor.checks",
    "ai_platform.embedded.parts": "ai_platform.embedded.processes",
    "ai_platform.scenarios.ending": "ai_platform.scenarios.expectations",
    "ai_platform.scenarios.laid_out": "ai_platform.scenarios.shop_builder",
    "ai_platform.scenarios.stage": "ai_platform.scenarios.environment",
    "commerce_agent.application.agent_tools.agreed": "commerce_agent.application.agent_tools.confirmation",
    "commerce_agent.application.agent_tools.desk": "commerce_agent.application.agent_tools.helpdesk",
    "commerce_agent.application.agent_tools.handle_book": "commerce_agent.application.agent_tools.handles",
    "commerce_agent.application.agent_tools.own_words": "commerce_agent.application.agent_tools.free_text",
    "commerce_agent.application.ports.announcements": "commerce_agent.application.ports.conversations.change_notifier",
    "commerce_agent.application.ports.callbacks": "commerce_agent.application.ports.webhooks.callbacks",
    "commerce_agent.application.ports.channel_files": "commerce_agent.application.ports.channels.files",
    "commerce_agent.application.ports.channel_history": "commerce_agent.application.ports.channels.history",
    "commerce_agent.application.ports.channel_server": "commerce_agent.application.ports.channels.server",
    "commerce_agent.application.ports.early_events": "commerce_agent.application.ports.inbound.out_of_order_events",
    "commerce_agent.application.ports.inbox": "commerce_agent.application.ports.inbound.inbox",
    "commerce_agent.application.ports.message_store": "commerce_agent.application.ports.conversations.message_store",
    "commerce_agent.application.ports.participants": "commerce_agent.application.ports.conversations.participants",
    "commerce_agent.application.ports.payment_accounts": "commerce_agent.application.ports.payments.accounts",
    "commerce_agent.application.ports.payment_gateway": "commerce_agent.application.ports.payments.gateway",
    "commerce_agent.application.ports.payment_record": "commerce_agent.application.ports.payments.record",
    "commerce_agent.application.ports.places": "commerce_agent.application.ports.inbound.locations",
    "commerce_agent.application.ports.prompt_cache": "commerce_agent.application.ports.turns.prompt_cache",
    "commerce_agent.application.ports.reconciliations": "commerce_agent.application.ports.payments.reconciliations",
    "commerce_agent.application.ports.sandbox_payments": "commerce_agent.application.ports.payments.sandbox",
    "commerce_agent.application.ports.send_store": "commerce_agent.application.ports.conversations.send_store",
    "commerce_agent.application.ports.sheets": "commerce_agent.application.ports.imports.sheets",
    "commerce_agent.application.ports.shop_agent": "commerce_agent.application.ports.turns.shop_agent",
    "commerce_agent.application.ports.turn_scene": "commerce_agent.application.ports.turns.snapshot",
    "commerce_agent.application.ports.turn_store": "commerce_agent.application.ports.turns.store",
    "commerce_agent.application.ports.webhook_endpoints": "commerce_agent.application.ports.webhooks.endpoints",
    "commerce_agent.application.ports.webhook_secrets": "commerce_agent.application.ports.webhooks.secrets",
    "commerce_agent.application.queries.desk_queries": "commerce_agent.application.queries.helpdesk_queries",
    "commerce_agent.application.queries.payment_queries": "shared.compat.released.queries",
    "commerce_agent.application.services.away": "commerce_agent.application.services.conversations.out_of_hours",
    "commerce_agent.application.services.callback_body": "commerce_agent.application.services.webhooks.payloads",
    "commerce_agent.application.services.callback_service": "commerce_agent.application.services.webhooks.callback_service",
    "commerce_agent.application.services.catalogue_intake": "commerce_agent.application.services.imports.catalogue_writer",
    "commerce_agent.application.services.catalogue_sheets": "commerce_agent.application.services.imports.catalogue_service",
    "commerce_agent.application.services.channel_secrets": "commerce_agent.application.services.channels.secrets",
    "commerce_agent.application.services.channel_service": "commerce_agent.application.services.channels.channel_service",
    "commerce_agent.application.services.chat_files": "commerce_agent.application.services.inbound.attachments",
    "commerce_agent.application.services.conversation_service": "commerce_agent.application.services.conversations.conversation_service",
    "commerce_agent.application.services.customer_directory": "commerce_agent.application.services.customers.sender_lookup",
    "commerce_agent.application.services.customer_intake": "commerce_agent.application.services.imports.customer_writer",
    "commerce_agent.application.services.customer_service": "commerce_agent.application.services.customers.customer_service",
    "commerce_agent.application.services.customer_sheets": "commerce_agent.application.services.imports.customer_service",
    "commerce_agent.application.services.customer_wishes": "commerce_agent.application.services.inbound.opt_out",
    "commerce_agent.application.services.early_events": "commerce_agent.application.services.inbound.out_of_order_events",
    "commerce_agent.application.services.gap_repair": "commerce_agent.application.services.inbound.history_backfill",
    "commerce_agent.application.services.hand_over": "commerce_agent.application.services.conversations.hand_over",
    "commerce_agent.application.services.hold_expiry": "commerce_agent.application.services.orders.reservation_expiry",
    "commerce_agent.application.services.inbox_service": "commerce_agent.application.services.conversations.inbox_service",
    "commerce_agent.application.services.inbox_tasks": "commerce_agent.application.tasks.conversations",
    "commerce_agent.application.services.lease_keeper": "commerce_agent.application.services.turns.lease",
    "commerce_agent.application.services.media_tasks": "commerce_agent.application.tasks.attachments",
    "commerce_agent.application.services.message_changes": "commerce_agent.application.services.inbound.message_changes",
    "commerce_agent.application.services.message_intake": "commerce_agent.application.services.inbound.customer_messages",
    "commerce_agent.application.services.notice_templates": "commerce_agent.application.services.notifications.templates",
    "commerce_agent.application.services.notices": "commerce_agent.application.services.notifications.send",
    "commerce_agent.application.services.order_notices": "commerce_agent.application.services.notifications.orders",
    "commerce_agent.application.services.order_service": "commerce_agent.application.services.orders.order_service",
    "commerce_agent.application.services.order_tasks": "commerce_agent.application.tasks.orders",
    "commerce_agent.application.services.own_messages": "commerce_agent.application.services.inbound.outgoing_echoes",
    "commerce_agent.application.services.payment_account_probe": "commerce_agent.application.services.payments.account_check",
    "commerce_agent.application.services.payment_account_secrets": "commerce_agent.application.services.payments.account_secrets",
    "commerce_agent.application.services.payment_account_service": "commerce_agent.application.services.payments.payment_account_service",
    "commerce_agent.application.services.payment_checks": "commerce_agent.application.services.payments.status_sync",
    "commerce_agent.application.services.payment_news": "commerce_agent.application.services.payments.webhooks",
    "commerce_agent.application.services.payment_outcomes": "commerce_agent.application.services.payments.outcomes",
    "commerce_agent.application.services.payment_page": "commerce_agent.application.services.payments.checkout_page",
    "commerce_agent.application.services.payment_service": "commerce_agent.application.services.payments.payment_service",
    "commerce_agent.application.services.payment_tasks": "commerce_agent.application.tasks.payments",
    "commerce_agent.application.services.payment_tickets": "commerce_agent.application.services.payments.escalations",
    "commerce_agent.application.services.product_service": "commerce_agent.application.services.catalogue.product_service",
    "commerce_agent.application.services.reconciliation_service": "commerce_agent.application.services.payments.reconciliation_service",
    "commerce_agent.application.services.repair_tasks": "commerce_agent.application.tasks.backfill",
    "commerce_agent.application.services.returning": "commerce_agent.application.services.conversations.return_to_ai",
    "commerce_agent.application.services.sandbox_page": "commerce_agent.application.services.payments.sandbox_page",
    "commerce_agent.application.services.sheet_columns": "commerce_agent.application.services.imports.field_names",
    "commerce_agent.application.services.sheet_import": "commerce_agent.application.services.imports.runner",
    "commerce_agent.application.services.stored": "commerce_agent.application.services.inbound.result",
    "commerce_agent.application.services.taking_part": "commerce_agent.application.services.conversations.participants",
    "commerce_agent.application.services.tenant_service": "commerce_agent.application.services.tenants.tenant_service",
    "commerce_agent.application.services.ticket_boards": "commerce_agent.application.services.tickets.boards",
    "commerce_agent.application.services.ticket_opening": "commerce_agent.application.services.tickets.opening",
    "commerce_agent.application.services.ticket_replies": "commerce_agent.application.services.conversations.ticket_replies",
    "commerce_agent.application.services.ticket_service": "commerce_agent.application.services.tickets.ticket_service",
    "commerce_agent.application.services.ticket_tasks": "commerce_agent.application.tasks.tickets",
    "commerce_agent.application.services.turn_journal": "commerce_agent.application.services.turns.journal",
    "commerce_agent.application.services.turn_limits": "commerce_agent.application.services.turns.limits",
    "commerce_agent.application.services.turn_reader": "commerce_agent.application.services.turns.context_loader",
    "commerce_agent.application.services.turn_reading": "commerce_agent.application.services.turns.context",
    "commerce_agent.application.services.turn_reply": "commerce_agent.application.services.turns.commit",
    "commerce_agent.application.services.turn_run": "commerce_agent.application.services.turns.runner",
    "commerce_agent.application.services.turn_service": "commerce_agent.application.services.turns.turn_service",
    "commerce_agent.application.services.turn_tasks": "commerce_agent.application.tasks.turns",
    "commerce_agent.application.services.variable_values": "commerce_agent.application.services.conversations.template_variables",
    "commerce_agent.domain.services.agreement": "commerce_agent.domain.services.intents.order_confirmation",
    "commerce_agent.domain.services.amounts": "commerce_agent.domain.services.guardrails.amounts",
    "commerce_agent.domain.services.blocks": "commerce_agent.domain.services.text.blocks",
    "commerce_agent.domain.services.bubbles": "commerce_agent.domain.services.text.splitting",
    "commerce_agent.domain.services.catalogue_words": "commerce_agent.domain.services.search.vocabulary",
    "commerce_agent.domain.services.cells": "commerce_agent.domain.services.imports.cells",
    "commerce_agent.domain.services.courtesies": "commerce_agent.domain.services.intents.thanks",
    "commerce_agent.domain.services.customer_language": "commerce_agent.domain.services.intents.language",
    "commerce_agent.domain.services.customer_notices": "commerce_agent.domain.services.customer_texts.system",
    "commerce_agent.domain.services.delivery_terms": "commerce_agent.domain.services.customer_texts.shipping",
    "commerce_agent.domain.services.graphemes": "commerce_agent.domain.services.text.graphemes",
    "commerce_agent.domain.services.links": "commerce_agent.domain.services.guardrails.links",
    "commerce_agent.domain.services.map_links": "commerce_agent.domain.services.text.map_links",
    "commerce_agent.domain.services.message_text": "commerce_agent.domain.services.text.message_text",
    "commerce_agent.domain.services.money_text": "commerce_agent.domain.services.text.money_format",
    "commerce_agent.domain.services.number_words": "commerce_agent.domain.services.text.number_words",
    "commerce_agent.domain.services.opt_out": "commerce_agent.domain.services.intents.opt_out",
    "commerce_agent.domain.services.order_notices": "commerce_agent.domain.services.customer_texts.order_notifications",
    "commerce_agent.domain.services.order_texts": "commerce_agent.domain.services.customer_texts.orders",
    "commerce_agent.domain.services.outgoing_check": "commerce_agent.domain.services.guardrails.reply_check",
    "commerce_agent.domain.services.payment_texts": "commerce_agent.domain.services.customer_texts.payments",
    "commerce_agent.domain.services.promises": "commerce_agent.domain.services.guardrails.claims",
    "commerce_agent.domain.services.safe_templates": "commerce_agent.domain.services.guardrails.fallback_replies",
    "commerce_agent.domain.services.search_synonyms": "commerce_agent.domain.services.search.synonyms",
    "commerce_agent.domain.services.search_words": "commerce_agent.domain.services.search.query_terms",
    "commerce_agent.domain.services.variables": "commerce_agent.domain.services.text.template_variables",
    "commerce_agent.domain.services.visible_text": "commerce_agent.domain.services.guardrails.visible_text",
    "commerce_agent.domain.services.whatsapp_text": "commerce_agent.domain.services.text.whatsapp_markup",
    "commerce_agent.infrastructure.persistence.callbacks": "commerce_agent.infrastructure.persistence.webhooks.deliveries",
    "commerce_agent.infrastructure.persistence.catalogue_search": "commerce_agent.infrastructure.persistence.catalogue.search",
    "commerce_agent.infrastructure.persistence.channel_history": "commerce_agent.infrastructure.persistence.channels.history",
    "commerce_agent.infrastructure.persistence.channel_queries": "commerce_agent.infrastructure.persistence.channels.queries",
    "commerce_agent.infrastructure.persistence.channel_repository": "commerce_agent.infrastructure.persistence.channels.repository",
    "commerce_agent.infrastructure.persistence.chat_places": "commerce_agent.infrastructure.persistence.conversations.locations",
    "commerce_agent.infrastructure.persistence.conversation_merge": "commerce_agent.infrastructure.persistence.conversations.merge",
    "commerce_agent.infrastructure.persistence.conversation_queries": "commerce_agent.infrastructure.persistence.conversations.queries",
    "commerce_agent.infrastructure.persistence.conversation_repository": "commerce_agent.infrastructure.persistence.conversations.repository",
    "commerce_agent.infrastructure.persistence.customer_queries": "commerce_agent.infrastructure.persistence.customers.queries",
    "commerce_agent.infrastructure.persistence.customer_repository": "commerce_agent.infrastructure.persistence.customers.repository",
    "commerce_agent.infrastructure.persistence.desk_queries": "commerce_agent.infrastructure.persistence.helpdesk.queries",
    "commerce_agent.infrastructure.persistence.desk_tables": "commerce_agent.infrastructure.persistence.helpdesk.tables",
    "commerce_agent.infrastructure.persistence.early_events": "commerce_agent.infrastructure.persistence.inbound.out_of_order_events",
    "commerce_agent.infrastructure.persistence.forgetting": "commerce_agent.infrastructure.persistence.customers.erasure",
    "commerce_agent.infrastructure.persistence.inbox": "commerce_agent.infrastructure.persistence.inbound.events",
    "commerce_agent.infrastructure.persistence.journal_codec": "commerce_agent.infrastructure.persistence.turns.journal_codec",
    "commerce_agent.infrastructure.persistence.kept": "commerce_agent.infrastructure.persistence.base.identity_map",
    "commerce_agent.infrastructure.persistence.label_repository": "commerce_agent.infrastructure.persistence.helpdesk.label_repository",
    "commerce_agent.infrastructure.persistence.many_rows": "commerce_agent.infrastructure.persistence.base.bulk",
    "commerce_agent.infrastructure.persistence.member_repository": "commerce_agent.infrastructure.persistence.tenants.member_repository",
    "commerce_agent.infrastructure.persistence.member_tables": "commerce_agent.infrastructure.persistence.tenants.tables",
    "commerce_agent.infrastructure.persistence.message_store": "commerce_agent.infrastructure.persistence.conversations.messages",
    "commerce_agent.infrastructure.persistence.note_repository": "commerce_agent.infrastructure.persistence.conversations.note_repository",
    "commerce_agent.infrastructure.persistence.notice_templates": "commerce_agent.infrastructure.persistence.notifications.templates",
    "commerce_agent.infrastructure.persistence.on_demand": "commerce_agent.infrastructure.persistence.base.lazy",
    "commerce_agent.infrastructure.persistence.one_row": "commerce_agent.infrastructure.persistence.base.repository",
    "commerce_agent.infrastructure.persistence.order_queries": "commerce_agent.infrastructure.persistence.orders.queries",
    "commerce_agent.infrastructure.persistence.order_repository": "commerce_agent.infrastructure.persistence.orders.repository",
    "commerce_agent.infrastructure.persistence.order_tables": "commerce_agent.infrastructure.persistence.orders.tables",
    "commerce_agent.infrastructure.persistence.participants": "commerce_agent.infrastructure.persistence.conversations.participants",
    "commerce_agent.infrastructure.persistence.payment_account_repository": "commerce_agent.infrastructure.persistence.payments.account_repository",
    "commerce_agent.infrastructure.persistence.payment_queries": "commerce_agent.infrastructure.persistence.payments.queries",
    "commerce_agent.infrastructure.persistence.payment_repository": "commerce_agent.infrastructure.persistence.payments.repository",
    "commerce_agent.infrastructure.persistence.payment_tables": "commerce_agent.infrastructure.persistence.payments.tables",
    "commerce_agent.infrastructure.persistence.product_queries": "commerce_agent.infrastructure.persistence.catalogue.queries",
    "commerce_agent.infrastructure.persistence.product_repository": "commerce_agent.infrastructure.persistence.catalogue.repository",
    "commerce_agent.infrastructure.persistence.quick_reply_repository": "commerce_agent.infrastructure.persistence.helpdesk.quick_reply_repository",
    "commerce_agent.infrastructure.persistence.reconciliations": "commerce_agent.infrastructure.persistence.payments.reconciliations",
    "commerce_agent.infrastructure.persistence.sandbox_tables": "commerce_agent.infrastructure.persistence.payments.sandbox_tables",
    "commerce_agent.infrastructure.persistence.search_sql": "commerce_agent.infrastructure.persistence.catalogue.search_sql",
    "commerce_agent.infrastructure.persistence.search_synonyms": "commerce_agent.infrastructure.persistence.catalogue.synonyms",
    "commerce_agent.infrastructure.persistence.seen": "commerce_agent.infrastructure.persistence.base.visibility",
    "commerce_agent.infrastructure.persistence.sends": "commerce_agent.infrastructure.persistence.conversations.outbound_messages",
    "commerce_agent.infrastructure.persistence.service_rules": "commerce_agent.infrastructure.persistence.tenants.service_rules",
    "commerce_agent.infrastructure.persistence.stock": "commerce_agent.infrastructure.persistence.catalogue.stock",
    "commerce_agent.infrastructure.persistence.tenant_queries": "commerce_agent.infrastructure.persistence.tenants.queries",
    "commerce_agent.infrastructure.persistence.tenant_repository": "commerce_agent.infrastructure.persistence.tenants.repository",
    "commerce_agent.infrastructure.persistence.ticket_boards": "commerce_agent.infrastructure.persistence.tickets.boards",
    "commerce_agent.infrastructure.persistence.ticket_queries": "commerce_agent.infrastructure.persistence.tickets.queries",
    "commerce_agent.infrastructure.persistence.ticket_repository": "commerce_agent.infrastructure.persistence.tickets.repository",
    "commerce_agent.infrastructure.persistence.ticket_tables": "commerce_agent.infrastructure.persistence.tickets.tables",
    "commerce_agent.infrastructure.persistence.turn_scenes": "commerce_agent.infrastructure.persistence.turns.snapshot",
    "commerce_agent.infrastructure.persistence.turn_store": "commerce_agent.infrastructure.persistence.turns.repository",
    "commerce_agent.infrastructure.persistence.webhook_delivery_queries": "commerce_agent.infrastructure.persistence.webhooks.queries",
    "commerce_agent.infrastructure.persistence.webhook_endpoints": "commerce_agent.infrastructure.persistence.webhooks.endpoints",
    "commerce_agent.infrastructure.persistence.webhook_secrets": "commerce_agent.infrastructure.persistence.webhooks.secrets",
    "commerce_agent.infrastructure.sheets.csv_sheet": "commerce_agent.infrastructure.sheets.header",
    "commerce_agent.infrastructure.sheets.xlsx_sheet": "commerce_agent.infrastructure.sheets.header",
    "gateway.application.addresses": "gateway.application.public_urls",
    "gateway.application.passwords": "gateway.application.services.auth.passwords",
    "gateway.application.recent": "gateway.application.ttl_cache",
    "gateway.application.services.agent_configs": "gateway.application.services.llm.agents",
    "gateway.application.services.api_key_service": "gateway.application.services.auth.api_keys",
    "gateway.application.services.authentication": "gateway.application.services.auth.bearer",
    "gateway.application.services.chat_files": "gateway.application.services.conversations.attachments",
    "gateway.application.services.default_channel": "gateway.application.services.defaults.channel",
    "gateway.application.services.default_payment_account": "gateway.application.services.defaults.payment_account",
    "gateway.application.services.explanations": "gateway.application.services.conversations.reply_trace",
    "gateway.application.services.job_looks": "gateway.application.services.jobs.status_reader",
    "gateway.application.services.job_names": "gateway.application.services.jobs.name_check",
    "gateway.application.services.job_submissions": "gateway.application.services.jobs.submission",
    "gateway.application.services.job_watch": "gateway.application.services.jobs.watcher",
    "gateway.application.services.live_stream": "gateway.application.services.conversations.live_stream",
    "gateway.application.services.llm_configs": "gateway.application.services.llm.configs",
    "gateway.application.services.named_pages": "gateway.application.services.llm.pagination",
    "gateway.application.services.payment_webhook_access": "gateway.application.services.webhooks.payment_signature",
    "gateway.application.services.presence": "gateway.application.services.conversations.presence",
    "gateway.application.services.product_pictures": "gateway.application.services.product_images",
    "gateway.application.services.prompt_templates": "gateway.application.services.llm.templates",
    "gateway.application.services.simulator_service": "gateway.application.services.whatsapp.simulator",
    "gateway.application.services.staff_login": "gateway.application.services.auth.login",
    "gateway.application.services.staff_service": "gateway.application.services.auth.staff",
    "gateway.application.services.webhook_access": "gateway.application.services.webhooks.whatsapp_signature",
    "gateway.application.services.whatsapp_sending": "gateway.application.services.whatsapp.sending",
    "gateway.application.services.whatsapp_sessions": "gateway.application.services.whatsapp.sessions",
    "gateway.application.waha_shapes": "gateway.application.services.whatsapp.simulator_payloads",
    "gateway.infrastructure.persistence.job_work": "gateway.infrastructure.persistence.job_unit_of_work",
    "gateway.infrastructure.persistence.llm_work": "gateway.infrastructure.persistence.llm_unit_of_work",
    "gateway.interface.console.people": "gateway.interface.console.inbox.participants",
    "gateway.interface.console.shown": "gateway.interface.console.formatting",
    "gateway.interface.console.thread": "gateway.interface.console.inbox.timeline",
    "gateway.interface.controllers.job_shortcut": "gateway.interface.fast_path.submit_job",
    "gateway.interface.http.patience": "gateway.interface.http.disconnect",
    "gateway.interface.http.shortcut": "gateway.interface.fast_path.protocol",
    "gateway.interface.http.webhook_door": "gateway.interface.http.webhook_endpoint",
    "llm_worker.application.ports.setups": "llm_worker.application.ports.llm_settings",
    "llm_worker.infrastructure.cache.breaker_board": "llm_worker.infrastructure.cache.breaker_status",
    "llm_worker.infrastructure.cache.job_news": "llm_worker.infrastructure.cache.job_notifier",
    "llm_worker.infrastructure.llm.answers": "llm_worker.infrastructure.llm.completions",
    "llm_worker.infrastructure.llm.lasting_prompt": "llm_worker.infrastructure.llm.prompt_prefix",
    "llm_worker.infrastructure.llm.offline": "offline_model",
    "llm_worker.infrastructure.llm.offline.turn": "offline_model.turn",
    "llm_worker.infrastructure.llm.pictures": "llm_worker.infrastructure.llm.images",
    "llm_worker.infrastructure.llm.streamed_answer": "llm_worker.infrastructure.llm.streamed_completion",
    "llm_worker.infrastructure.persistence.llm_use": "llm_worker.infrastructure.persistence.llm_usage",
    "llm_worker.infrastructure.persistence.neglected_jobs": "llm_worker.infrastructure.persistence.overdue_jobs",
    "llm_worker.infrastructure.persistence.setups": "llm_worker.infrastructure.persistence.llm_settings",
    "messenger.application.rooms": "messenger.application.bulkhead",
    "messenger.infrastructure.jpeg": "messenger.infrastructure.images",
    "shared.cache.heard": "shared.cache.subscription",
    "shared.kernel.gathered": "shared.kernel.batcher",
    "shared.messaging.ending": "shared.messaging.cancellation",
    "shared.messaging.hints": "shared.messaging.wake_up_consumer",
    "shared.messaging.lane": "shared.messaging.queue_connection",
    "shared.persistence.begun": "shared.persistence.driver.connection",
    "shared.persistence.one_statement": "shared.persistence.driver.single_statement",
    "shared.persistence.pool": "shared.persistence.driver.pool",
    "shared.persistence.prepared": "shared.persistence.driver.prepared",
    "shared.waha.addresses": "shared.channels.addresses",
    "shared.waha.answers": "shared.waha.responses",
    "shared.waha.events": "shared.channels.events",
    "shared.waha.json_fields": "shared.channels.json_fields",
    "shared.waha.reading": "shared.channels.json_fields",
}
"""Old module path → current module path."""

RENAMED: dict[str, dict[str, str]] = {
    "ai_platform.audit.report": {
        "look": "run_audit",
    },
    "ai_platform.chat.client": {
        "Bubble": "ChatMessage",
    },
    "ai_platform.chat.conversation": {
        "PATIENCE_SECONDS": "REPLY_TIMEOUT_SECONDS",
        "Waiting": "ReplyPoller",
        "silence": "no_reply_reason",
        "spoken": "delivered_messages",
    },
    "ai_platform.demo.load": {
        "PICTURES": "IMAGE_FOLDER",
    },
    "ai_platform.demo.opening": {
        "open_shop": "ensure_demo_shop",
    },
    "ai_platform.demo.shop": {
        "Picture": "Illustration",
    },
    "ai_platform.demo.simulated_customers": {
        "Mood": "ShopperState",
        "PasserBy": "Shopper",
        "Street": "ShopperSimulation",
        "Talking": "ShopperPhone",
        "Words": "ShopperPhrases",
        "a_wish": "random_request",
    },
    "ai_platform.doctor.checks": {
        "examine": "run_checks",
    },
    "ai_platform.embedded.processes": {
        "CachePart": "ValkeyProcess",
        "DatabasePart": "PostgresProcess",
        "ServicePart": "ServiceProcess",
    },
    "ai_platform.embedded.restarts": {
        "Part": "SupervisedProcess",
    },
    "ai_platform.jobs.batch": {
        "Ledger": "BatchFiles",
        "MARK": "LINE_METADATA_KEY",
        "Tally": "BatchCounts",
    },
    "ai_platform.jobs.client": {
        "JobsClient.submit_patiently": "submit_with_retry",
        "Refused": "RequestRejected",
    },
    "ai_platform.jobs.display": {
        "Watch": "JobWatchDisplay",
        "ending": "describe_result",
    },
    "ai_platform.scenarios.clock": {
        "MovedClock": "AdjustableClock",
    },
    "ai_platform.scenarios.environment": {
        "Stage": "ScenarioEnvironment",
        "open_stage": "open_environment",
    },
    "ai_platform.scenarios.expectations": {
        "Found": "ActualState",
    },
    "ai_platform.scenarios.play": {
        "Line": "TranscriptLine",
        "Play": "ScenarioPlayer",
        "Played": "PlayResult",
    },
    "ai_platform.scenarios.run": {
        "NEVER_SAID": "FORBIDDEN_TEXTS",
        "open_scratch_stage": "open_scratch_environment",
    },
    "ai_platform.scenarios.scenario": {
        "Bubble": "ScenarioMessage",
        "Ending": "ExpectedState",
        "Filed": "LoadedScenario",
        "Written": "StrictModel",
    },
    "ai_platform.scenarios.shop_builder": {
        "ShopKeeper": "ShopBuilder",
    },
    "ai_platform.scenarios.shops": {
        "WrittenProduct": "ProductSpec",
        "WrittenShipping": "ShippingSpec",
        "WrittenShop": "ShopSpec",
        "WrittenVariant": "VariantSpec",
    },
    "ai_platform.scenarios.staff": {
        "NothingThere": "StaffActionFailed",
    },
    "commerce_agent.application.agent_tools.catalogue": {
        "MOST_PRODUCTS": "MAX_PRODUCTS",
    },
    "commerce_agent.application.agent_tools.confirmation": {
        "agreed_question": "confirmed_recap",
    },
    "commerce_agent.application.agent_tools.context": {
        "Change": "EffectFactory",
    },
    "commerce_agent.application.agent_tools.destination": {
        "Destinations": "DeliveryResolver",
    },
    "commerce_agent.application.agent_tools.free_text": {
        "NotTheirWords": "UnsafeFreeText",
        "own_words": "validate_free_text",
    },
    "commerce_agent.application.agent_tools.handles": {
        "HandleBook": "HandleRegistry",
    },
    "commerce_agent.application.agent_tools.helpdesk": {
        "DeskTools": "HelpdeskTools",
    },
    "commerce_agent.application.agent_tools.order_results": {
        "BASKET": "BASKET_BLOCK",
        "too_few": "insufficient_stock",
    },
    "commerce_agent.application.agent_tools.orders": {
        "NotCalledOff": "CancellationNotRequested",
        "WhichVariant": "VariantRequired",
    },
    "commerce_agent.application.handlers.wa_message_handler": {
        "StoreContended": "StoreConflict",
    },
    "commerce_agent.application.ports.webhooks.callbacks": {
        "Answered": "CallbackResult",
        "CallbackDesk": "DeliveryRepository",
        "Told": "CallbackSubject",
    },
    "commerce_agent.application.ports.conversations.change_notifier": {
        "Announcements": "ChangeNotifier",
    },
    "commerce_agent.application.ports.channels.files": {
        "WantedFile": "FileReference",
    },
    "commerce_agent.application.ports.inbound.inbox": {
        "Arrival": "ReceivedEvent",
    },
    "commerce_agent.application.ports.inbound.locations": {
        "MapLinks": "MapLinkResolver",
        "Place": "SharedLocation",
        "Places": "LocationFinder",
    },
    "commerce_agent.application.ports.conversations.message_store": {
        "Answered": "ReplyRecord",
        "AnsweredHow": "MessageResolution",
        "FileOfMessage": "PendingAttachment",
        "Waiting": "PendingMessage",
    },
    "commerce_agent.application.ports.notice_templates": {
        "NoticeTemplate": "NotificationTemplate",
        "NoticeTemplates": "NotificationTemplateStore",
    },
    "commerce_agent.application.ports.inbound.out_of_order_events": {
        "EarlyEvent": "OutOfOrderEvent",
        "EarlyEvents": "OutOfOrderEventStore",
        "EarlyKind": "OutOfOrderKind",
    },
    "commerce_agent.application.ports.payments.gateway": {
        "SHORTEST_PAGE": "MIN_PAGE_LIFETIME",
    },
    "commerce_agent.application.ports.payments.record": {
        "PaymentRecord": "PaymentAuditLog",
        "Question": "ProviderOperation",
    },
    "commerce_agent.application.ports.turns.prompt_cache": {
        "Remembered": "CachedHistory",
    },
    "commerce_agent.application.ports.payments.reconciliations": {
        "Books": "PaymentSnapshot",
    },
    "commerce_agent.application.ports.conversations.send_store": {
        "Bubble": "MessagePart",
    },
    "commerce_agent.application.ports.imports.sheets": {
        "Pages": "RowBatches",
    },
    "commerce_agent.application.ports.turns.shop_agent": {
        "Asked": "PendingRecap",
        "Checked": "DraftRejectedStep",
        "CustomerCard": "CustomerInfo",
        "Discarded": "DraftDiscardedStep",
        "Happened": "EffectAlreadyApplied",
        "Heard": "CustomerMessageStep",
        "Said": "HistoryMessage",
        "ShopCard": "ShopInfo",
        "Spoken": "ModelResponseStep",
        "ToolDone": "ToolResultStep",
        "told": "journal_step_for",
    },
    "commerce_agent.application.ports.turns.snapshot": {
        "Scene": "TurnSnapshot",
        "Scenes": "TurnSnapshotReader",
    },
    "commerce_agent.application.ports.turns.store": {
        "Entry": "JournalEntry",
    },
    "commerce_agent.application.ports.webhooks.endpoints": {
        "EventNews": "EventFanOut",
    },
    "commerce_agent.application.ports.webhooks.secrets": {
        "OVERLAP": "ROTATION_OVERLAP",
    },
    "commerce_agent.application.queries.broadcasts.queries": {
        "BroadcastQueries": "shared.compat.released.queries:BroadcastQueries",
    },
    "commerce_agent.application.queries.conversation_queries": {
        "EVERY": "NO_FILTER",
        "LabelMark": "LabelSummary",
    },
    "commerce_agent.application.queries.customer_timeline": {
        "CustomerTimeline": "shared.compat.released.queries:CustomerTimeline",
    },
    "commerce_agent.application.queries.follow_up_queries": {
        "FollowUpQueries": "shared.compat.released.queries:FollowUpQueries",
    },
    "commerce_agent.application.queries.helpdesk_queries": {
        "DeskQueries": "shared.compat.released.queries:HelpdeskQueries",
        "HelpdeskQueries": "shared.compat.released.queries:HelpdeskQueries",
        "StandingLabel": "AppliedLabelRow",
    },
    "commerce_agent.application.queries.inbox_queries": {
        "InboxQueries": "shared.compat.released.queries:InboxQueries",
    },
    "commerce_agent.application.queries.knowledge_queries": {
        "KnowledgeQueries": "shared.compat.released.queries:KnowledgeQueries",
    },
    "commerce_agent.application.queries.page": {
        "LARGEST_PAGE": "MAX_PAGE_SIZE",
        "checked_limit": "validate_limit",
    },
    "commerce_agent.application.queries.payment_checks": {
        "PaymentCheckQueries": "shared.compat.released.queries:PaymentCheckQueries",
    },
    "commerce_agent.application.queries.ticket_queries": {
        "Change": "TicketHistoryEntry",
        "TicketQueries": "shared.compat.released.queries:TicketQueries",
    },
    "commerce_agent.application.queries.voucher_queries": {
        "VoucherQueries": "shared.compat.released.queries:VoucherQueries",
    },
    "commerce_agent.application.queries.webhook_delivery_queries": {
        "WebhookDeliveries": "shared.compat.released.queries:WebhookDeliveries",
    },
    "commerce_agent.application.services.catalogue.product_service": {
        "Loaded": "BulkLoadResult",
    },
    "commerce_agent.application.services.conversations.out_of_hours": {
        "say_when_staff_answer": "send_out_of_hours_reply",
    },
    "commerce_agent.application.services.conversations.participants": {
        "take_part": "ensure_participant",
    },
    "commerce_agent.application.services.conversations.return_to_ai": {
        "give_back": "return_conversation",
        "plan_return": "schedule_return_to_ai",
    },
    "commerce_agent.application.services.conversations.template_variables": {
        "values_of": "load_template_values",
    },
    "commerce_agent.application.services.conversations.ticket_replies": {
        "answer_tickets": "record_first_reply",
        "object_to_resolved": "reopen_resolved_tickets",
    },
    "commerce_agent.application.services.customers.sender_lookup": {
        "meet": "find_or_create_customer",
    },
    "commerce_agent.application.services.imports.catalogue_service": {
        "CatalogueSheets.give_out": "export_file",
        "CatalogueSheets.take_in": "import_file",
    },
    "commerce_agent.application.services.imports.catalogue_writer": {
        "CatalogueIntake": "CatalogueWriter",
    },
    "commerce_agent.application.services.imports.customer_service": {
        "CustomerSheets.give_out": "export_file",
        "CustomerSheets.take_in": "import_file",
    },
    "commerce_agent.application.services.imports.customer_writer": {
        "CustomerIntake": "CustomerWriter",
    },
    "commerce_agent.application.services.imports.runner": {
        "Fates": "RowOutcomes",
        "Intake": "RowWriter",
        "MOST_FAULTS": "MAX_REPORTED_ERRORS",
        "ROWS_AT_ONCE": "ROWS_PER_BATCH",
        "RowFate": "RowOutcome",
        "RowFault": "commerce_agent.application.services.imports.report:RowError",
    },
    "commerce_agent.application.services.inbound.attachments": {
        "FileIntake": "AttachmentDownloader",
        "LARGEST": "MAX_ATTACHMENT_BYTES",
        "keep_file": "store_attachment",
    },
    "commerce_agent.application.services.inbound.customer_messages": {
        "MessageIntake": "CustomerMessageIngestor",
        "schedule": "schedule_turn",
        "sent_when": "effective_sent_at",
    },
    "commerce_agent.application.services.inbound.history_backfill": {
        "ChannelContended": "ChannelConflict",
        "GapRepairService": "HistoryBackfillService",
    },
    "commerce_agent.application.services.inbound.opt_out": {
        "keep_wish": "apply_opt_out_keyword",
    },
    "commerce_agent.application.services.inbound.out_of_order_events": {
        "apply_early": "apply_out_of_order_events",
    },
    "commerce_agent.application.services.inbound.outgoing_echoes": {
        "OwnMessages": "OutgoingMessageIngestor",
    },
    "commerce_agent.application.services.inbound.result": {
        "Stored": "IngestResult",
        "kept": "stored_result",
    },
    "commerce_agent.application.services.label_service": {
        "Applied": "AppliedLabels",
    },
    "commerce_agent.application.services.notifications.orders": {
        "OrderNotices": "OrderNotifier",
    },
    "commerce_agent.application.services.notifications.send": {
        "bubbles": "split_into_parts",
    },
    "commerce_agent.application.services.notifications.templates": {
        "NoticeTemplateService": "NotificationTemplateService",
    },
    "commerce_agent.application.services.orders.order_service": {
        "TooManyUnpaidOrders": "commerce_agent.application.services.orders.transitions:TooManyUnpaidOrders",
        "OrderService.deliver_by": "set_delivery",
        "Shown": "OrderPreview",
        "TooManyHolds": "commerce_agent.application.services.orders.transitions:TooManyUnpaidOrders",
    },
    "commerce_agent.application.services.orders.reservation_expiry": {
        "HoldExpiry": "ReservationExpiry",
    },
    "commerce_agent.application.services.payments.escalations": {
        "tell_of_unknown": "escalate_unknown_payment",
        "tell_staff": "escalate_to_staff",
    },
    "commerce_agent.application.services.payments.payment_service": {
        "PaymentService.that_paid": "get_settled_payment",
        "Standing": "OrderPaymentStatus",
    },
    "commerce_agent.application.services.payments.status_sync": {
        "Checked": "SyncedPayment",
        "Heard": "ProviderCheckResult",
        "PaymentChecks": "PaymentStatusSync",
        "PaymentContended": "PaymentConflict",
    },
    "commerce_agent.application.services.payments.webhooks": {
        "PaymentNews": "PaymentWebhookHandler",
    },
    "commerce_agent.application.services.quick_reply_service": {
        "Expanded": "ExpandedReply",
    },
    "commerce_agent.application.services.tenants.tenant_service": {
        "TenantService.sell_by": "set_selling_rules",
        "TenantService.serve_by": "set_service_rules",
    },
    "commerce_agent.application.services.tickets.boards": {
        "Applied": "AppliedTemplate",
    },
    "commerce_agent.application.services.tickets.ticket_service": {
        "NobodyToTell": "TicketHasNoConversation",
        "TicketService.told_in_chat": "status_for_chat",
    },
    "commerce_agent.application.services.turns.commit": {
        "NothingDrafted": "EmptyDraft",
    },
    "commerce_agent.application.services.turns.context": {
        "HISTORY": "MAX_HISTORY_MESSAGES",
        "Reading": "TurnContext",
        "shop_card": "shop_info",
    },
    "commerce_agent.application.services.turns.context_loader": {
        "TurnReader": "TurnContextLoader",
    },
    "commerce_agent.application.services.turns.journal": {
        "fenced": "lock_and_check_lease",
    },
    "commerce_agent.application.services.turns.lease": {
        "OutOfTime": "TurnDeadlineExceeded",
    },
    "commerce_agent.application.services.webhooks.callback_service": {
        "Lines": "CallLimiter",
        "MOST_AT_ONCE": "MAX_CONCURRENT_CALLS",
        "MOST_OF_ONE_TENANT": "MAX_CALLS_PER_TENANT",
        "headers_of": "signed_headers",
    },
    "commerce_agent.application.services.webhooks.payloads": {
        "shown": "serialize_job",
    },
    "commerce_agent.application.tasks.attachments": {
        "fetch_later": "schedule_download",
    },
    "commerce_agent.application.tasks.orders": {
        "Holding": "ExpiringOrder",
        "NOTICE_TASK": "NOTIFICATION_TASK",
        "notice_task": "notification_task",
        "notices_after": "notification_tasks_for",
    },
    "commerce_agent.application.tasks.tickets": {
        "Timed": "TimedTicket",
    },
    "commerce_agent.domain.entities.conversation": {
        "Conversation.hear": "record_inbound",
        "Conversation.hear_anew": "invalidate_drafts",
        "Conversation.see": "record_activity",
    },
    "commerce_agent.domain.entities.customer": {
        "Customer.introduce": "set_push_name",
        "Customer.may_be_told": "accepts_notifications",
        "Customer.meet": "from_first_message",
        "WantsNoMessages": "RecipientOptedOut",
    },
    "commerce_agent.domain.entities.member": {
        "ONLINE_FOR": "ONLINE_WINDOW",
        "normal_email": "normalize_email",
    },
    "commerce_agent.domain.entities.order": {
        "CallOff": "CancellationRequest",
        "LARGEST_QUANTITY": "MAX_QUANTITY",
        "MOST_LINES": "MAX_LINES",
        "Order.ask_in": "record_recap_reply",
        "Order.call_off": "request_cancellation",
        "Order.deliver_by": "set_delivery",
        "Order.remark": "set_note",
        "RECAP_STAYS": "RECAP_TTL",
    },
    "commerce_agent.domain.entities.payment": {
        "Payment.patience": "check_interval",
        "Payment.plan_check": "schedule_check",
        "RefundUnderWay": "RefundInProgress",
    },
    "commerce_agent.domain.entities.product": {
        "LARGEST_PRICE": "MAX_PRICE",
        "LARGEST_STOCK": "MAX_STOCK",
        "MOST_VARIANTS": "MAX_VARIANTS",
        "Product.show": "set_images",
    },
    "commerce_agent.domain.entities.quick_reply": {
        "called": "split_shortcut",
        "normal_shortcut": "normalize_shortcut",
    },
    "commerce_agent.domain.entities.tenant": {
        "Tenant.sell_by": "set_selling_rules",
        "Tenant.serve_by": "set_service_rules",
    },
    "commerce_agent.domain.entities.ticket": {
        "MOST_ITEMS": "MAX_CHECKLIST_ITEMS",
        "MOST_WATCHERS": "MAX_WATCHERS",
        "Ticket.answer": "record_first_reply",
        "Ticket.check": "set_checklist",
        "Ticket.press": "set_priority",
        "Ticket.put_on": "move_to_board",
        "Ticket.watch": "set_watchers",
    },
    "commerce_agent.domain.entities.ticket_board": {
        "USUAL_COLUMNS": "DEFAULT_COLUMNS",
    },
    "commerce_agent.domain.entities.whatsapp_template": {
        "WhatsAppTemplate.follow": "update_from",
    },
    "commerce_agent.domain.repositories.conversation_repository": {
        "BegunCommit": "ReplyCommitContext",
    },
    "commerce_agent.domain.repositories.label_repository": {
        "Standing": "LabelAssignment",
    },
    "commerce_agent.domain.services.alias_rules": {
        "complete": "fill_missing_profile",
    },
    "commerce_agent.domain.services.callback_rules": {
        "BREAKS_AFTER": "CIRCUIT_BREAKER_THRESHOLD",
        "LONGEST_WAIT": "MAX_RETRY_DELAY",
        "RUNGS": "RETRY_DELAYS",
        "STOPS_AFTER": "DISABLE_AFTER",
        "rest_after": "cooldown_after",
        "wait_after": "retry_delay_after",
    },
    "commerce_agent.domain.services.customer_texts.order_notifications": {
        "Occasion": "NotificationKind",
        "PLACES": "PLACEHOLDERS",
        "USUAL": "DEFAULT_TEMPLATES",
        "UnknownPlace": "UnknownPlaceholder",
        "checked": "validate_notification_template",
        "filled": "render_notification",
    },
    "commerce_agent.domain.services.customer_texts.payments": {
        "spare": "unapplied_money",
    },
    "commerce_agent.domain.services.customer_texts.system": {
        "holding_line": "please_wait_line",
        "later_line": "out_of_hours_line",
    },
    "commerce_agent.domain.services.guardrails.amounts": {
        "AmountSeen": "AmountMatch",
    },
    "commerce_agent.domain.services.guardrails.claims": {
        "Promise": "ClaimKind",
        "PromiseSeen": "ClaimMatch",
        "find_promises": "find_claim_phrases",
    },
    "commerce_agent.domain.services.guardrails.fallback_replies": {
        "Fault": "FallbackReason",
        "safe_answer": "fallback_reply",
    },
    "commerce_agent.domain.services.guardrails.links": {
        "Lead": "ContactMatch",
        "LeadKind": "ContactKind",
        "same_address": "normalize_address",
        "same_number": "normalize_number",
    },
    "commerce_agent.domain.services.guardrails.reply_check": {
        "LONGEST_DRAFT": "MAX_DRAFT_LENGTH",
    },
    "commerce_agent.domain.services.imports.cells": {
        "read_yes": "read_boolean",
    },
    "commerce_agent.domain.services.intents.opt_out": {
        "opt_line": "opt_confirmation_text",
        "wants_messages": "parse_opt_keyword",
    },
    "commerce_agent.domain.services.intents.order_confirmation": {
        "calls_off": "requests_cancellation",
    },
    "commerce_agent.domain.services.optimistic_lock": {
        "ChangedMeanwhile": "VersionConflict",
    },
    "commerce_agent.domain.services.payment_rules": {
        "Trouble": "PaymentIssue",
        "trouble_with": "find_payment_issue",
    },
    "commerce_agent.domain.services.pricing": {
        "LARGEST_FEE": "MAX_FEE",
        "MOST_TIERS": "MAX_TIERS",
    },
    "commerce_agent.domain.services.reply_suggestions": {
        "suggested": "suggest_replies",
    },
    "commerce_agent.domain.services.search.query_terms": {
        "MOST_WORDS": "MAX_QUERY_WORDS",
        "SMALL_TALK": "STOP_WORDS",
        "asked_for": "extract_query_terms",
    },
    "commerce_agent.domain.services.search.synonyms": {
        "LONGEST_PHRASE": "MAX_PHRASE_WORDS",
    },
    "commerce_agent.domain.services.search.vocabulary": {
        "CatalogueWords": "CatalogueVocabulary",
        "SHORTEST_PREFIX": "MIN_PREFIX_LENGTH",
        "sound_of": "phonetic_key",
    },
    "commerce_agent.domain.services.text.blocks": {
        "newest": "latest_blocks",
        "place": "insert_blocks",
        "unknown_marks": "unknown_placeholders",
        "without_marks": "strip_placeholders",
    },
    "commerce_agent.domain.services.text.message_text": {
        "heard_text": "text_for_agent",
    },
    "commerce_agent.domain.services.text.number_words": {
        "NumberSeen": "NumberMatch",
    },
    "commerce_agent.domain.services.text.splitting": {
        "HARD_CAP": "MAX_PART_LENGTH",
        "MOST_BUBBLES": "MAX_PARTS",
        "split_bubbles": "split_message",
    },
    "commerce_agent.domain.services.text.template_variables": {
        "Filled": "RenderedText",
        "KNOWN": "KNOWN_VARIABLES",
        "checked": "validate_variables",
    },
    "commerce_agent.domain.services.turn_rules": {
        "ECHO_MEMORY": "ECHO_WINDOW",
        "REPLIES_IN_A_ROW": "MAX_REPLIES_PER_WINDOW",
        "REPLIES_WITHIN": "REPLY_LIMIT_WINDOW",
        "TOO_OLD": "MAX_MESSAGE_AGE",
        "next_try": "model_retry_delay",
    },
    "commerce_agent.domain.value_objects.event_names": {
        "wanted_events": "parse_event_filter",
    },
    "commerce_agent.domain.value_objects.order_status": {
        "EDGES": "TRANSITIONS",
    },
    "commerce_agent.domain.value_objects.payment_status": {
        "EDGES": "TRANSITIONS",
    },
    "commerce_agent.domain.value_objects.role": {
        "Sight": "Visibility",
    },
    "commerce_agent.domain.value_objects.service_rules": {
        "USUAL_TARGETS": "DEFAULT_SLA_TARGETS",
    },
    "commerce_agent.domain.value_objects.ticket_status": {
        "EDGES": "TRANSITIONS",
    },
    "commerce_agent.infrastructure.cache.announcements": {
        "CacheAnnouncements": "CacheChangeNotifier",
    },
    "commerce_agent.infrastructure.llm.conversation_messages": {
        "NO_PICTURES": "NO_IMAGES",
        "Pictures": "ImageDataUrls",
        "as_data": "wrap_customer_text",
    },
    "commerce_agent.infrastructure.llm.crm_langgraph_runner": {
        "CROWD": "MAX_TURNS_IN_GRAPH",
        "HISTORY": "MAX_FULL_HISTORY_MESSAGES",
    },
    "commerce_agent.infrastructure.llm.journal_view": {
        "MOST_IMAGES": "MAX_IMAGES",
        "all_done": "tool_result_steps",
        "all_heard": "customer_messages",
        "has_called_since_heard": "called_tool_since_last_message",
        "opening": "opening_messages",
        "repairs_since_heard": "repairs_since_last_message",
    },
    "commerce_agent.infrastructure.llm.prompts": {
        "PICTURE_NOTE": "IMAGE_NOTE",
        "moment": "turn_context_prompt",
    },
    "commerce_agent.infrastructure.llm.tool_calls": {
        "ToolCalls.carry_out": "execute_call",
    },
    "commerce_agent.infrastructure.maps.short_links": {
        "HttpMapLinks": "HttpMapLinkResolver",
    },
    "commerce_agent.infrastructure.payment.provider_http": {
        "Answer": "ProviderResponse",
        "judge": "raise_for_provider_status",
    },
    "commerce_agent.infrastructure.persistence.base.bulk": {
        "of_rows": "rows_statement",
    },
    "commerce_agent.infrastructure.persistence.base.identity_map": {
        "Kept": "IdentityMap",
        "violated": "violated_constraint",
    },
    "commerce_agent.infrastructure.persistence.base.lazy": {
        "OnDemand": "LazyStore",
        "of_tenant": "tenant_store",
        "of_viewer": "viewer_store",
    },
    "commerce_agent.infrastructure.persistence.base.repository": {
        "Mapped": "AggregateMapping",
    },
    "commerce_agent.infrastructure.persistence.base.visibility": {
        "Seen": "VisibilityFilter",
    },
    "commerce_agent.infrastructure.persistence.catalogue.repository": {
        "SHOWN": "PRODUCT_COLUMNS",
    },
    "commerce_agent.infrastructure.persistence.catalogue.search": {
        "LARGEST_RESULT": "MAX_RESULTS",
    },
    "commerce_agent.infrastructure.persistence.catalogue.search_sql": {
        "Shape": "QueryShape",
        "browsing": "browse_statement",
        "matching": "match_statement",
    },
    "commerce_agent.infrastructure.persistence.catalogue.stock": {
        "note_counts": "record_stock_adjustments",
    },
    "commerce_agent.infrastructure.persistence.conversations.locations": {
        "SqlPlaces": "SqlLocationFinder",
    },
    "commerce_agent.infrastructure.persistence.conversations.merge": {
        "fold": "merge_conversations",
    },
    "commerce_agent.infrastructure.persistence.customers.erasure": {
        "forget": "erase_customer_data",
    },
    "commerce_agent.infrastructure.persistence.helpdesk.queries": {
        "SqlDeskQueries": "SqlHelpdeskQueries",
    },
    "commerce_agent.infrastructure.persistence.inbound.out_of_order_events": {
        "SqlEarlyEvents": "SqlOutOfOrderEventStore",
    },
    "commerce_agent.infrastructure.persistence.notifications.templates": {
        "SqlNoticeTemplates": "SqlNotificationTemplateStore",
    },
    "commerce_agent.infrastructure.persistence.payments.repository": {
        "SqlPaymentRecord": "SqlPaymentAuditLog",
    },
    "commerce_agent.infrastructure.persistence.tables": {
        "LATEST": "LAST_ACTIVITY_SQL",
    },
    "commerce_agent.infrastructure.persistence.turns.repository": {
        "MOST_HANDLES": "MAX_HANDLES",
    },
    "commerce_agent.infrastructure.persistence.turns.snapshot": {
        "PLACE": "MESSAGE_ORDER_SQL",
        "SqlScenes": "SqlTurnSnapshotReader",
    },
    "commerce_agent.infrastructure.persistence.webhooks.deliveries": {
        "SqlCallbackDesk": "SqlDeliveryRepository",
        "task_of": "webhook_delivery_task",
    },
    "commerce_agent.infrastructure.persistence.webhooks.endpoints": {
        "SqlEventNews": "SqlEventFanOut",
    },
    "commerce_agent.infrastructure.sheets.header": {
        "CsvSheet": "PlainSheet",
        "FORMULA_SIGNS": "commerce_agent.infrastructure.imports.csv_reader:FORMULA_SIGNS",
        "MOST_UNPACKED": "commerce_agent.infrastructure.imports.xlsx_archive:MAX_UNPACKED_BYTES",
        "XlsxSheet": "PlainSheet",
    },
    "commerce_agent.worker": {
        "CHANNELS_EVERY": "CHANNEL_SWEEP_INTERVAL",
        "DAYS_EVERY": "RECONCILIATION_SWEEP_INTERVAL",
        "NEWS_EVERY": "EVENT_SWEEP_INTERVAL",
    },
    "gateway.application.ports.api_keys": {
        "NewKey": "NewApiKey",
    },
    "gateway.application.ports.event_stream": {
        "Place": "StreamCursor",
        "Told": "StreamEvent",
    },
    "gateway.application.ports.idempotency": {
        "Answer": "StoredResponse",
        "Attempt": "IdempotentRequest",
        "KeyReused": "IdempotencyKeyReused",
        "StillRunning": "RequestInProgress",
    },
    "gateway.application.ports.llm_work": {
        "LLMWork": "LLMUnitOfWork",
        "OpenLLMWork": "LLMUnitOfWorkFactory",
        "OpenSetupWork": "LLMSettingsUnitOfWorkFactory",
        "SetupWork": "LLMSettingsUnitOfWork",
    },
    "gateway.application.ports.simulated_phone": {
        "AnswerState": "ReplyState",
        "Bubble": "ReplyPart",
    },
    "gateway.application.services.auth.bearer": {
        "KEYS_STAY": "KEY_CACHE_TTL",
    },
    "gateway.application.services.auth.login": {
        "SESSIONS_STAY": "SESSION_CACHE_TTL",
    },
    "gateway.application.services.conversations.attachments": {
        "FilesOfMessages": "MessageFileReader",
    },
    "gateway.application.services.conversations.live_stream": {
        "LiveStream.news": "stream_events",
        "POLL": "POLL_INTERVAL",
        "Passing": "TransientEvent",
        "scope_of": "required_scope",
    },
    "gateway.application.services.conversations.presence": {
        "Doing": "PresenceActivity",
        "Presence.draft_kept": "notify_draft_saved",
        "Present": "PresentMember",
        "STAYS": "PRESENCE_TTL",
    },
    "gateway.application.services.conversations.reply_trace": {
        "Explanations": "ReplyTraceService",
        "Replies": "ReplyTraceReader",
    },
    "gateway.application.services.job_service": {
        "InvalidMoment": "InvalidTimestamp",
        "JobWork": "JobUnitOfWork",
        "LARGEST_BATCH": "MAX_BATCH_SIZE",
        "OpenJobWork": "JobUnitOfWorkFactory",
    },
    "gateway.application.services.jobs.name_check": {
        "JobNames": "JobNameChecker",
        "NamesOf": "LLMNamesLoader",
    },
    "gateway.application.services.jobs.status_reader": {
        "JobLooks": "JobStatusReader",
        "JobStatusReader.get_going": "get_uncached",
    },
    "gateway.application.services.jobs.submission": {
        "AcceptFreely": "JobInserter",
    },
    "gateway.application.services.jobs.watcher": {
        "AWAITED": "AWAITED_JOB_TOPICS",
        "JobWatch": "JobWatcher",
        "JobWatcher.hearing": "subscribe",
        "JobWatcher.news": "stream_updates",
        "News": "JobUpdate",
        "POLL": "POLL_INTERVAL",
        "StatusNews": "StatusUpdate",
        "stamp_of": "status_event_id",
    },
    "gateway.application.services.llm.configs": {
        "ConfigOf": "LLMConfigBuilder",
        "PROBE_PATIENCE": "PROBE_TIMEOUT",
        "ProbeUnanswered": "ProbeTimedOut",
    },
    "gateway.application.services.llm.pagination": {
        "newest_first": "newest_first_key",
        "page_by": "paginate_by_key",
    },
    "gateway.application.services.product_images": {
        "BadPicture": "InvalidProductImage",
        "NoSuchPicture": "ImageNotFound",
        "PICTURE_BYTES": "MAX_IMAGE_BYTES",
        "PICTURE_TYPES": "IMAGE_TYPES",
        "Picture": "ProductImage",
        "ProductPictures": "ProductImageService",
    },
    "gateway.application.services.webhooks.whatsapp_signature": {
        "SECRETS_REREAD": "SECRET_RELOAD_INTERVAL",
        "SECRETS_STAY": "SECRET_CACHE_TTL",
    },
    "gateway.application.services.whatsapp.sending": {
        "ChannelNeeded": "ChannelRequired",
        "WhatsAppSending": "WhatsAppSender",
    },
    "gateway.application.services.whatsapp.sessions": {
        "OpenWaha": "WahaClientFactory",
    },
    "gateway.application.services.whatsapp.simulator": {
        "BadPicture": "InvalidSimulatorImage",
        "FILE_BYTES": "MAX_FILE_BYTES",
        "PICTURE_BYTES": "MAX_IMAGE_BYTES",
        "Sent": "SimulatedContent",
    },
    "gateway.application.services.whatsapp.simulator_payloads": {
        "Attached": "MediaAttachment",
        "Said": "MessageContent",
        "message": "message_event",
        "read": "read_receipt_event",
    },
    "gateway.application.ttl_cache": {
        "Recent": "TtlCache",
    },
    "gateway.bootstrap": {
        "ServiceDesk": "gateway.container:HelpdeskServices",
    },
    "gateway.crm.dependencies": {
        "AtHand": "PresenceDep",
        "DeskReads": "HelpdeskReader",
        "EveryConversation": "UnfilteredConversations",
        "Explained": "ReplyTraces",
        "FilesInChats": "ChatFilesDep",
        "KeyFor": "CallerTenant",
        "Listeners": "WebhookEndpointsDep",
        "Live": "LiveEvents",
        "Looks": "JobStatuses",
        "Notices": "NotificationTemplatesDep",
        "OpenJobs": "JobUnitOfWorkDep",
        "OpenModels": "LLMUnitOfWorkDep",
        "OwnerFor": "CallerTenantOrPlatform",
        "Pictures": "ProductImages",
        "Sending": "WhatsAppSenderDep",
        "TenantFor": "PathTenant",
        "Watching": "JobWatcherDep",
        "container_of": "get_container",
        "desk_of": "helpdesk_for",
        "get_desk_queries": "get_helpdesk_queries",
        "get_every_conversation": "get_unfiltered_conversation_queries",
        "get_explanations": "get_reply_traces",
        "get_job_looks": "get_job_status_reader",
        "get_job_watch": "get_job_watcher",
        "get_notice_templates": "get_notification_templates",
        "get_open_jobs": "get_job_unit_of_work_factory",
        "get_open_models": "get_llm_unit_of_work_factory",
        "get_product_pictures": "get_product_images",
        "get_whatsapp_sending": "get_whatsapp_sender",
    },
    "gateway.domain.entities.api_key": {
        "Caller.speaks_for": "belongs_to",
        "checked_scopes": "validate_scopes",
    },
    "gateway.domain.entities.job": {
        "Answerer": "AgentRole",
        "Job.again": "copy_for_retry",
        "LONGEST_DEADLINE": "MAX_DEADLINE",
        "MOST_RETRIES": "MAX_RETRIES_LIMIT",
        "RetriesSpent": "RetriesExhausted",
    },
    "gateway.domain.entities.staff": {
        "LONGEST_PASSWORD": "MAX_PASSWORD_LENGTH",
        "SCOPES_OF": "ROLE_SCOPES",
        "SHORTEST_PASSWORD": "MIN_PASSWORD_LENGTH",
        "TlsNeeded": "TlsRequired",
    },
    "gateway.domain.repositories.job_repository": {
        "JobChangedMeanwhile": "JobVersionConflict",
    },
    "gateway.domain.value_objects.job_status": {
        "EDGES": "TRANSITIONS",
    },
    "gateway.domain.value_objects.plain_json": {
        "checked_object": "validate_json_object",
    },
    "gateway.domain.value_objects.prompt": {
        "LONGEST_PROMPT": "MAX_PROMPT_LENGTH",
    },
    "gateway.infrastructure.messaging.delayed_publisher": {
        "log": "shared.messaging.delayed_publisher:log",
    },
    "gateway.infrastructure.persistence.job_repository": {
        "accept_freely": "insert_jobs_directly",
    },
    "gateway.infrastructure.persistence.job_unit_of_work": {
        "BEGUN_ANEW": "REDRIVE_HANDLERS",
        "JobWork": "SqlJobUnitOfWork",
    },
    "gateway.infrastructure.persistence.llm_unit_of_work": {
        "PlatformSetupWork": "PlatformLLMSettingsUnitOfWork",
        "SqlLLMWork": "SqlLLMUnitOfWork",
        "open_setup_work": "open_llm_settings_unit_of_work",
    },
    "gateway.infrastructure.persistence.replies": {
        "SqlReplies": "SqlReplyTraceReader",
    },
    "gateway.infrastructure.persistence.simulated_phones_sql": {
        "BUBBLES": "REPLY_PARTS",
        "PUT": "INSERT_MESSAGE",
        "SEE": "MARK_READ",
        "SENT": "CUSTOMER_MESSAGE_STATE",
        "SHOP_OF_ID": "SHOP_BY_ID",
        "SHOP_OF_SLUG": "SHOP_BY_SLUG",
        "STAMP": "CHAT_VERSION",
        "TAKE_BACK": "DELETE_MESSAGE",
    },
    "gateway.interface.console.access": {
        "AtDesk": "CurrentSession",
        "Desk": "ConsoleSession",
        "ForeignForm": "CsrfCheckFailed",
        "at_desk": "require_console_session",
        "forget_session": "delete_session_cookie",
        "keep_session": "set_session_cookie",
        "send_to_login": "redirect_to_login",
    },
    "gateway.interface.console.formatting": {
        "attached": "gateway.interface.console.chat_formatting:attachment_details",
        "attempts": "gateway.interface.console.chat_formatting:attempts",
        "clock": "time_of_day",
        "cost": "gateway.interface.console.chat_formatting:cost",
        "indented": "pretty_json",
        "plain": "strip_markup",
        "told": "gateway.interface.console.chat_formatting:describe_activity",
        "tone": "avatar_colour",
        "waiting": "gateway.interface.console.chat_formatting:waiting",
        "when": "time_or_date",
    },
    "gateway.interface.console.inbox": {
        "Filter": "gateway.interface.console.inbox.filters:InboxFilter",
        "Read": "gateway.interface.console.inbox.page:CurrentInboxPage",
        "Reading": "gateway.interface.console.inbox.page:InboxPage",
        "Shown": "gateway.interface.console.inbox.filters:PageSize",
        "Values": "gateway.interface.console.inbox.page:TemplateContext",
        "Wanted": "gateway.interface.console.inbox.filters:CurrentFilter",
        "about": "gateway.interface.console.inbox.panel:details_fragment",
        "assign": "gateway.interface.console.inbox.actions:assign",
        "attach": "gateway.interface.console.inbox.composer:send_file",
        "console": "gateway.interface.console.login:console_home",
        "conversation": "gateway.interface.console.inbox.reading:conversation_page",
        "file": "gateway.interface.console.inbox.reading:download_file",
        "inbox": "gateway.interface.console.inbox.reading:inbox_page",
        "label": "gateway.interface.console.inbox.panel:add_label",
        "messages": "gateway.interface.console.inbox.reading:messages_fragment",
        "resolve": "gateway.interface.console.inbox.actions:resolve",
        "return_to_ai": "gateway.interface.console.inbox.actions:return_to_ai",
        "seen": "gateway.interface.console.inbox.actions:mark_read",
        "send_again": "gateway.interface.console.inbox.composer:resend_message",
        "snooze": "gateway.interface.console.inbox.actions:snooze",
        "take_over": "gateway.interface.console.inbox.actions:take_over",
        "unlabel": "gateway.interface.console.inbox.panel:remove_label",
        "why": "gateway.interface.console.inbox.reading:reply_trace_fragment",
        "write": "gateway.interface.console.inbox.composer:send_message_or_note",
    },
    "gateway.interface.console.login": {
        "form_of": "read_form",
    },
    "gateway.interface.console.inbox.participants": {
        "be_present": "update_presence",
        "join": "add_participant",
        "keep_draft": "gateway.interface.console.inbox.composer:save_draft",
        "leave": "remove_participant",
        "present": "presence_fragment",
    },
    "gateway.interface.console.inbox.timeline": {
        "Line": "TimelineEntry",
        "woven": "merge_timeline",
    },
    "gateway.interface.console.tickets": {
        "ReadAll": "CurrentTicketListView",
        "Reading": "TicketListView",
        "every_ticket": "ticket_list_page",
        "move_any_ticket": "move_ticket_from_list",
        "move_ticket": "gateway.interface.console.inbox.panel:move_ticket",
        "open_ticket": "gateway.interface.console.inbox.panel:open_ticket",
    },
    "gateway.interface.controllers.agent_config_controller": {
        "Expected": "ExpectedVersion",
    },
    "gateway.interface.controllers.crm.channel_controller": {
        "Expected": "ExpectedVersion",
        "end_rotation": "end_channel_secret_rotation",
        "rotate_secret": "rotate_channel_secret",
    },
    "gateway.interface.controllers.crm.conversation_controller": {
        "get_file": "get_message_file",
        "why": "get_reply_trace",
        "write_note": "create_note",
    },
    "gateway.interface.controllers.crm.customer_controller": {
        "forget_customer": "erase_customer",
    },
    "gateway.interface.controllers.crm.dead_letter_controller": {
        "redrive": "redrive_dead_letter",
    },
    "gateway.interface.controllers.crm.label_controller": {
        "Arranger": "Writer",
        "Expected": "ExpectedVersion",
        "Labeller": "ConversationWriter",
        "Looker": "ConversationReader",
        "count_labels": "list_labels_with_counts",
    },
    "gateway.interface.controllers.crm.member_controller": {
        "change_member": "update_member",
    },
    "gateway.interface.controllers.crm.notice_controller": {
        "list_notices": "list_notification_templates",
        "preview_notice": "preview_notification_template",
        "reset_notice": "reset_notification_template",
        "set_notice": "set_notification_template",
    },
    "gateway.interface.controllers.crm.order_controller": {
        "Expected": "ExpectedVersion",
        "add_item": "add_order_item",
        "open_order": "create_order",
        "set_delivery": "set_order_delivery",
        "set_item": "set_order_item",
        "show_order": "create_order_recap",
    },
    "gateway.interface.controllers.crm.participant_controller": {
        "be_present": "update_presence",
        "keep_draft": "save_draft",
        "list_present": "list_presence",
    },
    "gateway.interface.controllers.crm.payment_account_controller": {
        "Expected": "ExpectedVersion",
    },
    "gateway.interface.controllers.crm.product_controller": {
        "Expected": "ExpectedVersion",
        "add_image": "add_product_image",
    },
    "gateway.interface.controllers.crm.quick_reply_controller": {
        "Arranger": "Writer",
        "Expected": "ExpectedVersion",
        "get_by_shortcut": "get_quick_reply_by_shortcut",
    },
    "gateway.interface.controllers.crm.tenant_controller": {
        "Expected": "ExpectedVersion",
    },
    "gateway.interface.controllers.crm.ticket_board_controller": {
        "Arranger": "Writer",
        "Expected": "ExpectedVersion",
        "Opener": "TicketWriter",
        "apply_template": "apply_ticket_template",
        "create_template": "create_ticket_template",
        "delete_template": "delete_ticket_template",
        "get_template": "get_ticket_template",
        "list_templates": "list_ticket_templates",
        "replace_template": "replace_ticket_template",
    },
    "gateway.interface.controllers.crm.ticket_controller": {
        "Expected": "ExpectedVersion",
        "add_comment": "add_ticket_comment",
        "list_comments": "list_ticket_comments",
        "list_history": "list_ticket_history",
        "open_ticket": "create_ticket",
    },
    "gateway.interface.controllers.crm.webhook_controller": {
        "WhatsAppShortcut": "gateway.interface.fast_path.whatsapp_webhook:WhatsAppFastPath",
    },
    "gateway.interface.controllers.crm.webhook_endpoint_controller": {
        "change_endpoint": "update_endpoint",
        "remove_endpoint": "delete_endpoint",
    },
    "gateway.interface.controllers.health_controller": {
        "Alive": "HealthResponse",
        "Ready": "ReadinessResponse",
    },
    "gateway.interface.controllers.job_controller": {
        "LONGEST_STREAM": "MAX_STREAM_DURATION",
        "LONGEST_WAIT": "MAX_WAIT_SECONDS",
        "SeenJob": "PathJob",
        "list_attempts": "list_job_attempts",
        "location": "job_url",
        "submitted": "wait_for_submitted_job",
    },
    "gateway.interface.controllers.llm_config_controller": {
        "Expected": "ExpectedVersion",
    },
    "gateway.interface.controllers.media_controller": {
        "get_product_picture": "get_product_image",
    },
    "gateway.interface.controllers.prompt_template_controller": {
        "Expected": "ExpectedVersion",
    },
    "gateway.interface.controllers.stream_controller": {
        "LONGEST": "MAX_STREAM_DURATION",
        "own_shop": "caller_tenant",
        "seen_place": "resume_cursor",
        "stream": "stream_events",
    },
    "gateway.interface.controllers.wa_controller": {
        "get_qr": "get_qr_code",
        "get_session": "get_whatsapp_session",
        "list_sessions": "list_whatsapp_sessions",
        "restart_session": "restart_whatsapp_session",
        "send": "send_whatsapp_message",
        "start_session": "start_whatsapp_session",
    },
    "gateway.interface.controllers.webhook_delivery_controller": {
        "Looker": "DeliveryReader",
        "Teller": "DeliveryWriter",
    },
    "gateway.interface.errors": {
        "Refusal": "HandledError",
        "internal": "internal_error",
        "of_any": "error_response",
        "of_domain": "from_domain_error",
        "of_http": "from_http_error",
        "of_validation": "from_validation_error",
    },
    "gateway.interface.fast_path.protocol": {
        "Reply": "FastPathReply",
        "Shortcut": "FastPath",
        "ShortcutHttp": "FastPathHttp",
    },
    "gateway.interface.fast_path.submit_job": {
        "JobShortcut": "JobFastPath",
    },
    "gateway.interface.http.api_route": {
        "EarlierAnswer": "PreviousResponse",
        "earlier_answer": "stored_response",
    },
    "gateway.interface.http.context": {
        "id_of": "resolve_request_id",
        "note": "record_request",
    },
    "gateway.interface.http.files": {
        "file_answer": "file_response",
    },
    "gateway.interface.http.limits": {
        "BATCHES": "BATCH_PATH",
        "BATCH_BODY_BYTES": "MAX_BATCH_BODY_BYTES",
        "BODY_BYTES": "MAX_BODY_BYTES",
        "CHAT_FILE_BODY_BYTES": "MAX_CHAT_FILE_BODY_BYTES",
        "CHAT_FILE_BYTES": "MAX_CHAT_FILE_BYTES",
        "PRODUCT_PICTURE_BYTES": "MAX_PRODUCT_IMAGE_BYTES",
        "SHEET_BYTES": "MAX_SHEET_BYTES",
    },
    "gateway.interface.http.protocol": {
        "OTHER_BYTES": "MAX_HEADER_BYTES",
        "most_connections": "max_connections",
    },
    "gateway.interface.http.uploads": {
        "received": "spooled_body",
    },
    "gateway.interface.http.webhook_endpoint": {
        "Address": "WebhookTarget",
        "HEADER_LENGTH": "MAX_HEADER_LENGTH",
        "LENGTH": "CONTENT_LENGTH",
        "Room": "TenantBulkhead",
        "WebhookDoor": "WebhookEndpoint",
    },
    "gateway.interface.sandbox.page": {
        "act": "submit_payment_form",
        "show": "show_payment_page",
    },
    "gateway.interface.schemas.channels": {
        "ChannelAnswer": "ChannelResponse",
    },
    "gateway.interface.schemas.common": {
        "Answer": "ResponseBody",
        "MOST_VALUES": "MAX_BODY_VALUES",
        "read": "read_fields",
        "tagged": "set_etag",
        "written_plainly": "require_digits",
    },
    "gateway.interface.schemas.conversations": {
        "ActivityAnswer": "ActivityResponse",
        "BulkAnswer": "BulkUpdateResponse",
        "ConversationAnswer": "ConversationResponse",
        "LabelMarkAnswer": "ConversationLabelResponse",
        "MessageAnswer": "MessageResponse",
        "NoteAnswer": "NoteResponse",
        "StepAnswer": "TraceStepResponse",
        "WhyAnswer": "ReplyTraceResponse",
    },
    "gateway.interface.schemas.customers": {
        "CustomerAnswer": "CustomerResponse",
    },
    "gateway.interface.schemas.jobs": {
        "AttemptAnswer": "AttemptResponse",
        "BatchAnswer": "BatchResponse",
        "JobAnswer": "JobResponse",
    },
    "gateway.interface.schemas.labels": {
        "AppliedAnswer": "LabelsAppliedResponse",
        "CountedLabelAnswer": "LabelWithCountResponse",
        "LabelAnswer": "LabelResponse",
        "StandingAnswer": "LabelLinkResponse",
        "StandingLabelAnswer": "AppliedLabelResponse",
        "UndoneAnswer": "LabelsUndoneResponse",
    },
    "gateway.interface.schemas.members": {
        "MemberAnswer": "MemberResponse",
    },
    "gateway.interface.schemas.models": {
        "AgentConfigAnswer": "AgentConfigResponse",
        "BudgetAnswer": "BudgetResponse",
        "Degree": "TemperatureValue",
        "LLMConfigAnswer": "LLMConfigResponse",
        "LLMConfigVersionAnswer": "LLMConfigVersionResponse",
        "ProbeAnswer": "ProbeResponse",
        "PromptTemplateAnswer": "PromptTemplateResponse",
        "RenderedAnswer": "RenderedTemplateResponse",
        "UsageAnswer": "UsageResponse",
    },
    "gateway.interface.schemas.notices": {
        "NoticeAnswer": "NotificationTemplateResponse",
        "NoticeBody": "NotificationTemplateBody",
        "NoticesAnswer": "NotificationTemplatesResponse",
        "PreviewAnswer": "PreviewResponse",
    },
    "gateway.interface.schemas.orders": {
        "CallOffAnswer": "CancellationResponse",
        "ChargeAnswer": "ChargeResponse",
        "DeliveryAnswer": "OrderDeliveryResponse",
        "LineAnswer": "OrderLineResponse",
        "LocationAnswer": "LocationResponse",
        "OrderAnswer": "OrderResponse",
        "PriceChangeAnswer": "PriceChangeResponse",
        "QuietBody": "QuietHoursBody",
        "ShownAnswer": "OrderRecapResponse",
    },
    "gateway.interface.schemas.participants": {
        "DraftAnswer": "DraftResponse",
        "ParticipantAnswer": "ParticipantResponse",
        "PresentAnswer": "PresenceResponse",
    },
    "gateway.interface.schemas.payment_accounts": {
        "AccountTested": "AccountTestResponse",
        "PaymentAccountAnswer": "PaymentAccountResponse",
    },
    "gateway.interface.schemas.payments": {
        "BooksAnswer": "PaymentTotalsResponse",
        "DifferenceAnswer": "DifferenceResponse",
        "PaymentAnswer": "PaymentResponse",
        "ReconciliationAnswer": "ReconciliationResponse",
    },
    "gateway.interface.schemas.products": {
        "ProductAnswer": "ProductResponse",
        "ProductsFound": "ProductSearchResponse",
        "VariantAnswer": "VariantResponse",
    },
    "gateway.interface.schemas.quick_replies": {
        "ExpandedAnswer": "ExpandedTextResponse",
        "QuickReplyAnswer": "QuickReplyResponse",
        "Word": "ShortText",
    },
    "gateway.interface.schemas.service": {
        "Clock": "TimeOfDay",
    },
    "gateway.interface.schemas.sessions": {
        "NewSessionAnswer": "NewSessionResponse",
        "SessionAnswer": "StaffSessionResponse",
    },
    "gateway.interface.schemas.sheets": {
        "FaultAnswer": "RowErrorResponse",
        "ImportAnswer": "ImportResponse",
    },
    "gateway.interface.schemas.simulator": {
        "BubbleAnswer": "ReplyPartResponse",
        "ChatAnswer": "ChatResponse",
        "CustomerAnswer": "SimulatorCustomerResponse",
        "CustomersAnswer": "SimulatorCustomersResponse",
        "FileBody": "SimulatorFileBody",
        "InfoAnswer": "SimulatorInfoResponse",
        "LocationBody": "SimulatorLocationBody",
        "MessageAnswer": "SimulatorMessageResponse",
        "ReplyAnswer": "ReplyResponse",
        "SeenAnswer": "MarkedReadResponse",
        "SentAnswer": "SimulatorSentResponse",
        "ShopAnswer": "ShopResponse",
    },
    "gateway.interface.schemas.tenants": {
        "ProfileAnswer": "ProfileResponse",
        "TenantAnswer": "TenantResponse",
    },
    "gateway.interface.schemas.tickets": {
        "AppliedAnswer": "AppliedTemplateResponse",
        "BoardAnswer": "BoardResponse",
        "ChangeAnswer": "TicketEventResponse",
        "ClockAnswer": "SlaTimerResponse",
        "ColumnAnswer": "ColumnResponse",
        "CommentAnswer": "CommentResponse",
        "ItemAnswer": "ChecklistItemResponse",
        "ItemBody": "ChecklistItemBody",
        "LinksAnswer": "TicketLinksResponse",
        "Move": "TicketMove",
        "TemplateAnswer": "TicketTemplateResponse",
        "TicketAnswer": "TicketResponse",
    },
    "gateway.interface.schemas.webhooks": {
        "DeliveryAnswer": "DeliveryResponse",
        "EndpointAnswer": "EndpointResponse",
        "NewEndpointAnswer": "NewEndpointResponse",
        "Replayed": "ReplayResponse",
        "WebhookSecretAnswer": "WebhookSecretResponse",
    },
    "gateway.interface.schemas.whatsapp": {
        "QrAnswer": "QrResponse",
        "SentAnswer": "SentMessageResponse",
        "SessionAnswer": "WhatsAppSessionResponse",
    },
    "gateway.interface.schemas.work": {
        "DeadLetterAnswer": "DeadLetterResponse",
    },
    "gateway.interface.simulator.access": {
        "shop_of_path": "get_path_shop",
    },
    "gateway.interface.simulator.api": {
        "checked_address": "validate_address",
        "get_answer": "get_reply",
        "info": "get_info",
        "see_messages": "mark_messages_read",
    },
    "gateway.interface.simulator.delivery": {
        "post_inside": "post_in_process",
    },
    "gateway.interface.simulator.events": {
        "changes": "chat_changes",
        "events": "stream_chat_events",
    },
    "gateway.interface.simulator.page": {
        "choose": "shop_list_page",
        "simulate": "simulator_page",
    },
    "llm_worker.application.ports.jobs": {
        "JobDesk": "JobStore",
        "JobNews": "JobNotifier",
    },
    "llm_worker.application.ports.llm_settings": {
        "Setup": "TenantLLMSettings",
        "SetupNames": "LLMSettingNames",
        "Setups": "LLMSettingsSource",
        "setup_with": "settings_with_model",
    },
    "llm_worker.application.services.processing_service": {
        "HISTORY": "MAX_HISTORY_MESSAGES",
    },
    "llm_worker.domain.entities.prompt_template": {
        "LONGEST_BODY": "MAX_BODY_LENGTH",
    },
    "llm_worker.domain.services.job_retry": {
        "after_failure": "decide_retry",
    },
    "llm_worker.domain.services.template_renderer": {
        "LONGEST_RENDERED": "MAX_RENDERED_LENGTH",
        "Place": "Placeholder",
        "places": "find_placeholders",
    },
    "llm_worker.infrastructure.cache.breaker_status": {
        "BreakerBoard": "BreakerStatusPublisher",
        "BreakerStatusPublisher.show": "publish",
    },
    "llm_worker.infrastructure.cache.job_notifier": {
        "CachedJobNews": "CacheJobNotifier",
    },
    "llm_worker.infrastructure.llm.agent_nodes": {
        "opening": "initial_state",
    },
    "llm_worker.infrastructure.llm.bounded_transport": {
        "DOCUMENT_BYTES": "MAX_DOCUMENT_BYTES",
        "DOCUMENT_PARTS": "MAX_DOCUMENT_PARTS",
        "ERROR_BYTES": "MAX_ERROR_BYTES",
        "STREAM_BYTES": "MAX_STREAM_BYTES",
    },
    "llm_worker.infrastructure.llm.completions": {
        "Answer": "Completion",
        "MAX_ANSWER_CHARACTERS": "MAX_COMPLETION_CHARACTERS",
        "mend_arguments": "repair_arguments",
        "read_answer": "read_completion",
    },
    "llm_worker.infrastructure.llm.concurrency_limit": {
        "ConcurrencyLimiter.place": "slot",
    },
    "llm_worker.infrastructure.llm.errors": {
        "error_in_answer": "error_in_response",
    },
    "llm_worker.infrastructure.llm.guards": {
        "Guards": "ResilienceState",
    },
    "llm_worker.infrastructure.llm.images": {
        "seen_by": "messages_for_model",
    },
    "llm_worker.infrastructure.llm.llm_factory": {
        "Ready": "CachedModel",
    },
    "llm_worker.infrastructure.llm.prompt_prefix": {
        "lasting_and_changing": "split_cacheable_prefix",
    },
    "llm_worker.infrastructure.llm.streamed_completion": {
        "StreamedAnswer": "StreamedCompletion",
    },
    "llm_worker.infrastructure.llm.structured": {
        "Form": "OutputSchema",
        "OutputSchema.mending": "repair_messages",
    },
    "llm_worker.infrastructure.llm.timeout": {
        "DeadlinePassed": "DeadlineExceeded",
    },
    "llm_worker.infrastructure.persistence.jobs": {
        "SqlJobDesk": "SqlJobStore",
    },
    "llm_worker.infrastructure.persistence.llm_budget_repository": {
        "IN_THE_WAY": "BLOCKING_BUDGET_SQL",
    },
    "llm_worker.infrastructure.persistence.llm_config_repository": {
        "config_named": "load_llm_config",
        "models_of": "load_llm_configs",
    },
    "llm_worker.infrastructure.persistence.llm_settings": {
        "REMEMBERED": "CACHE_TTL",
        "SqlSetups": "SqlLLMSettingsSource",
        "names_of": "load_setting_names",
    },
    "llm_worker.infrastructure.persistence.llm_usage": {
        "IS_SPENT": "BUDGET_SPENT_SQL",
        "ITS_DAY": "TENANT_DAY_SQL",
        "counted": "add_usage_sql",
    },
    "llm_worker.infrastructure.persistence.overdue_jobs": {
        "look_after": "recover_overdue_job",
    },
    "messenger.application.bulkhead": {
        "ChannelBulkhead.place": "slot",
        "Rooms": "ChannelBulkhead",
    },
    "messenger.application.ports": {
        "Sends": "SendRepository",
    },
    "messenger.domain": {
        "Claimed": "ClaimResult",
        "Outgoing": "OutgoingMessage",
        "Windows": "SendTimeouts",
        "hold": "resend_delay",
    },
    "messenger.infrastructure.send_sql": {
        "KEEP_ID": "SAVE_NATIVE_ID",
        "PUT_BACK": "REQUEUE",
        "TAKE_BACK": "RELEASE_CLAIM",
    },
    "messenger.infrastructure.sends": {
        "SqlSends": "SqlSendRepository",
    },
    "shared.breakers": {
        "BreakerPicture": "BreakerSnapshot",
        "EVERY": "PUBLISH_INTERVAL",
        "FADES": "SNAPSHOT_TTL",
        "WorkerPicture": "WorkerSnapshot",
        "answer_reset": "acknowledge_reset",
        "ask_to_reset": "request_reset",
        "look": "read_snapshots",
        "show": "publish_snapshot",
    },
    "shared.cache.subscription": {
        "Heard": "SubscriptionBuffer",
    },
    "shared.channels.events": {
        "WahaEvent": "ChannelEvent",
    },
    "shared.channels.json_fields": {
        "LONGEST_NAME": "MAX_NAME_LENGTH",
        "LONGEST_TEXT": "MAX_TEXT_LENGTH",
        "moment": "read_timestamp",
    },
    "shared.jobs": {
        "NEWS": "DISPATCH_EVENTS",
        "delta_news": "delta_notification",
        "news_task": "dispatch_events_task",
        "reset_news": "reset_notification",
        "status_news": "status_notification",
        "topics_of_ids": "job_topic_pattern",
    },
    "shared.kernel.batcher": {
        "Batcher.is_at_work": "is_busy",
        "Batcher.one": "submit",
        "Gathered": "Batcher",
        "LARGE": "MAX_BATCH_SIZE",
        "Together": "BatchHandler",
    },
    "shared.kernel.retry_after": {
        "SHORTEST": "MIN_RETRY_AFTER",
    },
    "shared.media.kinds": {
        "ending_of": "extension_of",
        "picture_type": "image_type",
        "picture_url": "product_image_url",
    },
    "shared.messaging.backoff": {
        "after_error": "delay_after_error",
        "while_unavailable": "delay_while_unavailable",
    },
    "shared.messaging.broker": {
        "keep": "maintain_session",
    },
    "shared.messaging.cancellation": {
        "end": "cancel_and_wait",
    },
    "shared.messaging.consume": {
        "TRIES": "MAX_ATTEMPTS",
    },
    "shared.messaging.dead_letters": {
        "BeginAnew": "RedriveHandler",
    },
    "shared.messaging.delays": {
        "RUNGS": "DELAY_TIERS",
        "rung": "delay_tier",
    },
    "shared.messaging.platform": {
        "Work": "QueueRuntime",
        "open_work": "open_queue_runtime",
    },
    "shared.messaging.postgres": {
        "CONTENTION": "MAX_CONTENTION_WAIT",
    },
    "shared.messaging.queue_connection": {
        "Lane": "QueueConnection",
    },
    "shared.messaging.relay": {
        "WINDOW": "MAX_PUBLISHED_TASKS",
    },
    "shared.messaging.rows": {
        "Picked": "ClaimResult",
    },
    "shared.messaging.topology": {
        "Hint": "WakeUpMessage",
        "PATIENCE_SECONDS": "BROKER_TIMEOUT_SECONDS",
        "dead_name": "dead_letter_queue_name",
        "delay_name": "delay_queue_name",
    },
    "shared.messaging.wake_up_consumer": {
        "HintConsumer": "WakeUpConsumer",
    },
    "shared.observability.heartbeat": {
        "STALE": "STALE_AFTER",
    },
    "shared.observability.process": {
        "spare_the_collector": "tune_garbage_collector",
    },
    "shared.persistence.contention": {
        "TRIES": "MAX_CONTENTION_ATTEMPTS",
        "retried": "retry_on_contention",
    },
    "shared.persistence.database": {
        "Database.closes_with_it": "on_close",
        "NobodyToWake": "NullWaker",
        "committed": "fetch_autocommit",
    },
    "shared.persistence.driver.connection": {
        "AutoBeginConnection.make_sure": "check_alive",
        "BeginningConnection": "AutoBeginConnection",
    },
    "shared.persistence.driver.single_statement": {
        "OneStatement": "SingleStatement",
    },
    "shared.persistence.metadata": {
        "moment": "timestamp_column",
        "words_index": "full_text_index",
    },
    "shared.persistence.outbox": {
        "enqueuing": "enqueue_tasks_sql",
        "telling": "insert_events_sql",
    },
    "shared.security.crypto": {
        "Undecipherable": "DecryptionFailed",
    },
    "shared.security.transport": {
        "Answer": "StreamedResponse",
    },
    "shared.waha.identity": {
        "Me": "OwnAddresses",
        "Place": "ChatTarget",
        "place": "find_chat",
    },
    "shared.waha.responses": {
        "native_id_of_answer": "native_id_of_response",
    },
    "shared.waha.session_config": {
        "completed": "config_with_webhook",
    },
}
"""Current module path → old name → current name.

A name that now lives in another module is written ``module:name``. A renamed method is written
``"CurrentClassName.old": "new"``.
"""
