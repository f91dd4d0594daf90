-- Enforce the transitions of `TicketStatus`.
CREATE FUNCTION tickets_follow_the_graph() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    IF NEW.status = OLD.status OR (OLD.status, NEW.status) IN (
        ('open', 'in_progress'), ('open', 'pending'), ('open', 'resolved'), ('open', 'closed'),
        ('in_progress', 'open'), ('in_progress', 'pending'), ('in_progress', 'resolved'),
        ('in_progress', 'closed'),
        ('pending', 'open'), ('pending', 'in_progress'), ('pending', 'resolved'),
        ('pending', 'closed'),
        ('resolved', 'open'), ('resolved', 'in_progress'), ('resolved', 'closed')
    ) THEN
        RETURN NEW;
    END IF;
    RAISE EXCEPTION USING ERRCODE = '23514', TABLE = 'tickets',
        CONSTRAINT = 'tickets_follow_the_graph', DETAIL = 'ticket ' || NEW.id,
        MESSAGE = 'a ticket cannot go from ' || OLD.status || ' to ' || NEW.status;
END
$$;

CREATE TRIGGER tickets_follow_the_graph BEFORE UPDATE OF status ON tickets
FOR EACH ROW EXECUTE FUNCTION tickets_follow_the_graph();
