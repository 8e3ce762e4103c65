using Dapper;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.Profiling;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Profiling;

/// <summary>A new release starts on the tables of the first one.</summary>
public sealed class UpgradeTests(Backends backends) : ProfilingFixture(backends)
{
    [Fact]
    public async Task Stored_customers_keep_their_history_and_segment()
    {
        await WaitForProfileAsync("ann", p => p is { Orders: 1, Spent: 1_000, Refunded: 300, Views: 7, Carts: 2 });
        await WaitForProfileAsync("ann", p => p is { Country: "GB", Segment: "Loyal", SegmentVersion: 4 });
        await WaitForProfileAsync("bob", p => p is { Orders: 0, Views: 1 });
        await Eventually.BeTrueAsync(async () => await CountAsync("changed_customers") == 0);
        Assert.Empty(Published);
    }

    protected override async Task<string> CreateDatabaseAsync(Backends backends)
    {
        const string Sql = """
            insert into orders (order_id, customer_id, placed_at, spent, products) values
                ('o1', null, '2026-11-11T12:00Z', 5000, '{tea}'), ('o2', 'ann', '2026-11-20T12:00Z', 1000, '{tea}');
            insert into refunds (refund_id, customer_id, amount) values ('r1', 'ann', 300);
            insert into customers (
                customer_id, country, last_seen_at, views, carts, segment, segment_version, segment_since, changed,
                seen)
            values ('ann', 'GB', '2026-11-20T12:00Z', 7, 2, 'Loyal', 4, now(), false, false),
                   ('bob', null, '2026-11-20T12:00Z', 1, 0, null, null, null, true, true);
            """;

        var database = (await backends.CreateEmptyDatabaseAsync("profiling")).ConnectionString;
        OldDatabase.MigrateTo("002", "profiling", typeof(ProfilingOptions).Assembly, database);
        await using var connection = new NpgsqlConnection(database);
        await connection.ExecuteAsync(Sql);
        return database;
    }
}
