using System.Collections.Concurrent;
using Ecom.Fraud;
using Ecom.Fraud.Screening;
using Ecom.Hosting.Http;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Npgsql;
using StackExchange.Redis;
using Xunit;

namespace Ecom.IntegrationTests.Hosting;

/// <summary>A service warms up by calling itself, which leaves no data.</summary>
public sealed class WarmUpTests(Backends backends) : IClassFixture<Backends>
{
    [Theory]
    [InlineData("http://[::]:8080", "http://127.0.0.1:8080/")]
    [InlineData("http://0.0.0.0:8080", "http://127.0.0.1:8080/")]
    [InlineData("http://[::1]:8080", "http://[::1]:8080/")]
    [InlineData("http://localhost:8080", "http://localhost:8080/")]
    public void A_server_on_all_addresses_is_called_on_loopback(string listened, string called) =>
        Assert.Equal(called, WarmUp.ToLocalUri(new Uri(listened)).AbsoluteUri);

    [Fact]
    public async Task Fraud_warms_up_with_its_own_key_before_it_is_ready_and_stores_nothing()
    {
        const string Kept = """
            select (select count(*) from decisions) + (select count(*) from sightings) + (select count(*) from outbox)
                + (select count(*) from uncounted) + (select count(*) from recent_changes)
            """;
        var callers = new ConcurrentQueue<string>();
        Task<HealthStatus> atStart = null!;
        var warmedUp = new TaskCompletionSource<Task>(TaskCreationOptions.RunContinuationsAsynchronously);

        await using var fraud = await ServiceHost.StartAsync(
            builder => builder.AddFraud(),
            app =>
            {
                app.MapFraud();
                app.Use(next => context =>
                {
                    callers.Enqueue($"{context.User.Identity?.Name} {context.Request.Path}");
                    return next(context);
                });
                app.WarmUpAtStart("/health/live", (services, cancellation) =>
                {
                    warmedUp.SetResult(AssessmentWarmUp.RunAsync(services, cancellation));
                    return Task.CompletedTask;
                });
                atStart = StatusAsync(app.Services);
            },
            new Dictionary<string, string?>
            {
                ["ConnectionStrings:Postgres"] = (await backends.CreateDatabaseAsync("fraud")).ConnectionString,
                ["ConnectionStrings:Redis"] = await backends.CreateRedisDatabaseAsync(),
                ["ConnectionStrings:RabbitMq"] = (await backends.CreateVirtualHostAsync()).ToString(),
            });
        await await warmedUp.Task.WaitAsync(TimeSpan.FromMinutes(1));

        Assert.Equal(["client-admin /health/live"], callers);
        Assert.Equal(HealthStatus.Unhealthy, await atStart);
        await Eventually.ReadAsync(() => StatusAsync(fraud.Services), status => status == HealthStatus.Healthy);
        var database = fraud.Services.GetRequiredService<NpgsqlDataSource>();
        Assert.Equal(0, await database.ExecuteScalarAsync<long>(Kept, null, default));
        var keys = await fraud.Services.GetRequiredService<IConnectionMultiplexer>().GetDatabase()
            .ExecuteAsync("keys", "*{*");
        Assert.Empty((string[])keys!);
    }

    private static async Task<HealthStatus> StatusAsync(IServiceProvider services) =>
        (await services.GetRequiredService<HealthCheckService>()
            .CheckHealthAsync(check => check.Name == "warm-up" && check.Tags.Contains("ready"))).Status;
}
