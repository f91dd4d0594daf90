-- The first two run only for the few variants that need them. As cheap PL/pgSQL calls, they add
-- no subquery to plan and do not change the planner's choices.
CREATE FUNCTION is_in_future(p_time timestamptz) RETURNS boolean
LANGUAGE plpgsql STABLE STRICT COST 1 AS $$
BEGIN
    RETURN p_time > platform_now();
END
$$;

CREATE FUNCTION sku_sellable(p_tenant uuid, p_sku text) RETURNS numeric
LANGUAGE plpgsql STABLE COST 1 AS $$
BEGIN
    RETURN (
        SELECT variant_sellable(
            tenant_id, track_stock, on_hand, reserved, sold_out_until, NULL, NULL)
        FROM variants WHERE tenant_id = p_tenant AND sku = p_sku);
END
$$;

-- Return the steps that can be sold, or NULL for no limit, as `Stocked.sellable` does in Python.
-- It takes columns, because the sweeper may not read a whole row. The planner inlines it.
CREATE FUNCTION variant_sellable(
    tenant uuid, track_stock boolean, on_hand numeric, reserved numeric,
    sold_out_until timestamptz, pack_sku text, pack_count numeric
) RETURNS numeric
LANGUAGE sql STABLE AS $$
    SELECT CASE
        WHEN pack_sku IS NOT NULL THEN div(sku_sellable(tenant, pack_sku), pack_count)
        WHEN track_stock THEN on_hand - reserved
        WHEN is_in_future(sold_out_until) THEN 0
    END
$$;
