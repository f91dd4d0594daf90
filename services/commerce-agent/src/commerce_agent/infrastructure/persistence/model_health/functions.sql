-- Check a shop's models at once after a change to them or to its budget. The argument names the
-- tenant's column. A platform model has no tenant, and may be any shop's.
CREATE FUNCTION check_changed_model() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp AS $$
DECLARE
    shop uuid := coalesce(to_jsonb(NEW), to_jsonb(OLD)) ->> TG_ARGV[0];
BEGIN
    IF shop IS NULL THEN
        UPDATE model_health SET check_at = platform_now();
    ELSE
        UPDATE model_health SET check_at = platform_now() WHERE tenant_id = shop;
    END IF;
    RETURN NULL;
END
$$;

CREATE TRIGGER check_changed_model AFTER INSERT OR UPDATE ON llm_configs
FOR EACH ROW EXECUTE FUNCTION check_changed_model('tenant_id');

CREATE TRIGGER check_changed_model AFTER INSERT OR DELETE OR UPDATE ON llm_budgets
FOR EACH ROW EXECUTE FUNCTION check_changed_model('tenant_id');

CREATE TRIGGER check_changed_model AFTER INSERT OR DELETE OR UPDATE ON llm_caps
FOR EACH ROW EXECUTE FUNCTION check_changed_model('tenant_id');

CREATE TRIGGER check_changed_model AFTER UPDATE OF llm_config_name, checking_model ON tenants
FOR EACH ROW EXECUTE FUNCTION check_changed_model('id');

-- Check a model in an outage soon after any call of the shop was answered: a chat's or a job's.
-- The delay limits the probes of a shop whose jobs use another model.
CREATE FUNCTION check_answering_model() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    UPDATE model_health SET check_at = platform_now() + interval '10 seconds'
    WHERE tenant_id = NEW.tenant_id AND is_outage
      AND check_at > platform_now() + interval '10 seconds'
      AND NEW.tokens > coalesce(OLD.tokens, 0);
    RETURN NULL;
END
$$;

CREATE TRIGGER check_answering_model AFTER INSERT OR UPDATE OF tokens ON llm_usage
FOR EACH ROW EXECUTE FUNCTION check_answering_model();
