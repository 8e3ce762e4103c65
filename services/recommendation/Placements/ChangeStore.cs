using System.Text.Json;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Recommendation.Placements;

/// <summary>
/// The versions of merchandising settings in the table <c>changes</c>. Replicas poll its newest number to detect
/// changes.
/// </summary>
internal sealed class ChangeStore(NpgsqlDataSource database)
{
    static ChangeStore() => JsonColumn.Map<JsonElement>();

    /// <summary>Runs work in a transaction that holds the lock which serialises all changes.</summary>
    public async Task<T> RunAsync<T>(Func<NpgsqlConnection, Task<T>> work, CancellationToken cancellation)
    {
        await using var connection = await database.OpenTransactionAsync(cancellation);
        await connection.ExecuteAsync("select pg_advisory_xact_lock(hashtext('changes'))", null, cancellation);
        var result = await work(connection);
        await connection.CommitAsync(cancellation);
        return result;
    }

    /// <summary>Records a change in the connection's transaction, which holds the lock.</summary>
    public static Task AddAsync(NpgsqlConnection connection, Change change, CancellationToken cancellation)
    {
        const string Sql = """
            insert into changes (kind, subject, version, action, body, changed_by, changed_at)
            values (@Kind, @Subject, @Version, @Action, @Body::jsonb, @ChangedBy, @ChangedAt)
            """;

        return connection.ExecuteAsync(
            Sql,
            new
            {
                change.Kind,
                change.Subject,
                change.Version,
                change.Action,
                Body = change.Body?.GetRawText(),
                change.ChangedBy,
                change.ChangedAt,
            },
            cancellation);
    }

    /// <summary>Number of the newest change; 0 before the first.</summary>
    public async Task<long> ReadNewestAsync(CancellationToken cancellation)
    {
        return await database.ExecuteScalarAsync<long>(
            "select coalesce(max(change), 0) from changes", null, cancellation);
    }

    /// <summary>The changes of one subject, newest first.</summary>
    public async Task<IReadOnlyList<Change>> ListAsync(
        string kind, string subject, int limit, CancellationToken cancellation)
    {
        const string Sql = """
            select kind, subject, version, action, body::text as body, changed_by, changed_at
            from changes
            where kind = @kind and subject = @subject
            order by version desc
            limit @limit
            """;

        return await database.QueryAsync<Change>(Sql, new { kind, subject, limit }, cancellation);
    }
}
