-- Keeps the start of a number's outage, whichever service or release writes its state.
CREATE FUNCTION track_outage() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    IF NEW.state IN ('scan_qr_code', 'passkey_required', 'passkey_confirmation_required') THEN
        NEW.needs_pairing := true;
    ELSIF NEW.state = 'working' THEN
        NEW.needs_pairing := false;
    END IF;
    IF NOT NEW.active OR NEW.kind = 'simulator' OR NEW.state IN ('working', 'unknown') THEN
        NEW.unable_to_send_since := NULL;
    -- A first pairing is no outage. Whether 'starting' is one, the session's check decides.
    ELSIF NEW.state <> 'starting'
          AND (NEW.kind <> 'waha' OR NEW.phone IS NOT NULL OR OLD.state = 'working') THEN
        NEW.unable_to_send_since := coalesce(NEW.unable_to_send_since, platform_now());
    END IF;
    RETURN NEW;
END
$$;

CREATE TRIGGER track_outage
BEFORE INSERT OR UPDATE OF state, phone, active, unable_to_send_since ON channels
FOR EACH ROW EXECUTE FUNCTION track_outage();

-- Holds heard_until back during an outage. Triggers fire by name, so it follows track_outage.
CREATE FUNCTION track_unheard_time() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    IF NOT NEW.active THEN
        NEW.heard_until := NULL;
    -- Meta still delivers to a number that cannot send.
    ELSIF NEW.kind = 'waha' AND NEW.unable_to_send_since IS NOT NULL THEN
        NEW.heard_until := coalesce(NEW.heard_until, NEW.unable_to_send_since);
        NEW.reconnected_at := NULL;
    END IF;
    RETURN NEW;
END
$$;

CREATE TRIGGER track_unheard_time
BEFORE INSERT OR UPDATE OF state, phone, active, unable_to_send_since, heard_until ON channels
FOR EACH ROW EXECUTE FUNCTION track_unheard_time();
