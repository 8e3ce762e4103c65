using System.Reflection;
using Ecom.Hosting;
using Ecom.Hosting.Http;
using Ecom.Hosting.Jobs;
using Ecom.Hosting.Settings;
using Ecom.Messaging.Erasures;
using Ecom.Messaging.Failures;
using Ecom.Messaging.Fills;
using Ecom.Messaging.Pages;
using Ecom.Storage.Erasure;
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
    // Enough single messages to fill the batches of consumers.
    private const int LiveConcurrency = 256;

    // The next page is fetched while one is applied.
    private const int HistoryPrefetch = 2;

    /// <summary>
    /// Adds every consumer in the assembly to the service's two quorum queues. A failed message is retried in memory,
    /// then with growing delays, and is then parked in the table <c>parked_messages</c>, which <c>/v1/errors</c> lists.
    /// An <see cref="UnusableMessageException"/> parks it immediately. Call AddPostgres first.
    /// </summary>
    /// <param name="builder">The service's builder.</param>
    /// <param name="consumers">Assembly with the consumers.</param>
    /// <param name="waitsForBus">Whether the start waits a few seconds for the queues to be declared.</param>
    /// <remarks>
    /// The service serves HTTP and is ready even without the broker. Register anything that startup waits for before
    /// this call, because once the bus runs, each step queues behind the messages that accumulated while the service
    /// was down.
    /// </remarks>
    public static WebApplicationBuilder AddMessaging(
        this WebApplicationBuilder builder, Assembly consumers, bool waitsForBus = true)
    {
        var types = FindConsumers(consumers);
        if (Find<IErasureStore>(consumers) is [var store])
        {
            AddErasures(builder.Services, store);
        }

        foreach (var fill in Find<IFill>(consumers))
        {
            builder.Services.AddSingleton(fill).AddSingleton(provider => (IFill)provider.GetRequiredService(fill));
            builder.Services.AddHostedService<FillJob>();
        }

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
        builder.Services.AddSingleton<Outbox>().AddSingleton<ArrivingHistoryStore>();
        builder.Services.AddSingleton<Broker>();
        builder.Services.AddSingleton<BrokerWait>();
        builder.Services.AddSingleton<InFlightMessages>();
        builder.Services.AddSingleton(new Subscriptions(types)).AddSingleton<Topology>().AddSingleton<PageReader>();

        // These start before the bus.
        builder.Services.AddHostedService<Parking>();
        builder.Services.AddHosted<OutboxMonitor>();
        builder.Services.AddMassTransit(bus => AddConsumers(bus, types));
        if (types.Length > 0 && waitsForBus)
        {
            builder.Services.AddHostedService<BusStartupWait>().AddHostedService<OldQueueDrain>();
        }

        builder.Services.AddSingleton(services =>
            GetQueues(types, services.GetRequiredService<ServiceIdentity>()) with { AreAwaited = waitsForBus });
        builder.Services.AddSingleton<SubscriberGate>();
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

    /// <summary>Returns a service's own consumers, and the shared ones for its projection and its erasures.</summary>
    internal static Type[] FindConsumers(Assembly service) =>
    [
        .. Find<IConsumer>(service),
        .. Find<IProjection>(service).Take(1).Select(_ => typeof(HistoryStateConsumer)),
        .. Find<IErasureStore>(service).Select(_ => typeof(CustomerErasedConsumer)),
    ];

    private static Type[] Find<T>(Assembly service) =>
        Array.FindAll(service.GetTypes(), type => !type.IsAbstract && type.IsAssignableTo(typeof(T)));

    private static void AddErasures(IServiceCollection services, Type type)
    {
        services.AddSingleton(type).AddSingleton(provider => (IErasureStore)provider.GetRequiredService(type));
        services.AddSingleton<ErasureReportStore>();
        if (Find<IErasureDetails>(type.Assembly) is not [])
        {
            services.AddHostedService<ErasureReportJob>();
        }

        services.AddSingleton(new DefaultEndpoints(app =>
        {
            app.MapErasureStatus(id => GetStore().ToStoredId(id));
            app.MapReinstatement(id => [GetStore().ToStoredId(id), GetStore().ToStoredBrowser(id)]);

            IErasureStore GetStore() => app.Services.GetRequiredService<IErasureStore>();
        }));
    }

    private static void AddConsumers(IBusRegistrationConfigurator bus, Type[] types)
    {
        bus.DisableUsageTelemetry();
        foreach (var type in types)
        {
            bus.AddConsumer(type);
        }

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
            foreach (var name in context.GetRequiredService<ConsumerQueues>().Names)
            {
                broker.ReceiveEndpoint(name, queue => Configure(queue, name, context));
            }
        });
    }

    private static void Configure(
        IRabbitMqReceiveEndpointConfigurator queue, string name, IBusRegistrationContext services)
    {
        var isLive = name == QueueNames.GetLive(services.GetRequiredService<ServiceIdentity>().Name);
        (queue.ConcurrentMessageLimit, queue.PrefetchCount) =
            isLive ? (LiveConcurrency, LiveConcurrency) : (1, HistoryPrefetch);
        (queue.BindQueue, queue.ConfigureConsumeTopology) = (false, false);
        queue.ConfigureChannel(channel => channel.UseFilter(services.GetRequiredService<Topology>()));
        queue.UseMessageRetry(retry =>
        {
            retry.Ignore<UnusableMessageException>();
            retry.Intervals([.. services.GetRequiredService<IOptions<MessagingOptions>>().Value.Retries]);
        });
        queue.UseFailedMessages(services.GetRequiredService<FailedMessages>());
        services.GetRequiredService<InFlightMessages>()
            .AddTo(queue, name, services.GetRequiredService<JobWaker>().NotifyWritten);

        var consumers = services.GetRequiredService<Subscriptions>().Create();
        var pages = services.GetRequiredService<PageReader>();
        queue.Handler<Page>(page => pages.ConsumeAsync(page, name, consumers));
        if (isLive)
        {
            foreach (var consumer in consumers.Values)
            {
                consumer.AddTo(queue);
            }

            foreach (var type in services.GetRequiredService<Subscriptions>().Consumers)
            {
                queue.ConfigureConsumer(services, type);
            }
        }
    }

    private static ConsumerQueues GetQueues(Type[] consumers, ServiceIdentity identity) =>
        new(consumers is [] ? [] : [QueueNames.GetLive(identity.Name), QueueNames.GetHistory(identity.Name)]);
}
