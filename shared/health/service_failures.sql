-- A failure ends when its number, payment account or device is removed or connected anew.
CREATE FUNCTION end_service_failure() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp AS $$
BEGIN
    DELETE FROM service_failures WHERE tenant_id = OLD.tenant_id AND subject_id = OLD.id;
    RETURN NULL;
END
$$;

CREATE TRIGGER end_service_failure AFTER UPDATE ON channels FOR EACH ROW
WHEN (OLD.active <> NEW.active
      OR OLD.unable_to_send_since IS DISTINCT FROM NEW.unable_to_send_since)
EXECUTE FUNCTION end_service_failure();

CREATE TRIGGER end_service_failure AFTER UPDATE ON payment_accounts FOR EACH ROW
WHEN (OLD.active <> NEW.active OR OLD.secret_key_ciphertext <> NEW.secret_key_ciphertext)
EXECUTE FUNCTION end_service_failure();

CREATE TRIGGER drop_service_failure AFTER DELETE ON channels
FOR EACH ROW EXECUTE FUNCTION end_service_failure();

CREATE TRIGGER drop_service_failure AFTER DELETE ON payment_accounts
FOR EACH ROW EXECUTE FUNCTION end_service_failure();

CREATE TRIGGER drop_service_failure AFTER DELETE ON push_subscriptions
FOR EACH ROW EXECUTE FUNCTION end_service_failure();
