-- An event is written only to "events", and is added to custom_events, active_hours, touched_products and
-- browser_visits when it expires. Earlier releases added it at once, so their events must not count again.
-- Compatible: "select *" occurs only inside a statement that then names its columns.
alter table events add column is_in_totals boolean not null default true;
