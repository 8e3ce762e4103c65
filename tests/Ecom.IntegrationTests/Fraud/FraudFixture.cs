using Ecom.Contracts;
using Ecom.Contracts.Payments;
using Ecom.Fraud;
using Ecom.Fraud.Rules;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using MassTransit;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Ecom.IntegrationTests.Fraud;

/// <summary>Runs two replicas of the fraud service on their own servers.</summary>
public class FraudFixture : IAsyncLifetime
{
    private readonly Backends _backends = new();
    private readonly TeamQueue _team = new();
    private PooledVirtualHost _broker = null!;

    /// <summary>Gets settings that enable only the weighted rules, whose scores do not depend on other tests.</summary>
    public static IReadOnlyDictionary<string, string?> Weighted { get; } = DefaultRules.Create()
        .ToDictionary(rule => $"Fraud:Rules:{rule.Key}:Enabled", string? (_) => "false")
        .Concat(WeightedRules.Settings).ToDictionary();

    /// <summary>Gets rules under which a few customers on one device raise an alert, at any time of day.</summary>
    public static IReadOnlyDictionary<string, string?> StrictRules { get; } = new Dictionary<string, string?>(Weighted)
    {
        ["Fraud:Rules:device_cards_1h:When"] = "device_cards_1h_with_this >= 4",
        ["Fraud:Rules:device_ring:When"] = "device_customers_7d_with_this >= 3",
        ["Fraud:Rules:device_crowd:Weight"] = "0.9",
        ["Fraud:Rules:device_crowd:Action"] = "Block",
        ["Fraud:Rules:dear_at_night:Enabled"] = "false",
    };

    // Most tests cover alerts of single keys, which campaigns would merge.
    protected virtual Dictionary<string, string?> Settings { get; } =
        new(StrictRules) { ["Fraud:Rings:MinCampaignCustomers"] = "1000" };

    /// <summary>Gets the clock of both replicas.</summary>
    protected virtual TimeProvider Clock => TimeProvider.System;

    internal ServiceHost First { get; private set; } = null!;

    internal ServiceHost Second { get; private set; } = null!;

    internal TestDatabase Database { get; private set; } = null!;

    public async Task InitializeAsync()
    {
        await _backends.InitializeAsync();
        _broker = await _backends.BorrowVirtualHostAsync("fraud");
        Database = await _backends.CreateDatabaseAsync("fraud");
        var configuration = new Dictionary<string, string?>(Settings)
        {
            ["ConnectionStrings:Postgres"] = Database.ConnectionString,
            ["ConnectionStrings:Redis"] = await _backends.CreateRedisDatabaseAsync(),
            ["ConnectionStrings:RabbitMq"] = _broker.Address.ToString(),
        };
        First = await StartAsync(configuration);
        Second = await StartAsync(configuration);
        await TeamQueue.UntilDeclaredAsync(_backends, First);
    }

    public async Task DisposeAsync()
    {
        await First.DisposeAsync();
        await Second.DisposeAsync();
        _broker.Dispose();
        await _backends.DisposeAsync();
        _team.Dispose();
    }

    /// <summary>Publishes with a message id that stays the same on every delivery.</summary>
    internal Task PublishAsync<T>(Guid messageId, T message)
        where T : class =>
        First.Services.GetRequiredService<IBus>().Publish(message, publish => publish.MessageId = messageId);

    /// <summary>Waits until both replicas are quiet.</summary>
    internal Task SettleAsync() => Quiet.SettleAsync(First, Second);

    /// <summary>Returns every message that the fraud team's queue has received, in order.</summary>
    internal Task<IReadOnlyList<QueuedEvent>> ReadAlertsAsync() => _team.ReadAsync(First);

    private Task<ServiceHost> StartAsync(Dictionary<string, string?> configuration) => ServiceHost.StartAsync(
        app =>
        {
            app.Services.AddSingleton(Clock);
            app.AddFraud();
        },
        app => app.MapFraud(),
        configuration);

    internal static PaymentAttempted Payment(string id, string customer, string device, DateTimeOffset at) => new()
    {
        EventId = Guid.NewGuid(),
        PaymentId = id,
        OrderId = "o-" + id,
        CustomerId = customer,
        Amount = new Money { Amount = 5_000, Currency = "GBP", BaseAmount = 5_000, BaseCurrency = "GBP" },
        CardHash = "card-" + customer,
        Source = new Source { DeviceId = device, IpHash = "ip-" + device },
        AttemptedAt = at,
        ReceivedAt = at,
        PartitionKey = customer,
    };
}

/// <summary>
/// A <c>FraudFixture</c> with campaigns, whose ring rules are replaced by one that tests can trigger.
/// </summary>
public sealed class RingFixture : FraudFixture
{
    /// <summary>The amount from which a payment raises a customer alert.</summary>
    internal const long AlertAmount = 40_000;

    protected override Dictionary<string, string?> Settings { get; } = new(Weighted)
    {
        ["Fraud:Rules:dear:When"] = $"amount >= {AlertAmount}",
        ["Fraud:Rules:dear:Weight"] = "0.6",
        ["Fraud:Rules:dear:Text"] = "Dear.",
        ["Fraud:Rules:dear_at_night:Enabled"] = "false",
        ["Fraud:Rules:ring_growth:Enabled"] = "false",
        ["Fraud:Rules:ring_growth_7d:Enabled"] = "false",
        ["Fraud:Rules:ring_farm:Enabled"] = "false",
    };
}

/// <summary>Runs the fraud service with default settings.</summary>
public sealed class DefaultFixture : FraudFixture
{
    protected override Dictionary<string, string?> Settings { get; } = [];
}

/// <summary>The classes that share one <see cref="FraudFixture"/>. Each test uses ids of its own.</summary>
[CollectionDefinition(nameof(FraudFixture))]
public sealed class SharedFraudFixture : ICollectionFixture<FraudFixture>;

/// <summary>The classes that share one <see cref="DefaultFixture"/>. Each test uses ids of its own.</summary>
[CollectionDefinition(nameof(DefaultFixture))]
public sealed class SharedDefaultFixture : ICollectionFixture<DefaultFixture>;
