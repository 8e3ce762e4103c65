-- These come from the order's ledger, and are null in the lines of earlier releases.
-- Compatible: no release returns whole rows of this table.
alter table order_lines
    add column net_sales bigint,
    add column tax_rate numeric,
    add column tax_stated boolean,
    add column tax_included boolean;

alter table stock_summaries add column net_revenue_at_risk bigint;
