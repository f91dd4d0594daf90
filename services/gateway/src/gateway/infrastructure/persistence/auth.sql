-- Sessions, links, keys and alert devices end with the access that they came from.

-- Sign a member out everywhere when their password changes or they are deactivated.
CREATE FUNCTION end_member_sessions() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    DELETE FROM login_sessions WHERE tenant_id = NEW.tenant_id AND user_id = NEW.id;
    RETURN NULL;
END
$$;

CREATE TRIGGER end_member_sessions AFTER UPDATE OF active, password_hash ON memberships
FOR EACH ROW WHEN (OLD.active <> NEW.active OR OLD.password_hash IS DISTINCT FROM NEW.password_hash)
EXECUTE FUNCTION end_member_sessions();

-- Whoever issued a link may still hold it, so it ends when their own access changes and when its
-- member becomes an owner.
CREATE FUNCTION end_password_links() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    DELETE FROM password_links WHERE tenant_id = NEW.tenant_id AND (
        member_id = NEW.id AND (
            NOT NEW.active OR OLD.password_hash IS DISTINCT FROM NEW.password_hash
            OR NEW.role = 'owner' AND OLD.role <> 'owner')
        OR issued_by = NEW.id AND (
            NOT NEW.active OR NEW.role <> OLD.role AND NEW.role <> 'owner'));
    RETURN NULL;
END
$$;

CREATE TRIGGER end_password_links AFTER UPDATE OF active, password_hash, role ON memberships
FOR EACH ROW EXECUTE FUNCTION end_password_links();

-- Remove a member's alert number and push subscriptions.
CREATE FUNCTION end_member_alerts(tenant uuid, member uuid) RETURNS void
LANGUAGE sql AS $$
    UPDATE alert_preferences SET phone = NULL WHERE tenant_id = tenant AND member_id = member;
    DELETE FROM push_subscriptions WHERE tenant_id = tenant AND member_id = member;
$$;

-- Whoever had the password may have added a device or issued a link.
CREATE FUNCTION end_session_grants() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    PERFORM end_member_alerts(NEW.tenant_id, NEW.id);
    DELETE FROM password_links WHERE tenant_id = NEW.tenant_id AND issued_by = NEW.id;
    RETURN NULL;
END
$$;

CREATE TRIGGER end_session_grants AFTER UPDATE OF active, password_hash ON memberships
FOR EACH ROW WHEN (OLD.active <> NEW.active OR OLD.password_hash IS DISTINCT FROM NEW.password_hash)
EXECUTE FUNCTION end_session_grants();

-- A former owner keeps no key with a scope that they have lost. A link that a limited key issued
-- for an agent must not open an admin's account.
CREATE FUNCTION end_role_grants() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    UPDATE api_keys SET revoked_at = platform_now()
    WHERE tenant_id = NEW.tenant_id AND created_by = NEW.id AND revoked_at IS NULL
      AND (NOT NEW.active OR NEW.role = 'agent' OR NEW.role = 'admin' AND '*' = ANY (scopes));
    DELETE FROM password_links l USING api_keys k
    WHERE l.tenant_id = NEW.tenant_id AND l.member_id = NEW.id AND NEW.role = 'admin'
      AND k.id = l.issued_by AND '*' <> ALL (k.scopes);
    RETURN NULL;
END
$$;

CREATE TRIGGER end_role_grants AFTER UPDATE OF active, role ON memberships
FOR EACH ROW WHEN (OLD.active <> NEW.active OR OLD.role <> NEW.role)
EXECUTE FUNCTION end_role_grants();

-- Revoke the keys that a revoked key created.
CREATE FUNCTION revoke_created_keys() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    UPDATE api_keys SET revoked_at = NEW.revoked_at
    WHERE tenant_id = NEW.tenant_id AND created_by = NEW.id AND revoked_at IS NULL;
    RETURN NULL;
END
$$;

CREATE TRIGGER revoke_created_keys AFTER UPDATE OF revoked_at ON api_keys
FOR EACH ROW WHEN (OLD.revoked_at IS NULL) EXECUTE FUNCTION revoke_created_keys();
