"""The deprecated entry point of the commerce agent. Run ``python -m commerce_agent.worker``."""

from commerce_agent.worker import main

if __name__ == "__main__":
    main()
