-- A restore must not undo a stop, an erasure or a revoked access, so each asks for an upload.

-- Ask for an upload, if a bucket is set. Each request is a new row, so that no writer waits for
-- another. It runs as the tables' owner, because the changes come from several roles.
CREATE FUNCTION request_backup() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp AS $$
BEGIN
    INSERT INTO backup_requests (id, with_sessions)
    SELECT gen_random_uuid(), TG_TABLE_NAME = 'channels' FROM off_server_backup;
    RETURN NULL;
END
$$;
REVOKE ALL ON FUNCTION request_backup FROM PUBLIC;

CREATE TRIGGER back_up_stop AFTER UPDATE OF opted_out, blocked, marketing_withdrawn_at ON customers
FOR EACH ROW WHEN (NEW.opted_out > OLD.opted_out OR NEW.blocked > OLD.blocked
                   OR NEW.marketing_withdrawn_at IS DISTINCT FROM OLD.marketing_withdrawn_at)
EXECUTE FUNCTION request_backup();

CREATE TRIGGER back_up_first_stop AFTER INSERT ON customers
FOR EACH ROW WHEN (NEW.opted_out OR NEW.blocked OR NEW.marketing_withdrawn_at IS NOT NULL)
EXECUTE FUNCTION request_backup();

CREATE TRIGGER back_up_erasure AFTER INSERT ON audit_log
FOR EACH ROW WHEN (NEW.action = 'customer.erased') EXECUTE FUNCTION request_backup();

CREATE TRIGGER back_up_contact_mode AFTER INSERT ON audit_log
FOR EACH ROW WHEN (NEW.action = 'customer.ai_mode_changed') EXECUTE FUNCTION request_backup();

CREATE TRIGGER back_up_status AFTER UPDATE OF status ON tenants
FOR EACH ROW WHEN (OLD.status <> NEW.status) EXECUTE FUNCTION request_backup();

CREATE TRIGGER back_up_deletion AFTER DELETE ON tenants
FOR EACH ROW EXECUTE FUNCTION request_backup();

CREATE TRIGGER back_up_access AFTER UPDATE OF active, role, rights, sees, team, password_hash
ON memberships FOR EACH ROW WHEN (
    (OLD.active, OLD.role, OLD.rights, OLD.sees, OLD.team, OLD.password_hash) IS DISTINCT FROM
    (NEW.active, NEW.role, NEW.rights, NEW.sees, NEW.team, NEW.password_hash))
EXECUTE FUNCTION request_backup();

CREATE TRIGGER back_up_revocation AFTER UPDATE OF revoked_at, expires_at, scopes ON api_keys
FOR EACH ROW EXECUTE FUNCTION request_backup();

CREATE TRIGGER back_up_sign_out AFTER DELETE ON login_sessions
FOR EACH ROW EXECUTE FUNCTION request_backup();

-- A number that has just been linked is in no copy of WAHA's sessions yet.
CREATE TRIGGER back_up_link AFTER UPDATE OF state ON channels
FOR EACH ROW WHEN (NEW.state = 'working' AND OLD.state <> 'working')
EXECUTE FUNCTION request_backup();
