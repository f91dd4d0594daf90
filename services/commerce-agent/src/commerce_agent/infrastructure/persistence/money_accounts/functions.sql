-- The key of the account that an entry of the cash book belongs to, or NULL if it names none. A bank
-- account is known by its number and a provider's by its id, so that renaming keeps their history.
CREATE FUNCTION money_account_key(method text, account text, provider uuid) RETURNS text
LANGUAGE sql IMMUTABLE AS $$
    SELECT CASE WHEN provider IS NOT NULL THEN 'provider:' || CAST(provider AS text)
                WHEN method = 'courier_balance' THEN 'prepaid:' || lower(account)
                WHEN account <> '' THEN 'bank:' || split_part(account, ' ', -1)
                WHEN method IN ('cash', 'qris') THEN method END
$$;

-- Return the id of a courier's account, opening it if necessary. Arguments: tenant, name.
CREATE FUNCTION open_courier_account(uuid, text) RETURNS uuid
LANGUAGE plpgsql AS $$
DECLARE
    wanted text := 'courier:' || regexp_replace(lower($2), '[\s&._''/-]', '', 'g');
BEGIN
    INSERT INTO money_accounts (tenant_id, id, key, kind, name, method)
    VALUES ($1, gen_random_uuid(), wanted, 'courier', btrim($2), 'cod') ON CONFLICT DO NOTHING;
    RETURN (SELECT id FROM money_accounts WHERE tenant_id = $1 AND key = wanted);
END
$$;

-- Open the drawer, QRIS, the bank accounts and, if the shop can book couriers, its prepaid balance.
-- Arguments: tenant, payment settings, delivery rules. Staff can record QRIS without a code in the
-- settings, so that account is then hidden.
CREATE FUNCTION open_shop_accounts(uuid, jsonb, jsonb) RETURNS void
LANGUAGE sql AS $$
    INSERT INTO money_accounts AS known (tenant_id, id, key, kind, name, number, method, is_hidden)
    SELECT DISTINCT ON (key) $1, gen_random_uuid(), key, kind, name, number, method, is_hidden
    FROM (
        VALUES ('cash', '', '', 'cash', false),
               ('qris', '', '', 'qris', coalesce($2 ->> 'qris_image', '') = '')
        UNION ALL
        SELECT 'bank', bank || ' ' || number, number, 'bank_transfer', false
        FROM jsonb_to_recordset($2 -> 'bank_accounts') AS listed (bank text, number text)
        UNION ALL
        SELECT 'provider', initcap($3 #>> '{account,provider}'), '', 'courier_balance', false
        WHERE $3 #>> '{account,contact_name}' <> ''
    ) wanted (kind, name, number, method, is_hidden), money_account_key(method, name, NULL) key
    ORDER BY key, name
    ON CONFLICT (tenant_id, key) DO UPDATE
    SET name = excluded.name, is_hidden = known.is_hidden AND excluded.is_hidden
    WHERE known.name <> excluded.name OR known.is_hidden AND NOT excluded.is_hidden
$$;

-- Open the money account of a shop's setting, a courier's balance or a payment provider.
CREATE FUNCTION open_money_accounts() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp AS $$
BEGIN
    IF TG_TABLE_NAME = 'tenants' THEN
        PERFORM open_shop_accounts(NEW.id, NEW.payment_settings, NEW.delivery);
    ELSIF TG_TABLE_NAME = 'expenses' THEN
        INSERT INTO money_accounts (tenant_id, id, key, kind, name, method)
        VALUES (NEW.tenant_id, gen_random_uuid(), money_account_key(NEW.method, NEW.account, NULL),
                'provider', NEW.account, NEW.method)
        ON CONFLICT DO NOTHING;
    ELSIF TG_OP = 'DELETE' THEN
        UPDATE money_accounts SET is_hidden = true
        WHERE tenant_id = OLD.tenant_id AND key = money_account_key('', '', OLD.id);
    ELSE
        INSERT INTO money_accounts (tenant_id, id, key, kind, name, method, is_hidden)
        VALUES (NEW.tenant_id, gen_random_uuid(), money_account_key('', '', NEW.id), 'provider',
                NEW.name, 'link', NOT NEW.is_production)
        ON CONFLICT (tenant_id, key) DO UPDATE SET name = excluded.name;
    END IF;
    RETURN NULL;
END
$$;

CREATE TRIGGER open_money_accounts AFTER INSERT OR UPDATE OF payment_settings, delivery ON tenants
FOR EACH ROW EXECUTE FUNCTION open_money_accounts();

CREATE TRIGGER open_money_accounts AFTER INSERT OR DELETE OR UPDATE OF name ON payment_accounts
FOR EACH ROW EXECUTE FUNCTION open_money_accounts();

CREATE TRIGGER open_money_accounts AFTER INSERT ON expenses
FOR EACH ROW WHEN (NEW.source = 'courier_charge') EXECUTE FUNCTION open_money_accounts();
