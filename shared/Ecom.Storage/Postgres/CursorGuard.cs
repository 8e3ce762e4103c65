using Npgsql;

namespace Ecom.Storage.Postgres;

/// <summary>Advances every <see cref="CursorFeed"/> before the service writes to a new server or copy.</summary>
/// <remarks>
/// A promoted standby, a snapshot and a dump can lack rows that readers have seen, and would use their positions again.
/// A restored snapshot looks like a restart, so every restart counts. Positions then continue from the microseconds
/// since 1970, which no counter can outpace. Each new connection checks this before its first use.
/// </remarks>
internal sealed class CursorGuard(IEnumerable<CursorFeed> feeds)
{
    /// <summary>Selects whether the server has been checked, which costs much less than checking it.</summary>
    public const string IsChecked = $"select exists (select from cursor_server where server = {ThisServer})";

    private const string ThisServer = """
        concat_ws(
            ' ', extract(epoch from pg_postmaster_start_time()), 'cursor_server'::regclass::oid,
            (select oid from pg_database where datname = current_database()))
        """;

    private const string IsStandby = "select pg_is_in_recovery();";

    private readonly string _sql = $"""
        do $do$
        declare
            this_server text := {ThisServer};
            min_position bigint := extract(epoch from now()) * 1e6;
            is_first_start boolean;
        begin
            if exists (select from cursor_server where server = this_server)
                or current_setting('transaction_read_only')::boolean then
                return;
            end if;

            lock table cursor_server in exclusive mode;
            if not exists (select from cursor_server where server = this_server) then
                delete from cursor_server;
                is_first_start := not found;
                insert into cursor_server values (this_server);
                {string.Join('\n', feeds.Select(feed => feed.AdvanceSql))}
            end if;
        end
        $do$
        """;

    private volatile bool _isMigrated;

    /// <summary>Checks each new connection of a data source.</summary>
    public void AddTo(NpgsqlDataSourceBuilder source)
    {
        var needsPrimary = source.ConnectionStringBuilder.TargetSessionAttributes is "primary" or "read-write";
        source.UsePhysicalConnectionInitializer(
            connection =>
            {
                using var command = CreateCommand(connection);
                RejectStandby(command.ExecuteScalar());
            },
            async connection =>
            {
                await using var command = CreateCommand(connection);
                RejectStandby(await command.ExecuteScalarAsync());
            });

        NpgsqlCommand CreateCommand(NpgsqlConnection connection) =>
            new(_isMigrated ? IsStandby + _sql : IsStandby, connection);

        // Npgsql would pool the connection and use it unchecked after a promotion. An I/O error makes it skip the host
        // until its next check.
        void RejectStandby(object? isStandby)
        {
            if (needsPrimary && isStandby is true)
            {
                throw new NpgsqlException("The host is a standby.", new IOException());
            }
        }
    }

    /// <summary>Checks the server now. The first call, right after the migrations, turns the guard on.</summary>
    public async Task CheckAsync(NpgsqlDataSource database, CancellationToken cancellation)
    {
        _isMigrated = true;
        await using var command = database.CreateCommand(_sql);
        await command.ExecuteNonQueryAsync(cancellation);
    }
}
