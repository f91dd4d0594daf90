-- Triggers that write the audit log in the transaction of each change.
--
-- enable_seqscan is off because a plan made while a table was small would scan it for every row of
-- an import. jit is off because compiling the recursive query takes half a second on every call.

-- Write one entry: tenant, action, subject's id, subject's name, data. `app.actor` is hex-encoded
-- JSON, which `shared.persistence.database.connection` sets.
CREATE FUNCTION audit_write(uuid, text, uuid, text, jsonb) RETURNS void
LANGUAGE plpgsql AS $$
DECLARE
    who jsonb := nullif(
        convert_from(decode(current_setting('app.actor', true), 'hex'), 'UTF8'), '');
BEGIN
    INSERT INTO audit_log (tenant_id, id, action, subject_id, subject, data,
                           actor_kind, actor_id, actor, via, address)
    VALUES ($1, gen_random_uuid(), $2, $3, coalesce($4, ''), $5,
            coalesce(who->>'kind', 'system'), CAST(who->>'id' AS uuid),
            coalesce(who->>'name', ''), who->>'via', who->>'address');
END
$$;

-- Reduce a URL to its scheme and host: its user part, path or query can hold credentials.
CREATE FUNCTION audit_value(field text, value jsonb) RETURNS jsonb
LANGUAGE sql IMMUTABLE AS $$
    SELECT CASE WHEN field ~ 'url$' THEN to_jsonb(regexp_replace(
        value #>> '{}', '^([a-zA-Z]+://)?([^/?#]*@)?([^/?#]*).*$', '\1\3')) ELSE value END
$$;

-- Flatten a document to dotted field names, without empty values.
CREATE FUNCTION audit_fields(document jsonb) RETURNS TABLE(field text, value jsonb)
LANGUAGE sql IMMUTABLE AS $$
    WITH RECURSIVE walk AS (
        SELECT key AS field, value FROM jsonb_each(document)
        UNION ALL
        SELECT walk.field || '.' || part.key, part.value FROM walk, jsonb_each(
            CASE jsonb_typeof(walk.value) WHEN 'object' THEN walk.value END) part
    )
    SELECT field, value FROM walk
    WHERE jsonb_typeof(value) <> 'object' AND value NOT IN ('null', '""', '[]')
$$;

-- List the fields that differ. Values are kept only for the columns in `shown`, so a new column
-- cannot leak a secret.
CREATE FUNCTION audit_changes(old_row jsonb, new_row jsonb, shown text[]) RETURNS jsonb
LANGUAGE sql IMMUTABLE AS $$
    SELECT jsonb_agg(
        CASE WHEN split_part(field, '.', 1) = ANY (shown)
                  AND field !~ 'ciphertext|secret|password|digest|(key|token)$'
        THEN jsonb_build_object(
            'field', field, 'old', audit_value(field, o.value), 'new', audit_value(field, n.value))
        ELSE jsonb_build_object(
            'field', regexp_replace(field, '_(ciphertext|hash)$', ''), 'hidden', true)
        END ORDER BY array_position(shown, split_part(field, '.', 1)), field)
    FROM audit_fields(old_row) o FULL JOIN audit_fields(new_row) n USING (field)
    WHERE o.value IS DISTINCT FROM n.value
$$;

-- False while a shop is being deleted, which must not write new entries for it.
CREATE FUNCTION audit_is_active(uuid) RETURNS boolean
LANGUAGE sql STABLE AS $$
    SELECT EXISTS (SELECT FROM tenants WHERE id = $1 AND deleting_since IS NULL)
$$;

-- Record a change to a row. Arguments: the kind, the column that names a row, the shown columns,
-- and the ignored columns or * for all others. A column in neither list is recorded by name only.
--
-- Tables that the message path writes use UPDATE OF, so that its statements fire no trigger.
CREATE FUNCTION audit_row() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER
SET search_path = public, pg_temp SET enable_seqscan = off SET jit = off AS $$
DECLARE
    whole jsonb := coalesce(to_jsonb(NEW), to_jsonb(OLD));
    tenant uuid := coalesce(
        whole->>'tenant_id', CASE TG_TABLE_NAME WHEN 'tenants' THEN whole->>'id' END);
    shown text[] := string_to_array(TG_ARGV[2], ' ');
    ignored text[] := string_to_array(TG_ARGV[3], ' ');
    changes jsonb;
BEGIN
    IF tenant IS NULL OR TG_OP = 'DELETE' AND NOT audit_is_active(tenant) THEN
        RETURN NULL;
    END IF;
    IF TG_ARGV[3] = '*' THEN
        ignored := ARRAY(SELECT jsonb_object_keys(whole - shown));
    END IF;
    changes := audit_changes(to_jsonb(OLD) - ignored, to_jsonb(NEW) - ignored, shown);
    IF changes IS NOT NULL OR TG_OP <> 'UPDATE' THEN
        PERFORM audit_write(
            tenant,
            TG_ARGV[0] || CASE TG_OP
                WHEN 'INSERT' THEN '.created' WHEN 'UPDATE' THEN '.updated' ELSE '.deleted' END,
            CAST(whole->>'id' AS uuid), audit_value(TG_ARGV[1], whole->TG_ARGV[1]) #>> '{}',
            jsonb_build_object('changes', coalesce(changes, '[]')));
    END IF;
    RETURN NULL;
END
$$;

CREATE TRIGGER audit_shop AFTER UPDATE ON tenants
FOR EACH ROW EXECUTE FUNCTION audit_row(
    'shop', 'name',
    'name slug status currency timezone language profile llm_config_name checking_model selling'
    ' service agent_rights two_factor_required follow_up_rules ai_paused_at checking_off'
    ' cost_rates restored_at restore_reviewed_at proposals_off forgets_quiet_chats',
    'tenant_id id version created_at wrapped_key custom_tools ai_paused_by deleting_since tax'
    ' delivery payment_settings restore_missing_since restore_reviewed_by earlier_cost_rates');

CREATE TRIGGER audit_shop_created AFTER INSERT ON tenants
FOR EACH ROW EXECUTE FUNCTION audit_row('shop', 'name', 'name slug', '*');

CREATE TRIGGER audit_tax AFTER UPDATE OF tax ON tenants
FOR EACH ROW EXECUTE FUNCTION audit_row('tax', 'name', 'tax', '*');

CREATE TRIGGER audit_delivery AFTER UPDATE OF delivery ON tenants
FOR EACH ROW EXECUTE FUNCTION audit_row('delivery', 'name', 'delivery', '*');

CREATE TRIGGER audit_payment_methods AFTER UPDATE OF payment_settings ON tenants
FOR EACH ROW EXECUTE FUNCTION audit_row('payment_methods', 'name', 'payment_settings', '*');

CREATE TRIGGER audit_member
AFTER INSERT OR DELETE OR UPDATE OF name, email, role, team, sees, active, password_hash,
    preset, rights
ON memberships
FOR EACH ROW EXECUTE FUNCTION audit_row(
    'member', 'name',
    'name email role team sees active preset rights',
    'tenant_id id version created_at available seen_at given_at language');

CREATE TRIGGER audit_api_key
AFTER INSERT OR DELETE OR UPDATE OF name, prefix, scopes, expires_at ON api_keys
FOR EACH ROW EXECUTE FUNCTION audit_row(
    'api_key', 'name',
    'name prefix scopes expires_at',
    'tenant_id id version created_at digest last_used_at created_by revoked_at');

CREATE TRIGGER audit_webhook
AFTER INSERT OR DELETE OR UPDATE OF url, description, events, active, stopped_because,
    secret_ciphertext ON webhook_endpoints
FOR EACH ROW EXECUTE FUNCTION audit_row(
    'webhook', 'url',
    'url description events active stopped_because',
    'tenant_id id version created_at seen_tx seen_id asked_tx asked_id failures failing_since'
    ' rests_until removed_event_id previous_secret_ciphertext previous_valid_until');

CREATE TRIGGER audit_signing_secret AFTER UPDATE ON webhook_secrets
FOR EACH ROW EXECUTE FUNCTION audit_row(
    'signing_secret', '',
    '',
    'tenant_id id version created_at previous_secret_ciphertext previous_valid_until');

CREATE TRIGGER audit_payment_account AFTER INSERT OR DELETE OR UPDATE ON payment_accounts
FOR EACH ROW EXECUTE FUNCTION audit_row(
    'payment_account', 'name',
    'name provider is_production active is_default simulated_only fee fee_basis_points',
    'tenant_id id version created_at needs_setup');

CREATE TRIGGER audit_bank_feed AFTER INSERT OR DELETE OR UPDATE ON bank_feeds
FOR EACH ROW EXECUTE FUNCTION audit_row(
    'bank_feed', 'provider',
    'refreshes',
    'tenant_id id provider is_webhook_registered accounts poll_at polled_at refreshed_at'
    ' is_out_of_points failing_since is_token_refused bad_signature_at problem created_at');

CREATE TRIGGER audit_model AFTER INSERT OR DELETE OR UPDATE ON llm_configs
FOR EACH ROW EXECUTE FUNCTION audit_row(
    'model', 'name',
    'provider model base_url api_key_env temperature max_tokens timeout_seconds active'
    ' min_answer_length price_in_per_million price_out_per_million structured_output'
    ' context_tokens sees_images reasoning_effort preset price_cache_read_per_million'
    ' price_cache_write_per_million uses_platform',
    'tenant_id id version created_at name');

CREATE TRIGGER audit_prompt AFTER INSERT OR DELETE OR UPDATE ON prompt_templates
FOR EACH ROW EXECUTE FUNCTION audit_row(
    'prompt', 'name',
    'description active',
    'tenant_id id version created_at name');

CREATE TRIGGER audit_agent AFTER INSERT OR DELETE OR UPDATE ON agent_configs
FOR EACH ROW EXECUTE FUNCTION audit_row(
    'agent', 'name',
    'type llm_config_name template_name temperature max_tokens max_retries active',
    'tenant_id id version created_at name');

CREATE TRIGGER audit_budget AFTER INSERT OR DELETE OR UPDATE ON llm_budgets
FOR EACH ROW EXECUTE FUNCTION audit_row(
    'budget', '',
    'tokens_per_day cost_nanos_per_day concurrency over_budget',
    'tenant_id id version created_at');

CREATE TRIGGER audit_notification AFTER INSERT OR DELETE OR UPDATE ON notice_templates
FOR EACH ROW EXECUTE FUNCTION audit_row(
    'notification', 'occasion',
    'language text is_sent',
    'tenant_id id version created_at occasion');

CREATE TRIGGER audit_voucher AFTER INSERT OR DELETE OR UPDATE ON vouchers
FOR EACH ROW EXECUTE FUNCTION audit_row(
    'voucher', 'code',
    'code discount starts_at ends_at max_uses max_uses_per_customer active public',
    'tenant_id id version created_at');

-- The rows that go with a deleted list or variant find no parent, and so write no entry.
CREATE FUNCTION audit_list_price() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER
SET search_path = public, pg_temp SET enable_seqscan = off SET jit = off AS $$
DECLARE
    changed price_list_prices := coalesce(NEW, OLD);
BEGIN
    PERFORM audit_write(
        l.tenant_id, 'price_list.updated', l.id, l.name || ' (' || v.sku || ')',
        audit_unit(v.unit, v.steps_per_unit) ||
        jsonb_build_object('currency', v.currency, 'changes', jsonb_build_array(
            jsonb_build_object('field', 'price', 'old', OLD.price, 'new', NEW.price))))
    FROM price_lists l JOIN variants v USING (tenant_id)
    WHERE l.tenant_id = changed.tenant_id AND l.id = changed.price_list_id
      AND v.id = changed.variant_id AND audit_is_active(l.tenant_id);
    RETURN NULL;
END
$$;

CREATE TRIGGER audit_list_price AFTER INSERT OR DELETE OR UPDATE ON price_list_prices
FOR EACH ROW EXECUTE FUNCTION audit_list_price();

CREATE FUNCTION audit_list_customer() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER
SET search_path = public, pg_temp SET enable_seqscan = off SET jit = off AS $$
DECLARE
    changed price_list_customers := coalesce(NEW, OLD);
BEGIN
    PERFORM audit_write(
        l.tenant_id,
        CASE TG_OP WHEN 'DELETE' THEN 'price_list.unassigned' ELSE 'price_list.assigned' END,
        l.id, l.name, jsonb_build_object('customer_id', changed.customer_id))
    FROM price_lists l
    WHERE l.tenant_id = changed.tenant_id AND l.id = changed.price_list_id
      AND audit_is_active(l.tenant_id);
    RETURN NULL;
END
$$;

CREATE TRIGGER audit_list_customer AFTER INSERT OR DELETE OR UPDATE ON price_list_customers
FOR EACH ROW EXECUTE FUNCTION audit_list_customer();

CREATE TRIGGER audit_price_list AFTER INSERT OR DELETE OR UPDATE ON price_lists
FOR EACH ROW EXECUTE FUNCTION audit_row(
    'price_list', 'name', 'name basis_points', 'tenant_id id version created_at');

CREATE TRIGGER audit_revoked AFTER UPDATE OF revoked_at ON api_keys
FOR EACH ROW WHEN (OLD.revoked_at IS NULL)
EXECUTE FUNCTION audit_row('api_key', 'name', 'revoked_at', '*');

CREATE TRIGGER audit_deleted AFTER DELETE ON products
FOR EACH ROW EXECUTE FUNCTION audit_row('product', 'name', 'name category', '*');

CREATE TRIGGER audit_new_options AFTER INSERT ON products
FOR EACH ROW WHEN (NEW.option_groups <> '[]')
EXECUTE FUNCTION audit_row('product_options', 'name', 'option_groups', '*');

CREATE TRIGGER audit_options AFTER UPDATE OF option_groups ON products
FOR EACH ROW WHEN (OLD.option_groups <> NEW.option_groups)
EXECUTE FUNCTION audit_row('product_options', 'name', 'option_groups', '*');

CREATE TRIGGER audit_channel
AFTER INSERT OR DELETE OR UPDATE OF name, kind, session, base_url, phone, active, is_test,
    business_account_id, api_key_ciphertext, webhook_secret_ciphertext, verify_token_ciphertext,
    ai_mode, allows_demo_model, deleted_at
ON channels
FOR EACH ROW EXECUTE FUNCTION audit_row(
    'channel', 'name',
    'name kind session base_url phone active is_test business_account_id ai_mode allows_demo_model'
    ' deleted_at',
    'tenant_id id version created_at state next_send_at history_watermark gap_repair'
    ' restored_at webhook_verified_at problem previous_webhook_secret_ciphertext problem_detail'
    ' problem_until only_templates_fail state_as_of messaging_limit'
    ' unable_to_send_since needs_pairing restarts restarted_at awaits_private_contacts'
    ' first_linked_at mode_offer_dismissed greeting_text away_text'
    ' heard_until reconnected_at history_grew_at'
    ' presence_due_at presence_tried_since online_since'
    ' lockout lockout_until shut_down_at shutdown_failing_since');

-- Record an event of a member's account. Arguments: the action, and the column with the member's
-- id.
CREATE FUNCTION audit_member_event() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER
SET search_path = public, pg_temp SET enable_seqscan = off SET jit = off AS $$
DECLARE
    whole jsonb := coalesce(to_jsonb(NEW), to_jsonb(OLD));
BEGIN
    PERFORM audit_write(m.tenant_id, TG_ARGV[0], m.id, m.name, '{}') FROM memberships m
    WHERE m.tenant_id = CAST(whole->>'tenant_id' AS uuid)
      AND m.id = CAST(whole->>TG_ARGV[1] AS uuid)
      AND (TG_OP <> 'DELETE' OR audit_is_active(m.tenant_id));
    RETURN NULL;
END
$$;

CREATE TRIGGER audit_sign_in AFTER INSERT ON login_sessions
FOR EACH ROW WHEN (true) EXECUTE FUNCTION audit_member_event('session.created', 'user_id');

CREATE TRIGGER audit_link AFTER INSERT ON password_links
FOR EACH ROW WHEN (true) EXECUTE FUNCTION audit_member_event('password_link.created', 'member_id');

CREATE TRIGGER audit_enabled AFTER UPDATE OF confirmed_at ON second_factors
FOR EACH ROW WHEN (OLD.confirmed_at IS NULL AND NEW.confirmed_at IS NOT NULL)
EXECUTE FUNCTION audit_member_event('two_factor.enabled', 'member_id');

CREATE TRIGGER audit_disabled AFTER DELETE ON second_factors
FOR EACH ROW WHEN (OLD.confirmed_at IS NOT NULL)
EXECUTE FUNCTION audit_member_event('two_factor.disabled', 'member_id');

CREATE TRIGGER audit_code_used AFTER UPDATE OF recovery_digests ON second_factors
FOR EACH ROW WHEN (NEW.recovery_digests <@ OLD.recovery_digests)
EXECUTE FUNCTION audit_member_event('recovery_code.used', 'member_id');

CREATE TRIGGER audit_codes_renewed AFTER UPDATE OF recovery_digests ON second_factors
FOR EACH ROW
WHEN (OLD.confirmed_at IS NOT NULL AND NOT NEW.recovery_digests <@ OLD.recovery_digests)
EXECUTE FUNCTION audit_member_event('recovery_code.renewed', 'member_id');

-- Record a variant's price.
CREATE FUNCTION audit_price() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER
SET search_path = public, pg_temp SET enable_seqscan = off SET jit = off AS $$
BEGIN
    PERFORM audit_write(
        NEW.tenant_id, CASE TG_OP WHEN 'INSERT' THEN 'price.created' ELSE 'price.updated' END,
        NEW.product_id, concat_ws(' ', p.name, nullif(NEW.name, ''), '(' || NEW.sku || ')'),
        audit_unit(NEW.unit, NEW.steps_per_unit) ||
        jsonb_build_object('currency', NEW.currency, 'changes', jsonb_build_array(
            jsonb_build_object('field', 'price', 'old', OLD.price, 'new', NEW.price))))
    FROM products p WHERE p.tenant_id = NEW.tenant_id AND p.id = NEW.product_id;
    RETURN NULL;
END
$$;

CREATE TRIGGER audit_new_price AFTER INSERT ON variants
FOR EACH ROW WHEN (true) EXECUTE FUNCTION audit_price();

CREATE TRIGGER audit_price AFTER UPDATE OF price, currency ON variants
FOR EACH ROW WHEN (OLD.price <> NEW.price OR OLD.currency <> NEW.currency)
EXECUTE FUNCTION audit_price();

-- Record a variant's sale.
CREATE FUNCTION audit_sale() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER
SET search_path = public, pg_temp SET enable_seqscan = off SET jit = off AS $$
BEGIN
    PERFORM audit_write(
        NEW.tenant_id, 'price.updated',
        NEW.product_id, concat_ws(' ', p.name, nullif(NEW.name, ''), '(' || NEW.sku || ')'),
        audit_unit(NEW.unit, NEW.steps_per_unit) ||
        jsonb_build_object('currency', NEW.currency, 'changes', audit_changes(
            jsonb_build_object('sale_price', OLD.sale_price, 'sale_last_day', OLD.sale_last_day),
            jsonb_build_object('sale_price', NEW.sale_price, 'sale_last_day', NEW.sale_last_day),
            ARRAY['sale_price', 'sale_last_day'])))
    FROM products p WHERE p.tenant_id = NEW.tenant_id AND p.id = NEW.product_id;
    RETURN NULL;
END
$$;

CREATE TRIGGER audit_new_sale AFTER INSERT ON variants
FOR EACH ROW WHEN (NEW.sale_price IS NOT NULL) EXECUTE FUNCTION audit_sale();

CREATE TRIGGER audit_sale AFTER UPDATE OF sale_price, sale_last_day ON variants
FOR EACH ROW
WHEN (OLD.sale_price IS DISTINCT FROM NEW.sale_price
      OR OLD.sale_last_day IS DISTINCT FROM NEW.sale_last_day)
EXECUTE FUNCTION audit_sale();

-- The amounts that staff set on an order. Reasons and notes are left out here and below, because
-- staff write about customers in them.
CREATE FUNCTION audit_staff_adjustments(jsonb) RETURNS jsonb
LANGUAGE sql IMMUTABLE AS $$
    SELECT jsonb_build_object(
        'basis_points', $1#>'{discount,basis_points}', 'amount_off', $1#>'{discount,amount_off}',
        'max_discount', $1#>'{discount,max_discount}',
        'free_shipping', nullif($1#>'{discount,free_shipping}', 'false'),
        'shipping_fee', $1#>'{shipping_fee,amount}')
$$;

-- Record the prices that staff set when they approve an exchange.
CREATE FUNCTION audit_exchange_price() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER
SET search_path = public, pg_temp SET enable_seqscan = off SET jit = off AS $$
BEGIN
    PERFORM audit_write(NEW.tenant_id, 'order_discount.updated', o.id, o.number,
        audit_unit(CASE WHEN line #> '{unit,steps}' > '1' THEN line #>> '{unit,name}' END,
                   CAST(line #>> '{unit,steps}' AS integer)) ||
        jsonb_build_object('currency', o.currency, 'changes', jsonb_build_array(
            jsonb_build_object('field', 'price', 'new', line #> '{wanted,unit_price}'))))
    FROM orders o, jsonb_array_elements(NEW.lines) line
    WHERE o.tenant_id = NEW.tenant_id AND o.id = NEW.order_id
      AND line ->> 'priced_by' <> '';
    RETURN NULL;
END
$$;

CREATE TRIGGER audit_exchange_price AFTER UPDATE OF status ON returns
FOR EACH ROW WHEN (OLD.status = 'requested' AND NEW.status = 'approved')
EXECUTE FUNCTION audit_exchange_price();

-- Record a discount or a delivery fee that staff set.
CREATE FUNCTION audit_order_discount() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER
SET search_path = public, pg_temp SET enable_seqscan = off SET jit = off AS $$
DECLARE
    given jsonb := audit_staff_adjustments(NEW.adjustments);
    changes jsonb := audit_changes(
        audit_staff_adjustments(OLD.adjustments), given, ARRAY(SELECT jsonb_object_keys(given)));
BEGIN
    IF changes IS NOT NULL THEN
        PERFORM audit_write(NEW.tenant_id, 'order_discount.updated', NEW.id, NEW.number,
                            jsonb_build_object('currency', NEW.currency, 'changes', changes));
    END IF;
    RETURN NULL;
END
$$;

CREATE TRIGGER audit_new_discount AFTER INSERT ON orders
FOR EACH ROW WHEN (NEW.replaces IS NULL AND NEW.adjustments ?| '{discount,shipping_fee}')
EXECUTE FUNCTION audit_order_discount();

CREATE TRIGGER audit_discount AFTER UPDATE OF adjustments ON orders
FOR EACH ROW WHEN (OLD.adjustments IS DISTINCT FROM NEW.adjustments)
EXECUTE FUNCTION audit_order_discount();

-- Record payments that staff enter, reversals and each step of a refund.
CREATE FUNCTION audit_payment() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER
SET search_path = public, pg_temp SET enable_seqscan = off SET jit = off AS $$
BEGIN
    PERFORM audit_write(NEW.tenant_id, step.action, o.id, o.number, jsonb_build_object(
        'payment_id', NEW.id, 'amount', step.amount, 'method', coalesce(
            CASE step.action WHEN 'refund.recorded' THEN NEW.payouts -> -1 ->> 'method' END,
            NEW.method),
        'currency', coalesce(NEW.paid_currency, NEW.currency)))
    FROM orders o, (VALUES
        ('payment.recorded', NEW.captured - coalesce(OLD.captured, 0), NEW.recorded_by <> ''),
        ('payment.reversed', OLD.captured - OLD.refunded,
         NEW.status = 'reversed' AND OLD.status <> 'reversed'),
        ('refund.dropped', OLD.refund_asked - OLD.refunded,
         NEW.refunds_dropped > OLD.refunds_dropped),
        ('refund.requested', NEW.refund_asked - NEW.refunded,
         NEW.refund_asked <> OLD.refund_asked),
        ('refund.recorded', NEW.by_hand - OLD.by_hand, true),
        ('refund.reversed', OLD.by_hand - NEW.by_hand, true),
        ('refund.completed', NEW.refunded - NEW.by_hand - OLD.refunded + OLD.by_hand,
         NEW.status <> 'reversed')
    ) step (action, amount, applies)
    WHERE o.tenant_id = NEW.tenant_id AND o.id = NEW.order_id
      AND step.applies AND step.amount > 0;
    RETURN NULL;
END
$$;

CREATE TRIGGER audit_recorded AFTER INSERT ON payments
FOR EACH ROW WHEN (NEW.recorded_by <> '') EXECUTE FUNCTION audit_payment();

CREATE TRIGGER audit_money
AFTER UPDATE OF status, captured, refunded, refund_asked, refunds_dropped ON payments
FOR EACH ROW
WHEN (NEW.recorded_by <> '' OR NEW.status = 'reversed'
      OR (NEW.refunded + NEW.refund_asked + NEW.refunds_dropped) > 0)
EXECUTE FUNCTION audit_payment();

-- Record the expenses that staff enter and reverse.
CREATE FUNCTION audit_expense() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET jit = off AS $$
BEGIN
    PERFORM audit_write(
        NEW.tenant_id, CASE WHEN NEW.amount > 0 THEN 'expense.recorded' ELSE 'expense.reversed' END,
        NEW.source_id, NEW.category, jsonb_build_object(
            'amount', abs(NEW.amount), 'currency', NEW.currency, 'method', NEW.method));
    RETURN NULL;
END
$$;

CREATE TRIGGER audit_expense AFTER INSERT ON expenses
FOR EACH ROW WHEN (NEW.source = 'manual') EXECUTE FUNCTION audit_expense();

-- A move is recorded once, by the side that received the money.
CREATE FUNCTION audit_account_entry() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET jit = off AS $$
BEGIN
    PERFORM audit_write(
        NEW.tenant_id, NEW.kind || CASE WHEN NEW.amount > 0 THEN '.recorded' ELSE '.reversed' END,
        NEW.source_id, coalesce(nullif(name, ''), kind),
        jsonb_build_object('amount', abs(NEW.amount), 'currency', NEW.currency))
    FROM money_accounts WHERE tenant_id = NEW.tenant_id AND id = NEW.account_id;
    RETURN NULL;
END
$$;

CREATE TRIGGER audit_account_entry AFTER INSERT ON account_entries
FOR EACH ROW WHEN (NEW.kind IN ('move', 'income') AND (NEW.amount > 0) = (NEW.reverses IS NULL))
EXECUTE FUNCTION audit_account_entry();

-- An account that another trigger opens or renames is recorded with the setting that caused it.
CREATE TRIGGER audit_money_account_added AFTER INSERT ON money_accounts
FOR EACH ROW WHEN (NEW.kind = 'bank' AND pg_trigger_depth() = 0)
EXECUTE FUNCTION audit_row('money_account', 'name', 'name', '*');

CREATE TRIGGER audit_money_account AFTER UPDATE ON money_accounts
FOR EACH ROW WHEN (pg_trigger_depth() = 0) EXECUTE FUNCTION audit_row(
    'money_account', 'name', 'name opening_balance opening_day is_hidden payout_days', '*');

CREATE FUNCTION audit_courier_payout() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET jit = off AS $$
BEGIN
    PERFORM audit_write(
        NEW.tenant_id,
        CASE TG_OP WHEN 'INSERT' THEN 'courier_payout.recorded' ELSE 'courier_payout.reversed' END,
        NEW.id, name,
        jsonb_build_object('amount', NEW.amount, 'fee', NEW.fee, 'currency', NEW.currency))
    FROM money_accounts WHERE tenant_id = NEW.tenant_id AND id = NEW.courier_account_id;
    RETURN NULL;
END
$$;

CREATE TRIGGER audit_courier_payout AFTER INSERT OR UPDATE OF reversed_at ON courier_payouts
FOR EACH ROW EXECUTE FUNCTION audit_courier_payout();

-- A custom tool's audited fields. Its schema is one value, so that a change to it is one line.
CREATE FUNCTION audit_tool_fields(tool jsonb) RETURNS jsonb
LANGUAGE sql IMMUTABLE AS $$
    SELECT tool - '{id,previous_secret_ciphertext,previous_valid_until}'::text[]
           || jsonb_build_object('parameters', tool->>'parameters')
$$;

-- Record each changed custom tool separately.
CREATE FUNCTION audit_custom_tools() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET jit = off AS $$
BEGIN
    PERFORM audit_write(
        NEW.id,
        CASE WHEN o.tool IS NULL THEN 'custom_tool.created'
             WHEN n.tool IS NULL THEN 'custom_tool.deleted' ELSE 'custom_tool.updated' END,
        CAST(coalesce(n.tool, o.tool)->>'id' AS uuid), coalesce(n.tool, o.tool)->>'name',
        jsonb_build_object('changes', changes))
    FROM jsonb_array_elements(OLD.custom_tools) o (tool)
    FULL JOIN jsonb_array_elements(NEW.custom_tools) n (tool) ON o.tool->'id' = n.tool->'id',
    audit_changes(
        audit_tool_fields(o.tool), audit_tool_fields(n.tool),
        '{name,url,description,active,timeout_seconds,auth_header,amount_words,link_hosts}'
    ) changes
    WHERE changes IS NOT NULL;
    RETURN NULL;
END
$$;

CREATE TRIGGER audit_custom_tools AFTER UPDATE OF custom_tools ON tenants
FOR EACH ROW WHEN (OLD.custom_tools <> NEW.custom_tools) EXECUTE FUNCTION audit_custom_tools();

-- Record consent that staff enter. Workers set no actor, so a customer's own choice in the chat is
-- not recorded. Erasure clears the consent without a time of withdrawal, and has its own entry.
CREATE FUNCTION audit_consent() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET jit = off AS $$
BEGIN
    PERFORM audit_write(NEW.tenant_id, step.action, NEW.id, '', '{}') FROM (VALUES
        ('customer.consent_given',
         OLD.marketing_consent_at IS NULL AND NEW.marketing_consent_at IS NOT NULL),
        ('customer.consent_withdrawn',
         OLD.marketing_consent_at IS NOT NULL AND NEW.marketing_consent_at IS NULL
         AND NEW.marketing_withdrawn_at IS NOT NULL),
        ('customer.opted_out', NEW.opted_out AND NOT OLD.opted_out),
        ('customer.opted_in', OLD.opted_out AND NOT NEW.opted_out)
    ) step (action, applies) WHERE step.applies;
    RETURN NULL;
END
$$;

CREATE TRIGGER audit_consent AFTER UPDATE OF marketing_consent_at, opted_out ON customers
FOR EACH ROW WHEN (current_setting('app.actor', true) <> '') EXECUTE FUNCTION audit_consent();

-- Record a contact's mode. Erasure moves `private` to a new record, which does not end it.
CREATE FUNCTION audit_contact_mode() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET jit = off AS $$
BEGIN
    PERFORM audit_write(
        NEW.tenant_id, 'customer.ai_mode_changed', NEW.id, '',
        jsonb_build_object('changes', jsonb_build_array(
            jsonb_build_object('field', 'ai_mode', 'old', OLD.ai_mode, 'new', NEW.ai_mode))));
    RETURN NULL;
END
$$;

CREATE TRIGGER audit_contact_mode AFTER UPDATE OF ai_mode ON customers
FOR EACH ROW WHEN (OLD.ai_mode IS DISTINCT FROM NEW.ai_mode
                   AND (OLD.private_since IS NULL OR NEW.private_until IS NOT NULL))
EXECUTE FUNCTION audit_contact_mode();

CREATE TRIGGER audit_first_contact_mode AFTER INSERT ON customers
FOR EACH ROW WHEN (NEW.ai_mode IS NOT NULL) EXECUTE FUNCTION audit_contact_mode();

-- Record a change to a member's alert number. The number is left out: it may be a customer's.
CREATE FUNCTION audit_alert_phone() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET jit = off AS $$
BEGIN
    PERFORM audit_write(
        m.tenant_id,
        CASE WHEN OLD.phone IS NULL THEN 'alert_phone.created'
             WHEN NEW.phone IS NULL THEN 'alert_phone.deleted' ELSE 'alert_phone.updated' END,
        m.id, m.name, jsonb_strip_nulls(
            jsonb_build_object('customer_id', customer_with_phone(m.tenant_id, NEW.phone))))
    FROM memberships m
    WHERE m.tenant_id = NEW.tenant_id AND m.id = NEW.member_id
      AND OLD.phone IS DISTINCT FROM NEW.phone;
    RETURN NULL;
END
$$;

CREATE TRIGGER audit_alert_phone AFTER INSERT OR UPDATE OF phone ON alert_preferences
FOR EACH ROW WHEN (true) EXECUTE FUNCTION audit_alert_phone();

-- Record the corrections, cancellations and replaced tracking numbers that staff make.
CREATE FUNCTION audit_order() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER
SET search_path = public, pg_temp SET enable_seqscan = off SET jit = off AS $$
BEGIN
    PERFORM audit_write(o.tenant_id, NEW.name, o.id, o.number, jsonb_build_object(
        'currency', o.currency, 'changes', coalesce(NEW.body->'changes', '[]')))
    FROM orders o WHERE o.tenant_id = NEW.tenant_id AND o.id = CAST(NEW.order_key AS uuid)
      AND o.number IS NOT NULL
      AND (NEW.caller_name IS NOT NULL OR NEW.body->>'actor' NOT IN ('customer', 'platform'));
    RETURN NULL;
END
$$;

CREATE TRIGGER audit_order AFTER INSERT ON domain_events
FOR EACH ROW WHEN (NEW.name IN ('order.corrected', 'order.cancelled')
    OR (NEW.name = 'order.tracking_set' AND NEW.body->'changes' <> '[]'))
EXECUTE FUNCTION audit_order();

-- Erasure clears an order's delivery, and with it the old and new values of its corrections.
CREATE FUNCTION erase_order_changes() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp AS $$
BEGIN
    UPDATE domain_events SET body = body || '{"changes": []}'
    WHERE tenant_id = NEW.tenant_id AND order_key = NEW.id::text AND body->'changes' <> '[]';
    UPDATE audit_log SET data = data - 'changes'
    WHERE tenant_id = NEW.tenant_id AND subject_id = NEW.id
      AND action IN ('order.corrected', 'order.tracking_set');
    RETURN NULL;
END
$$;

CREATE TRIGGER erase_order_changes AFTER UPDATE OF delivery ON orders
FOR EACH ROW WHEN (NEW.delivery IS NULL AND (NEW.corrected_at IS NOT NULL
    OR OLD.delivery IS NOT NULL OR (OLD.tracking <> '' AND NEW.tracking = '')))
EXECUTE FUNCTION erase_order_changes();

-- Return the unit of a recorded price, which is that of one step.
CREATE FUNCTION audit_unit(text, integer) RETURNS jsonb
LANGUAGE sql IMMUTABLE AS $$
    SELECT CASE coalesce($1, '') WHEN '' THEN jsonb_build_object()
        ELSE jsonb_build_object('unit', jsonb_build_object('name', $1, 'steps', $2)) END
$$;

-- Record a change to a variant's unit or pack.
CREATE FUNCTION audit_pack() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER
SET search_path = public, pg_temp SET enable_seqscan = off SET jit = off AS $$
BEGIN
    PERFORM audit_write(
        NEW.tenant_id, 'price.updated',
        NEW.product_id, concat_ws(' ', p.name, nullif(NEW.name, ''), '(' || NEW.sku || ')'),
        jsonb_build_object('currency', NEW.currency, 'changes', audit_changes(
            jsonb_build_object('unit', nullif(OLD.unit, ''), 'pack', (
                SELECT jsonb_build_array(b.sku, OLD.pack_count, b.unit, b.steps_per_unit)
                FROM variants b WHERE b.tenant_id = NEW.tenant_id AND b.sku = OLD.pack_sku)),
            jsonb_build_object('unit', nullif(NEW.unit, ''), 'pack', (
                SELECT jsonb_build_array(b.sku, NEW.pack_count, b.unit, b.steps_per_unit)
                FROM variants b WHERE b.tenant_id = NEW.tenant_id AND b.sku = NEW.pack_sku)),
            ARRAY['unit', 'pack'])))
    FROM products p WHERE p.tenant_id = NEW.tenant_id AND p.id = NEW.product_id;
    RETURN NULL;
END
$$;

CREATE TRIGGER audit_pack AFTER UPDATE OF unit, pack_sku, pack_count ON variants
FOR EACH ROW
WHEN (OLD.unit <> NEW.unit OR OLD.pack_sku IS DISTINCT FROM NEW.pack_sku
      OR OLD.pack_count IS DISTINCT FROM NEW.pack_count)
EXECUTE FUNCTION audit_pack();
