"""The shop's knowledge: entries, documents, search and unanswered questions."""
