"""Ingestion of WhatsApp events: messages, edits, attachments and history backfill."""
