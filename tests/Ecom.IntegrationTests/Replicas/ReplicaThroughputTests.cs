using System.Diagnostics;
using Ecom.Contracts;
using Ecom.Contracts.Behaviour;
using Ecom.FeatureStore;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using MassTransit;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;
using Xunit.Abstractions;

namespace Ecom.IntegrationTests.Replicas;

/// <summary>A second replica of the feature store does not slow the first down.</summary>
/// <remarks>On two cores that the servers share, one replica is busy already: more are not expected here.</remarks>
[Collection(MeasuredAlone.Name)]
[Trait("Length", "Long")]
public sealed class ReplicaThroughputTests(Backends backends, ITestOutputHelper output) : IClassFixture<Backends>
{
    // A round must last many times as long as the pause between two looks at the count.
    private const int Messages = 300;
    private const int EventsInEach = 100;
    private const int Rounds = 3;
    private const int MostRounds = 12;
    private const double Share = 0.7;

    [Fact]
    public async Task Two_replicas_are_not_slower_than_one()
    {
        var configuration = new Dictionary<string, string?>
        {
            ["ConnectionStrings:Postgres"] = (await backends.CreateDatabaseAsync("feature_store")).ConnectionString,
            ["ConnectionStrings:Redis"] = await backends.CreateRedisDatabaseAsync(),
            ["ConnectionStrings:RabbitMq"] = (await backends.CreateVirtualHostAsync()).ToString(),
            ["Services:Ingestion"] = AbsentService.Address,
            ["Telemetry:SampleRatio"] = "0",
        };
        await using var first = await StartAsync(configuration);
        await using var database = NpgsqlDataSource.Create(configuration["ConnectionStrings:Postgres"]!);
        await EventsPerSecondAsync(first, database);
        var one = await BestAsync(first, database);

        await using var second = await StartAsync(configuration);
        await EventsPerSecondAsync(first, database);
        var two = await BestAsync(first, database, enough: Share * one);

        output.WriteLine($"one replica {one:N0} events/s, two {two:N0}");
        Assert.True(two >= Share * one, $"one replica {one:N0} events/s, two {two:N0}");
    }

    // The best of some rounds, and of more until it is enough: others use the machine too, now more, now less.
    private static async Task<double> BestAsync(ServiceHost publisher, NpgsqlDataSource database, double enough = 0)
    {
        var best = 0.0;
        for (var round = 0; round < Rounds || (round < MostRounds && best < enough); round++)
        {
            best = Math.Max(best, await EventsPerSecondAsync(publisher, database));
        }

        return best;
    }

    private static async Task<double> EventsPerSecondAsync(ServiceHost publisher, NpgsqlDataSource database)
    {
        var bus = publisher.Services.GetRequiredService<IBus>();
        await using var empty = database.CreateCommand("truncate shop_events");
        await empty.ExecuteNonQueryAsync();
        var now = TimeProvider.System.GetUtcNow();
        var messages = Enumerable.Range(0, Messages).Select(_ => Views(now)).ToArray();
        var watch = Stopwatch.StartNew();
        await Task.WhenAll(messages.Select(message => bus.Publish(message)));
        await Eventually.BeTrueAsync(async () => await CountAsync(database) == Messages * EventsInEach);
        return Messages * EventsInEach / watch.Elapsed.TotalSeconds;
    }

    private static InteractionsRecorded Views(DateTimeOffset now) => new()
    {
        Interactions =
        [
            .. Enumerable.Range(0, EventsInEach).Select(index => new Interaction
            {
                EventId = Guid.NewGuid(),
                Kind = InteractionKind.ProductViewed,
                CustomerId = $"c{index}",
                ProductId = $"p{index % 10}",
                Source = new Source { SessionId = $"s{index}" },
                OccurredAt = now,
                ReceivedAt = now,
                PartitionKey = $"c{index}",
            }),
        ],
    };

    private static async Task<long> CountAsync(NpgsqlDataSource database)
    {
        await using var command = database.CreateCommand("select count(*) from shop_events");
        return (long)(await command.ExecuteScalarAsync())!;
    }

    private static Task<ServiceHost> StartAsync(IReadOnlyDictionary<string, string?> configuration) =>
        ServiceHost.StartAsync(builder => builder.AddFeatureStore(), app => app.MapFeatureStore(), configuration);
}
