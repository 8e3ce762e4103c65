using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Storage.Erasure;

/// <summary>A customer was identified on a browser.</summary>
/// <param name="AnonymousId">The browser.</param>
/// <param name="CustomerId">The customer.</param>
/// <param name="At">Event time.</param>
public readonly record struct SignIn(string AnonymousId, string CustomerId, DateTimeOffset At);

/// <summary>
/// Writes table <c>sign_ins</c>, from which the SQL function <c>browser_owner</c> finds the one customer who owns an
/// anonymous event.
/// </summary>
public static class SignIns
{
    /// <summary>Records sign-ins in the open transaction. Recording one again changes nothing.</summary>
    public static async Task AddAsync(
        NpgsqlConnection connection, IEnumerable<SignIn> signIns, CancellationToken cancellation)
    {
        await using var batch = new NpgsqlBatch(connection);
        Add(batch, signIns);
        if (batch.BatchCommands.Count > 0)
        {
            await batch.ExecuteNonQueryAsync(cancellation);
        }
    }

    /// <summary>Adds the statement that records sign-ins to a batch.</summary>
    public static void Add(NpgsqlBatch batch, IEnumerable<SignIn> signIns)
    {
        // A known time replaces an unknown one. Rows are written in key order to avoid deadlocks.
        const string Sql = """
            with replaced as (
                delete from sign_ins
                where anonymous_id = any($1) and at = '-infinity'
                    and (anonymous_id, customer_id) in (select * from unnest($1, $2))
            )
            insert into sign_ins (anonymous_id, at, customer_id)
            select anonymous_id, date_trunc('milliseconds', at), customer_id
            from unnest($1, $2, $3) as sign_in (anonymous_id, customer_id, at)
            order by 1, 2, 3
            on conflict do nothing
            """;

        SignIn[] rows = [.. signIns];
        if (rows.Length > 0)
        {
            batch.Add(
                Sql,
                new NpgsqlParameter<string[]> { TypedValue = [.. rows.Select(row => row.AnonymousId)] },
                new NpgsqlParameter<string[]> { TypedValue = [.. rows.Select(row => row.CustomerId)] },
                new NpgsqlParameter<DateTime[]> { TypedValue = [.. rows.Select(row => row.At.UtcDateTime)] });
        }
    }
}
