using System.Text.Json.Serialization;
using Ecom.Features;
using Ecom.Features.Online;
using Ecom.FeatureStore.Customers;
using Ecom.FeatureStore.Events;
using Ecom.FeatureStore.Features;
using Ecom.FeatureStore.Recovery;
using Ecom.FeatureStore.TrainingSets;
using Ecom.Hosting;
using Ecom.Hosting.Http;
using Ecom.Hosting.Settings;
using Ecom.Messaging;
using Ecom.OnlineState;
using Ecom.Shops;
using Ecom.Storage.Customers;
using Ecom.Storage.Postgres;
using Ecom.Storage.Redis;
using Ecom.Storage.Retention;
using StackExchange.Redis;

namespace Ecom.FeatureStore;

/// <summary>Composes the feature store service.</summary>
internal static class Composition
{
    public static void AddFeatureStore(this WebApplicationBuilder builder)
    {
        var assembly = typeof(Composition).Assembly;
        builder.AddServiceDefaults("feature-store");
        builder.AddPostgres(assembly, hasFallback: true);
        builder.AddRetention<FeatureStoreOptions>(options =>
            new DataClass("event-history", "Event history, counted back from the newest event")
            {
                Days = options.KeepEventDays == 0 ? null : options.KeepEventDays,
                Setting = "FeatureStore:KeepEventDays",
            });
        builder.Services.AddSingleton<CustomerExportStore>();
        builder.AddRedis();
        builder.Services.AddOptions<FeatureStoreOptions>().BindSettings(FeatureStoreOptions.Section)
            .Validate(options => options.CoversEveryWindow, "KeepEventDays must be 0 or at least 396.");
        builder.Services.ConfigureHttpJsonOptions(
            json => json.SerializerOptions.Converters.Add(new JsonStringEnumConverter()));
        builder.Services.AddSingleton<PartitionStore>();
        builder.Services.AddSingleton(CreateOnlineFeatures);
        builder.Services.AddSingleton<EventWriter>().AddSingleton<OrderChangeWriter>();
        builder.Services.AddSingleton<EventHistoryReader>();
        builder.Services.AddSingleton<GenerationWriter>();
        builder.Services.AddSingleton<InteractionReader>();
        builder.Services.AddSingleton<VisitReader>();
        builder.Services.AddSingleton<TrainingLabelReader>();
        builder.Services.AddSingleton<ExportWriter>();
        builder.Services.AddSingleton<ObjectionStore>();
        builder.Services.AddSingleton<LogFillStore>();
        builder.AddServiceClient<MessageLog>("Ingestion");

        // Registered before messaging, so that the generations are loaded before the first message.
        builder.Services.AddSingleton(services => ShopFeatures.With(
            services.GetRequiredService<Shop>().Description.Events));
        builder.AddOnlineState(new("shop_events"), services => services.GetRequiredService<FeatureSet>().Version);
        builder.Services.AddSingleton<MergeStore>().AddHosted<CustomerIdCache>();
        builder.AddMessaging(assembly);
        builder.Services.AddHostedService<HistoryRebuild>();
        builder.Services.AddHostedService<LogFillJob>();
        builder.Services.AddHosted<RetentionJob>();
    }

    public static WebApplication MapFeatureStore(this WebApplication app)
    {
        app.MapServiceDefaults();
        app.MapFeatures();
        app.MapHistory();
        app.MapTrainingSets();
        app.MapOperations();
        app.MapConsistency();
        app.MapCustomerExport<CustomerExportStore, CustomerExport>("Exports a customer's events and features.");
        return app;
    }

    private static OnlineFeatures CreateOnlineFeatures(IServiceProvider services)
    {
        var generations = services.GetRequiredService<Generations>();
        var throttle = services.GetRequiredService<RebuildThrottle>();
        return new OnlineFeatures(
            services.GetRequiredService<IConnectionMultiplexer>(),
            services.GetRequiredService<BulkRedis>().GetDatabase,
            services.GetRequiredService<FeatureSet>(),
            "feature-store",
            () =>
            {
                // Every live read and write calls this. A rebuild addresses its generation directly.
                throttle.RecordLiveWork();
                return generations.Written;
            },
            generations.RefreshIfStaleAsync,
            services.GetRequiredService<TimeProvider>());
    }
}
