using Ecom.Cli.Services;
using Ecom.Messaging;
using MassTransit;

namespace Ecom.UnitTests.Architecture;

/// <summary>Publishing waits for exactly the queues that the code consumes.</summary>
public sealed class SubscriberTests
{
    private static readonly string[] _shopEvents =
    [
        "Ecom.Contracts.Behaviour", "Ecom.Contracts.Orders", "Ecom.Contracts.Payments", "Ecom.Contracts.Catalogue",
        "Ecom.Contracts.Customers",
    ];

    [Fact]
    public void Ingestion_publishes_when_every_consumer_of_shop_events_has_its_queue() => Assert.Equal(
        GetQueues(message => _shopEvents.Contains(message.Namespace) || message.Name == "HistoryImported"),
        GetAwaited("ingestion"));

    [Fact]
    public void Training_publishes_when_every_consumer_of_promotions_has_its_queue() => Assert.Equal(
        GetQueues(message => message.Name == "ModelPromoted"),
        GetAwaited("training"));

    [Fact]
    public void Profiling_publishes_when_every_consumer_of_profiles_has_its_queue() => Assert.Equal(
        GetQueues(message => message.Namespace == "Ecom.Contracts.Profiles"),
        GetAwaited("profiling"));

    [Fact]
    public void Fraud_publishes_when_every_consumer_of_outcomes_has_its_queue() => Assert.Equal(
        GetQueues(message => message.Namespace == "Ecom.Contracts.Fraud"), GetAwaited("fraud"));

    private static IEnumerable<string> GetAwaited(string publisher) =>
        ServiceDefinition.All.Single(service => service.Name == publisher).ReadSettings()
            .Where(setting => setting.Key.StartsWith("Messaging__Subscribers__", StringComparison.Ordinal))
            .Select(setting => setting.Value).Order(StringComparer.Ordinal);

    private static IEnumerable<string> GetQueues(Func<Type, bool> isWanted) => ServiceDefinition.All
        .SelectMany(service => MessagingExtensions.FindConsumers(System.Reflection.Assembly.Load(service.Assembly))
            .SelectMany(type => type.GetInterfaces())
            .Where(type => type.IsGenericType && type.GetGenericTypeDefinition() == typeof(IConsumer<>))
            .Select(type => type.GetGenericArguments()[0])
            .Where(isWanted)
            .Select(_ => $"{service.Name}-live"))
        .Distinct().Order(StringComparer.Ordinal);
}
