using Ecom.Storage.Postgres;

namespace Ecom.Ingestion.RawLog;

/// <summary>
/// Lets the log continue after a failover or a restore. Existing entries are readable immediately, and new ones sort
/// after every reader's cursor.
/// </summary>
/// <remarks>
/// Entries are ordered by transaction id, which can be lower on another server. The function <c>log_transaction</c>
/// adds an offset to it.
/// </remarks>
internal static class LogOffset
{
    // Other replicas may be writing. The lock gives each transaction one offset.
    public static CursorFeed Feed { get; } = new("""
        if not is_first_start or exists (select from events) then
            lock table order_keys, only events in share row exclusive mode;
            execute format(
                'create or replace function log_transaction(id xid8) returns xid8 language sql immutable as %L',
                format(
                    'select (id::text::bigint + %s)::text::xid8',
                    greatest(
                        min_position,
                        (select transaction_id from events order by transaction_id desc limit 1)::text::bigint + 1)
                    - pg_snapshot_xmin(pg_current_snapshot())::text::bigint));
        end if;
        """);
}
