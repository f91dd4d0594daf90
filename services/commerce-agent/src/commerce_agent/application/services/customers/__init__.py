"""Customer profiles, and resolving senders to customers."""
