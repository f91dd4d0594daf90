"""The SQL that derives the outcome of ``broadcast_recipients r`` from its send ``s``."""

from typing import Final

from shared.channels.errors import SendHeld

WITH_SEND: Final = """
    LEFT JOIN LATERAL (SELECT * FROM sends WHERE tenant_id = r.tenant_id AND id = r.send_id
                       OFFSET 0) s ON true
"""
"""A lookup by key, however wrong the statistics of a new broadcast's rows are."""

# The messenger ends an unresolved send as 'failed'. A later echo or receipt proves that it went.
STATUS: Final = f"""
    CASE WHEN r.skip_reason IS NOT NULL OR s.state = 'cancelled' THEN 'skipped'
         WHEN r.send_id IS NULL THEN 'waiting'
         WHEN s.state IN ('pending', 'sending') THEN 'sending'
         WHEN s.state = 'sent' AND s.error_code = '{SendHeld.code}' THEN 'sending'
         WHEN s.state = 'sent' THEN CASE WHEN s.ack < 0 THEN 'failed' ELSE 'sent' END
         WHEN s.state = 'unknown' OR s.error_code IN ('unknown_outcome', 'restored')
              OR (s.error_code = 'attempts_spent' AND s.claim_no > 0)
              THEN CASE WHEN s.echoed_id IS NOT NULL OR s.ack > 0 THEN 'sent' ELSE 'unknown' END
         ELSE 'failed' END
"""
REASON: Final = f"""
    CASE WHEN {STATUS} IN ('failed', 'skipped')
         THEN coalesce(r.skip_reason, s.error_code, 'not_delivered') END
"""
OPTED_OUT: Final = "k.marketing_withdrawn_at >= date_trunc('second', r.released_at)"
"""WhatsApp dates a STOP in whole seconds."""
