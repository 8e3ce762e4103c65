using Dapper;
using Ecom.FeatureStore.Events;
using Ecom.Ingestion.RawLog;
using Ecom.Testing.Infrastructure;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Storage;

/// <summary>A backup reads a table for hours; partitions must not wait for it.</summary>
public sealed class PartitionsTests(Backends backends) : IClassFixture<Backends>
{
    private static readonly DateTimeOffset _june = new(2026, 6, 15, 12, 0, 0, TimeSpan.Zero);

    [Fact]
    public async Task Replicas_add_a_day_of_the_log_during_a_backup()
    {
        await using var database = await CreateAsync("ingestion");
        await using var backup = await HoldAsync(database, "events");

        await Task.WhenAll(Enumerable.Range(0, 4).Select(
            _ => new EventPartitionStore(database).EnsureAsync(new DateOnly(2026, 6, 15), default)));

        await AssertAttachedAsync(database, "events", "20260615", "2026-06-15", "2026-06-16");
    }

    [Fact]
    public async Task A_month_is_added_during_a_backup_and_an_old_one_is_dropped_after_it()
    {
        await using var database = await CreateAsync("feature_store");
        DefaultTypeMap.MatchNamesWithUnderscores = true;
        var months = new PartitionStore(database, TimeProvider.System);
        await months.EnsureAsync([_june.AddYears(-2)], default);
        await using var backup = await HoldAsync(database, "shop_events");
        await using var impatient = await database.OpenConnectionAsync();
        await impatient.ExecuteAsync("set lock_timeout = '100ms'");
        await Assert.ThrowsAsync<PostgresException>(
            () => impatient.ExecuteAsync("alter table shop_events detach partition shop_events_2024_06 concurrently"));

        var busy = await Assert.ThrowsAsync<PostgresException>(
            () => months.DropAsync(_june, default).WaitAsync(TimeSpan.FromSeconds(30)));
        await months.EnsureAsync([_june], default);

        Assert.Equal(PostgresErrorCodes.LockNotAvailable, busy.SqlState);
        await AssertAttachedAsync(database, "shop_events", "2026_06", "2026-06-01", "2026-07-01");
        await backup.ExecuteAsync("commit");
        Assert.Equal(["shop_events_2024_06"], await months.DropAsync(_june, default));
    }

    private async Task<NpgsqlDataSource> CreateAsync(string schema) =>
        NpgsqlDataSource.Create((await backends.CreateDatabaseAsync(schema)).ConnectionString + ";Timezone=UTC");

    // Locks the table as pg_dump does.
    private static async Task<NpgsqlConnection> HoldAsync(NpgsqlDataSource database, string table)
    {
        var connection = await database.OpenConnectionAsync();
        await connection.ExecuteAsync($"begin; lock table {table} in access share mode");
        return connection;
    }

    private static async Task AssertAttachedAsync(
        NpgsqlDataSource database, string parent, string suffix, string from, string to)
    {
        const string Indexes = "select count(*) from pg_indexes where tablename = @name";
        var partition = new { name = $"{parent}_{suffix}" };
        await using var connection = await database.OpenConnectionAsync();

        Assert.Equal(
            $"FOR VALUES FROM ('{from} 00:00:00+00') TO ('{to} 00:00:00+00')",
            await connection.QuerySingleAsync<string>(
                "select pg_get_expr(relpartbound, oid) from pg_class where relname = @name", partition));
        Assert.Equal(
            await connection.QuerySingleAsync<long>(Indexes, new { name = parent }),
            await connection.QuerySingleAsync<long>(Indexes, partition));
    }
}
