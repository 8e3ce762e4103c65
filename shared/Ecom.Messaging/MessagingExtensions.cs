using System.Reflection;
using Ecom.Hosting;
using Ecom.Hosting.Http;
using Ecom.Hosting.Jobs;
using Ecom.Hosting.Settings;
using Ecom.Messaging.Bundles;
using Ecom.Messaging.Failures;
using Ecom.Storage.Jobs;
using Ecom.Storage.Retention;
using MassTransit;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Ecom.Messaging;

/// <summary>Configures MassTransit on RabbitMQ for all services.</summary>
public static class MessagingExtensions
{
    // The number of messages that are fetched ahead on each queue.
    private const ushort Prefetch = 16;

    // The number of messages that are handled concurrently by a consumer that writes in batches. Consumers of payments
    // take four times as many.
    private const int ConcurrentBatchedMessages = 64;

    // The number of messages that are handled concurrently on each queue.
    private const int ConcurrentMessages = 8;

    /// <summary>
    /// Adds every consumer in the assembly, each with its own quorum queue <c>service-message</c>. A failed message is
    /// retried in memory, then with growing delays, and is then parked in the table <c>parked_messages</c>, which
    /// <c>/v1/errors</c> lists. An <see cref="UnusableMessageException"/> parks it immediately. Call AddPostgres first.
    /// </summary>
    /// <param name="builder">The service's builder.</param>
    /// <param name="consumers">Assembly with the consumers.</param>
    /// <remarks>
    /// The service serves HTTP and is ready even without the broker. Register anything that startup waits for before
    /// this call, because once the bus runs, each step queues behind the messages that accumulated while the service
    /// was down.
    /// </remarks>
    public static WebApplicationBuilder AddMessaging(this WebApplicationBuilder builder, Assembly consumers)
    {
        var types = consumers.GetTypes()
            .Where(type => type is { IsAbstract: false, IsInterface: false } && type.IsAssignableTo(typeof(IConsumer)))
            .ToArray();

        builder.Services.AddOptions<MessagingOptions>().BindSettings(MessagingOptions.Section);
        builder.Services.AddOptions<MassTransitHostOptions>().Configure(host =>
        {
            host.WaitUntilStarted = false;
            host.StopTimeout = TimeSpan.FromSeconds(10);
        });
        builder.Services.AddSingleton(new DefaultEndpoints(app => app.MapErrors()));
        builder.Services.AddSingleton(new DefaultEndpoints(InboxEndpoints.Map));
        builder.AddRetention<RetentionOptions>(options =>
            new DataClass("failed-messages", "Failed messages, after they were replayed or discarded")
            {
                Days = options.FailedDays,
                Setting = "Retention:FailedDays",
            });
        builder.Services.AddSingleton<Outbox>();
        builder.Services.AddSingleton<Broker>();
        builder.Services.AddSingleton<BrokerWait>();
        builder.Services.AddSingleton<InFlightMessages>();
        builder.Services.AddSingleton<Unbundling>();

        // These start before the bus.
        builder.Services.AddHostedService<Parking>();
        builder.Services.AddHosted<OutboxMonitor>();
        builder.Services.AddMassTransit(bus => AddConsumers(bus, types));
        if (types.Length > 0)
        {
            builder.Services.AddHostedService<BusStartupWait>();
        }

        builder.Services.AddSingleton(services => GetQueues(types, services.GetRequiredService<ServiceIdentity>()));
        builder.Services.AddSingleton<SubscriberGate>().AddSingleton<BulkPacer>();
        builder.Services.AddSingleton<FailureQueues>();
        builder.Services.AddSingleton<FailedMessages>();
        builder.Services.AddSingleton<LateFailures>();
        builder.Services.AddSingleton<ParkedMessages>();
        builder.Services.AddHosted<ParkedCounts>().AddSingleton<QueueMetrics>();
        builder.Services.AddSingleton<Replay>();
        builder.Services.AddHostedService<OutboxRelay>();
        builder.Services.AddHostedService<ConsumerWatch>();
        if (InboxSwitch.IsOff)
        {
            builder.Services.AddHostedService<InboxSwitch>();
        }

        builder.Services.AddHealthChecks()
            .AddCheck<QueueCheck>("queues", tags: ["watch"])
            .AddCheck<OutboxCheck>("outbox", tags: ["watch"]);
        return builder;
    }

    internal static BrokerAddress GetAddress(IConfiguration configuration) =>
        BrokerAddress.Parse(configuration.GetConnectionString("RabbitMq")
            ?? throw new InvalidOperationException("ConnectionStrings:RabbitMq is not configured."));

    /// <summary>Names the queues of a service: <c>feature-store-order-placed</c>.</summary>
    internal static IEndpointNameFormatter QueueNames(ServiceIdentity identity) =>
        new KebabCaseEndpointNameFormatter(prefix: identity.Name, includeNamespace: false);

    private static void AddConsumers(IBusRegistrationConfigurator bus, Type[] types)
    {
        bus.DisableUsageTelemetry();
        foreach (var type in types)
        {
            bus.AddConsumer(type);
        }

        bus.AddConfigureEndpointsCallback((context, name, endpoint) => Configure(endpoint, name, types, context));
        bus.UsingRabbitMq((context, broker) =>
        {
            broker.AddDeserializer(new EnvelopeReader(), isDefault: true);
            var address = GetAddress(context.GetRequiredService<IConfiguration>());
            var wait = context.GetRequiredService<BrokerWait>();
            broker.Host(address.Nodes[0], host => host.OnRefreshConnectionFactory = factory =>
            {
                factory.EndpointResolverFactory = address.CreateFactory().EndpointResolverFactory;
                factory.RequestedHeartbeat = BrokerAddress.Heartbeat;
                return wait.UntilListeningAsync(address);
            });
            broker.ConfigureEndpoints(context, QueueNames(context.GetRequiredService<ServiceIdentity>()));
        });
    }

    private static void Configure(
        IReceiveEndpointConfigurator endpoint, string name, Type[] types, IServiceProvider services)
    {
        var identity = services.GetRequiredService<ServiceIdentity>();
        var consumer = types.FirstOrDefault(type => GetQueueName(type, identity) == name);
        var batched = consumer?.GetCustomAttribute<BatchedAttribute>();
        var options = services.GetRequiredService<IOptions<MessagingOptions>>().Value;
        var concurrent = ConcurrentBatchedMessages * batched?.ConcurrencyFactor ?? ConcurrentMessages;
        endpoint.ConcurrentMessageLimit = concurrent;
        endpoint.PrefetchCount = batched is null ? Prefetch : Math.Max(concurrent, Prefetch);
        endpoint.UseMessageRetry(retry =>
        {
            retry.Ignore<UnusableMessageException>();
            retry.Intervals([.. options.Retries]);
        });
        endpoint.UseFailedMessages(services.GetRequiredService<FailedMessages>());
        services.GetRequiredService<InFlightMessages>()
            .AddTo(endpoint, name, services.GetRequiredService<JobWaker>().NotifyWritten);
        if (batched is { InBundles: true })
        {
            services.GetRequiredService<Unbundling>().AddTo(endpoint, name, consumer!);
        }

        if (endpoint is IRabbitMqReceiveEndpointConfigurator queue)
        {
            queue.BindQueue = false;
            queue.ConfigureChannel(channel => channel.UseFilter(new ConsumerQueueFilter(name)));
        }
    }

    private static ConsumerQueues GetQueues(IEnumerable<Type> types, ServiceIdentity identity) =>
        new([.. types.Select(type => GetQueueName(type, identity)).Order(StringComparer.Ordinal)]);

    private static string GetQueueName(Type consumer, ServiceIdentity identity) =>
        (string)typeof(IEndpointNameFormatter).GetMethod(nameof(IEndpointNameFormatter.Consumer))!
            .MakeGenericMethod(consumer).Invoke(QueueNames(identity), null)!;
}
