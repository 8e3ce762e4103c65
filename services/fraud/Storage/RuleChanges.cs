using Ecom.ServiceDefaults.Storage;
using Npgsql;

namespace Ecom.Fraud.Storage;

/// <summary>Changes of rules and lists: one after the other, each with its author.</summary>
internal sealed class RuleChanges(NpgsqlDataSource database, TimeProvider clock)
{
    /// <summary>Number of the newest change; 0 if there is none.</summary>
    public async Task<long> ReadNewestAsync(CancellationToken cancellation)
    {
        return await database.ExecuteScalarAsync<long>(
            "select coalesce(max(position), 0) from rule_changes", null, cancellation);
    }

    /// <summary>Changes of a rule or list, newest first.</summary>
    public async Task<IReadOnlyList<RuleChange>> ListAsync(
        string subject, string name, int limit, CancellationToken cancellation)
    {
        const string Sql = """
            select position, version, change, changed_by, changed_at
            from rule_changes
            where subject = @subject and name = @name
            order by position desc
            limit @limit
            """;

        return [.. await database.QueryAsync<RuleChange>(Sql, new { subject, name, limit }, cancellation)];
    }

    /// <summary>Runs a change in a transaction, while no other change runs.</summary>
    /// <remarks>
    /// Positions are given in the order of commits by that, so that a replica that knows the newest knows all.
    /// </remarks>
    public async Task<T> RunAsync<T>(
        Func<NpgsqlConnection, DateTime, Task<T>> change, CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        await using var transaction = await connection.BeginTransactionAsync(cancellation);
        await connection.ExecuteAsync("select pg_advisory_xact_lock(hashtext('fraud rules'))", null, cancellation);
        var result = await change(connection, clock.GetUtcNow().UtcDateTime);
        await transaction.CommitAsync(cancellation);
        return result;
    }

    /// <summary>Notes a change, within its transaction.</summary>
    public static Task NoteAsync(
        NpgsqlConnection connection,
        (string Subject, string Name, int? Version) what,
        (string Change, string By, DateTime At) how,
        CancellationToken cancellation)
    {
        const string Sql = """
            insert into rule_changes (subject, name, version, change, changed_by, changed_at)
            values (@Subject, @Name, @Version, @Change, @By, @At)
            """;

        return connection.ExecuteAsync(
            Sql, new { what.Subject, what.Name, what.Version, how.Change, how.By, how.At }, cancellation);
    }
}

/// <summary>What became of a wish to change a rule or list.</summary>
/// <param name="Changed">As it is now; null if there is none of the name, or the change was refused.</param>
/// <param name="Refusal">Why not; null if there is none of the name, or it was changed.</param>
internal readonly record struct ChangeResult<T>(T? Changed, string? Refusal = null)
    where T : class;

/// <summary>A change of a rule or list.</summary>
internal sealed record RuleChange
{
    /// <summary>The position in the change log.</summary>
    public required long Position { get; init; }

    /// <summary>The version that it is about; null for lists.</summary>
    public required int? Version { get; init; }

    /// <summary>What happened: drafted, shadowed, activated, retired, rolled back; added, removed.</summary>
    public required string Change { get; init; }

    /// <summary>Client of the key that did it.</summary>
    public required string ChangedBy { get; init; }

    public required DateTimeOffset ChangedAt { get; init; }
}
