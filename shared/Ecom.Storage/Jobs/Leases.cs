using System.Diagnostics;
using Ecom.Hosting;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Storage.Jobs;

/// <summary>
/// Manages the <c>leases</c> table, which lets one replica run a job and another take over when it dies.
/// </summary>
/// <remarks>
/// One statement renews all of a replica's leases that have the same duration, three times per duration. An advisory
/// lock cannot replace a lease: a frozen process still held one after 100 seconds, and PgBouncer doesn't pass them on.
/// </remarks>
public sealed class Leases(NpgsqlDataSource database, ServiceIdentity identity)
{
    /// <summary>Extends leases, and selects the names of those that this replica still owns.</summary>
    internal const string Renew = """
        update leases set expires_at = now() + @duration where name = any(@names) and owner = @Instance returning name
        """;

    private readonly Lock _lock = new();
    private readonly List<Lease> _held = [];
    private readonly HashSet<TimeSpan> _renewed = [];

    /// <summary>Whether the watch of an idle replica renews the leases of its jobs, so that no timer has to.</summary>
    internal bool AreRenewedByWatch { get; set; }

    /// <summary>Acquires the lease if it is free or has expired according to the database's clock.</summary>
    /// <returns>Null when another replica holds it.</returns>
    public async Task<Lease?> TryAcquireAsync(string name, TimeSpan duration, CancellationToken cancellation)
    {
        // The first condition keeps a waiting replica from locking the row, which is a write, on every poll.
        const string Sql = """
            insert into leases (name, owner, expires_at)
            select @name, @Owner, now() + @duration
            where not exists (select from leases where name = @name and owner <> @Owner and expires_at >= now())
            on conflict (name) do update
            set owner = excluded.owner, expires_at = excluded.expires_at
            where leases.owner = excluded.owner or leases.expires_at < now()
            returning name
            """;

        var requestedAt = Stopwatch.GetTimestamp();
        if (await WriteAsync(Sql, new { name, Owner = identity.Instance, duration }, cancellation) is [])
        {
            return null;
        }

        var lease = new Lease(this, name, duration, requestedAt);
        lock (_lock)
        {
            _held.Add(lease);
            if (_renewed.Add(duration))
            {
                _ = KeepRenewingAsync(duration);
            }
        }

        return lease;
    }

    /// <summary>
    /// Renews all leases with the given duration and marks those that this replica no longer owns as lost.
    /// </summary>
    internal async Task RenewAsync(TimeSpan duration)
    {
        using var timeout = new CancellationTokenSource(duration / 3);
        await RenewAsync(duration, arguments => WriteAsync(Renew, arguments, timeout.Token));
    }

    /// <summary>Renews them through a function that runs <see cref="Renew"/> with the given arguments.</summary>
    internal async Task RenewAsync(TimeSpan duration, Func<object, Task<List<string>>> send)
    {
        Lease[] held;
        lock (_lock)
        {
            held = [.. _held.Where(lease => lease.Duration == duration && lease.IsHeld)];
        }

        var names = Array.ConvertAll(held, lease => lease.Name);
        var requestedAt = Stopwatch.GetTimestamp();
        var renewed = await send(new { names, identity.Instance, duration });
        foreach (var lease in held)
        {
            if (renewed.Contains(lease.Name))
            {
                lease.Extend(requestedAt);
            }
            else
            {
                lease.MarkLost();
            }
        }
    }

    internal async Task ReleaseAsync(Lease lease)
    {
        const string Sql = "delete from leases where name = @Name and owner = @Owner";

        lock (_lock)
        {
            // A lost lease belongs to another replica or is about to expire.
            if (!_held.Remove(lease) || !lease.IsHeld)
            {
                return;
            }
        }

        try
        {
            await database.ExecuteAsync(Sql, new { lease.Name, Owner = identity.Instance }, CancellationToken.None);
        }
        catch (NpgsqlException)
        {
            // The database is down: the lease expires by itself.
        }
    }

    private async Task KeepRenewingAsync(TimeSpan duration)
    {
        using var timer = new PeriodicTimer(duration / 3);
        while (await timer.WaitForNextTickAsync() && ShouldKeepRenewing(duration))
        {
            if (!AreRenewedByWatch || duration != LeasedJob.LeaseDuration)
            {
                // Leases that are not renewed expire, and their holders report the database error.
                await RenewAsync(duration).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }
    }

    // The renewal loop ends with the last lease of a duration and restarts with the next one.
    private bool ShouldKeepRenewing(TimeSpan duration)
    {
        lock (_lock)
        {
            return _held.Exists(lease => lease.Duration == duration) || !_renewed.Remove(duration);
        }
    }

    private async Task<List<string>> WriteAsync(string sql, object arguments, CancellationToken cancellation)
    {
        try
        {
            return await database.QueryAsync<string>(sql, arguments, cancellation);
        }
        catch (PostgresException error) when (PostgresFailure.IsReadOnly(error))
        {
            // A session keeps the read-only setting it started with, so the pool is cleared.
            database.Clear();
            throw;
        }
    }
}
