-- Enforce the transitions of `JobStatus`. Writing the same status again is allowed.
CREATE FUNCTION jobs_follow_the_graph() RETURNS trigger
LANGUAGE plpgsql AS $$
DECLARE
    refused text;
BEGIN
    IF TG_OP = 'INSERT' THEN
        IF NEW.status = 'QUEUED' THEN
            RETURN NEW;
        END IF;
        refused := 'a job begins QUEUED, not ' || NEW.status;
    ELSIF NEW.status = OLD.status OR (OLD.status, NEW.status) IN (
        ('QUEUED', 'PROCESSING'), ('QUEUED', 'FAILED'), ('QUEUED', 'CANCELLED'),
        ('PROCESSING', 'COMPLETED'), ('PROCESSING', 'FAILED'), ('PROCESSING', 'RETRYING'),
        ('PROCESSING', 'CANCELLED'), ('PROCESSING', 'QUEUED'),
        ('RETRYING', 'QUEUED'), ('RETRYING', 'FAILED'), ('RETRYING', 'CANCELLED')
    ) THEN
        RETURN NEW;
    ELSE
        refused := 'a job cannot go from ' || OLD.status || ' to ' || NEW.status;
    END IF;
    RAISE EXCEPTION USING ERRCODE = '23514', MESSAGE = refused, TABLE = 'jobs',
        CONSTRAINT = 'jobs_follow_the_graph', DETAIL = 'job ' || NEW.id;
END
$$;

CREATE TRIGGER jobs_follow_the_graph BEFORE INSERT OR UPDATE OF status ON jobs
FOR EACH ROW EXECUTE FUNCTION jobs_follow_the_graph();
