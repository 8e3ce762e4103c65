using Dapper;
using Ecom.Api.Fraud;
using Ecom.Contracts.Payments;
using Ecom.Fraud;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Screening;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Fraud;

/// <summary>Tests fraud behind a connection pooler that gives each transaction a different session.</summary>
public sealed class PgBouncerTests(Backends backends) : IClassFixture<Backends>
{
    private const string LeftLocks = """
        select count(*) from pg_locks join pg_stat_activity using (pid)
        where locktype = 'advisory' and datname = current_database() and state = 'idle'
        """;

    private readonly DateTimeOffset _now = TimeProvider.System.GetUtcNow().AddMinutes(-30);

    [Fact]
    public async Task Payments_of_one_device_are_serialized_and_leave_no_lock()
    {
        var database = await backends.CreateEmptyDatabaseAsync("fraud");
        await using var direct = new NpgsqlConnection(database.ConnectionString);
        await using var fraud = await StartAsync(database);
        var engine = fraud.Services.GetRequiredService<FraudEngine>();

        // One payment fails because PostgreSQL text cannot contain NUL, one is not stored, and one outcome arrives
        // late.
        await Assert.ThrowsAsync<PostgresException>(() => DecideAsync(engine, Payment(0) with { OrderId = "\0" }));
        await engine.PreviewAsync(Payment(0), default);
        await DecideAsync(engine, Payment(0));
        await DecideAsync(engine, Payment(0) with { Succeeded = false });
        var decisions = await Task.WhenAll(Enumerable.Range(1, 6).Select(i => DecideAsync(engine, Payment(i))));

        Assert.Equal([1, 2, 3, 4, 5, 6], decisions.Select(one => one.Vector["device_payments_1h"]!.Value).Order());
        Assert.Contains(decisions, one => one.AlertId is not null);
        Assert.Equal(1, await direct.ExecuteScalarAsync<long>("select count(*) from decisions where not succeeded"));
        await Eventually.BeTrueAsync(async () => await direct.ExecuteScalarAsync<long>($"""
            select ({LeftLocks}) + (select count(*) from outbox) + (select count(*) from uncounted)
                + (select count(*) from alert_events where routing_key is not null and published_at is null)
            """) == 0);
    }

    // Bypasses the service's queue, so that only the locks serialize the payments.
    private static async Task<Decision> DecideAsync(FraudEngine engine, PaymentAttempted payment)
    {
        var pending = new PendingPayment(payment, Arrival.Request);
        await engine.DecideTogetherAsync([pending], default);
        return pending.Decision!;
    }

    private PaymentAttempted Payment(int number) => FraudFixture.Payment($"p{number}", $"c{number}", "shared", _now);

    private async Task<ServiceHost> StartAsync(TestDatabase database) => await ServiceHost.StartAsync(
        builder => builder.AddFraud(),
        app => app.MapFraud(),
        new Dictionary<string, string?>(FraudFixture.StrictRules)
        {
            ["ConnectionStrings:Postgres"] = await backends.StartOwnPgBouncerAsync(database),
            ["ConnectionStrings:Redis"] = await backends.CreateRedisDatabaseAsync(),
            ["ConnectionStrings:RabbitMq"] = (await backends.CreateVirtualHostAsync()).ToString(),
        });
}
