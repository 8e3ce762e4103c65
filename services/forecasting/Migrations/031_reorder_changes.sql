-- Transactions that changed what proposals depend on, since these were last revised. Each has a row of its own, so none
-- waits for another; triggers write it, so no writer can forget to.
create table reorder_changes (
    transaction_id xid8 primary key default pg_current_xact_id()
) with (autovacuum_vacuum_scale_factor = 0.0, autovacuum_vacuum_threshold = 1000);

create function note_reorder_change() returns trigger language plpgsql set search_path from current as $$
begin
    insert into reorder_changes default values on conflict do nothing;
    return null;
end $$;

do $$
declare
    watched text;
begin
    foreach watched in array array['products', 'forecasts', 'supply', 'suppliers', 'purchase_orders',
        'reorder_proposals']
    loop
        execute format(
            'create trigger note_reorder_change after insert or update or delete on %I for each row '
            'execute function note_reorder_change()', watched);
    end loop;
end $$;
