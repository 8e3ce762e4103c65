-- When each session last changed each watched table. A session has its own rows, so writers never wait for each other.
create table table_changes (
    table_name text not null,
    session_id int not null,
    changed_at timestamptz not null,
    primary key (table_name, session_id)
) with (fillfactor = 50);

create function record_table_change() returns trigger language plpgsql set search_path from current as $$
begin
    insert into table_changes as known
    select tg_table_name, pg_backend_pid(), now() where exists (select from changed_rows)
    on conflict (table_name, session_id) do update set changed_at = now() where known.changed_at <> now();
    return null;
end
$$;

-- Makes changes to the tables wake the jobs that name them.
create procedure watch_tables(variadic tables regclass[]) language plpgsql as $$
declare
    statement text;
begin
    for statement in
        select format(
            'create or replace trigger watch_%1$s after %1$s on %2$s referencing %3$s table as changed_rows '
                || 'for each statement execute function record_table_change()',
            operation, watched, version)
        from unnest(tables) as watched,
            (values ('insert', 'new'), ('update', 'new'), ('delete', 'old')) as triggers (operation, version)
    loop
        execute statement;
    end loop;
end
$$;

call watch_tables('erased_ids', 'merged_customers', 'parked_messages', 'reinstated_ids', 'shared_settings');
