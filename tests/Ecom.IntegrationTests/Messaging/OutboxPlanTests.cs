using Dapper;
using Ecom.IntegrationTests.Ingestion;
using Ecom.Messaging;
using Ecom.Testing;
using Xunit;

namespace Ecom.IntegrationTests.Messaging;

/// <summary>The cost of claiming the first messages does not depend on the size of the outbox.</summary>
public sealed class OutboxPlanTests(IngestionFixture ingestion) : IClassFixture<IngestionFixture>
{
    private const int BatchSize = 64;

    [Fact]
    public async Task A_plan_made_for_an_empty_outbox_reads_only_the_claimed_rows_of_a_full_one()
    {
        // Never committed, so the relay does not see the rows.
        await using var connection = await ingestion.Database.OpenConnectionAsync();
        await using var transaction = await connection.BeginTransactionAsync();
        await connection.ExecuteAsync(OutboxRelay.ClaimSettings);
        await connection.ExecuteAsync($"prepare claim (int, bigint, bigint) as {OutboxRelay.Claim}");
        await connection.ExecuteAsync($"execute claim ({BatchSize}, 0, {long.MaxValue})");
        await connection.ExecuteAsync("""
            insert into outbox (message_id, message_type, body)
            select gen_random_uuid(), 'none', repeat('x', 500) from generate_series(1, 5000)
            """);

        var plan = await connection.ExecuteScalarAsync<string>(
            $"explain (analyze, format json) execute claim ({BatchSize}, 0, {long.MaxValue})");
        var madeAgain = await connection.ExecuteScalarAsync<long>(
            "select custom_plans from pg_prepared_statements where name = 'claim'");
        await connection.ExecuteAsync("deallocate claim");

        Assert.Equal(0, madeAgain);
        Assert.All(QueryPlan.ParseRows(plan!), node => Assert.InRange(node.Rows, 0, BatchSize));
    }
}
