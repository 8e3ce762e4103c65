insert into sign_ins (anonymous_id, at, customer_id) select anonymous_id, identified_at, customer_id from identities;

-- A late sign-in can change the owner of a row that was handed over. So a row names the browser (as a visitor) that all
-- of it came from, and the time of its first event.
alter table visitor_products add column browser text, add column first_at timestamptz;
alter table bought_orders add column browser text, add column placed_at timestamptz;

create index ix_visitor_products_browser on visitor_products (browser) where browser is not null;
create index ix_bought_orders_browser on bought_orders (browser) where browser is not null;

create function first_event(p visitor_products) returns timestamptz language sql immutable
as $$ select least(p.first_at, nullif(p.last_at, '-infinity'), p.cart_at, p.hidden_at, p.rated_at, p.wished_at) $$;

create function last_event(p visitor_products) returns timestamptz language sql immutable
as $$ select greatest(p.last_at, p.cart_at, p.hidden_at, p.rated_at, p.wished_at) $$;
