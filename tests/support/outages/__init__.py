"""The outage drill: a shop that sells while one outside service is broken."""
