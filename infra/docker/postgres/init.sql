-- The roles and the database for Compose's PostgreSQL; elsewhere use `ai-platform database setup`.
-- Needs CREATEROLE and CREATEDB. A second run adds what is missing and sets the given passwords:
--   DATABASE_OWNER_PASSWORD=… DATABASE_PASSWORD=… psql --file infra/docker/postgres/init.sql
-- shared/persistence/roles.py creates the same roles and explains each.

\set ON_ERROR_STOP on

SELECT format('CREATE ROLE %I %s', name, options)
FROM (VALUES
    ('platform_owner', 'LOGIN NOSUPERUSER NOBYPASSRLS'),
    ('platform_app', 'LOGIN NOINHERIT NOSUPERUSER NOBYPASSRLS'),
    ('platform_ingest', 'NOLOGIN NOSUPERUSER NOBYPASSRLS'),
    ('platform_relay', 'NOLOGIN NOSUPERUSER NOBYPASSRLS'),
    ('platform_sweeper', 'NOLOGIN NOSUPERUSER NOBYPASSRLS'),
    ('platform_operator', 'NOLOGIN NOSUPERUSER NOBYPASSRLS')
) AS wanted (name, options)
WHERE NOT EXISTS (SELECT FROM pg_roles WHERE rolname = name)
\gexec

SELECT format('GRANT %I TO platform_app', rolname)
FROM pg_roles
WHERE rolname IN ('platform_ingest', 'platform_relay', 'platform_sweeper', 'platform_operator')
  AND NOT pg_has_role('platform_app', oid, 'MEMBER')
\gexec

\getenv owner_password DATABASE_OWNER_PASSWORD
\if :{?owner_password}
ALTER ROLE platform_owner PASSWORD :'owner_password';
\endif
\getenv app_password DATABASE_PASSWORD
\if :{?app_password}
ALTER ROLE platform_app PASSWORD :'app_password';
\endif

-- a non-superuser must be a member of a role to make it a database's owner
SELECT 'GRANT platform_owner TO CURRENT_USER'
WHERE NOT pg_has_role('platform_owner', 'USAGE')
\gexec

-- C.UTF-8 sorts the same on every server, and a system library upgrade cannot break its indexes
SELECT 'CREATE DATABASE ai_platform OWNER platform_owner TEMPLATE template0 LOCALE ''C.UTF-8'''
WHERE NOT EXISTS (SELECT FROM pg_database WHERE datname = 'ai_platform')
\gexec

-- pgvector is optional: without it, search is lexical only
\connect ai_platform
DO $$ BEGIN
    CREATE EXTENSION IF NOT EXISTS vector;
EXCEPTION WHEN OTHERS THEN
    RAISE NOTICE 'pgvector was not installed: %', SQLERRM;
END $$;
