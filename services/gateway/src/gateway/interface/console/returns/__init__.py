"""The console's pages for returns and exchanges."""

from gateway.interface.console.returns import pages, policy, steps

routers = (pages.router, steps.router, policy.router)
