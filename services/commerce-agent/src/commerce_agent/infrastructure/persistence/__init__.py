"""SQL repositories, queries and tables, one package per feature."""

lazy from commerce_agent.infrastructure.persistence.customers.repository import (
    SqlCustomerRepository as CustomerRepositoryImpl,
)
lazy from commerce_agent.infrastructure.persistence.tenants.repository import (
    SqlTenantRepository as TenantRepositoryImpl,
)

__all__ = ["CustomerRepositoryImpl", "TenantRepositoryImpl"]
