"""The console's pages for returns and exchanges."""

from gateway.interface.console.returns import counter, pages, policy, steps

routers = (pages.router, counter.router, steps.router, policy.router)
