using System.Text.Json.Serialization;
using Ecom.FeatureStore.Definitions;
using Ecom.FeatureStore.Endpoints;
using Ecom.FeatureStore.Jobs;
using Ecom.FeatureStore.Storage;
using Ecom.Features;
using Ecom.Features.Online;
using Ecom.ServiceDefaults;
using Ecom.ServiceDefaults.Http;
using Ecom.ServiceDefaults.Messaging;
using Ecom.ServiceDefaults.Online;
using Ecom.ServiceDefaults.Storage;
using StackExchange.Redis;

namespace Ecom.FeatureStore;

/// <summary>Composes the feature store service.</summary>
internal static class Composition
{
    public static WebApplicationBuilder AddFeatureStore(this WebApplicationBuilder builder)
    {
        var assembly = typeof(Composition).Assembly;
        builder.AddServiceDefaults("feature-store");
        builder.AddPostgres(assembly);
        builder.AddRedis();
        builder.Services.AddOptions<FeatureStoreOptions>()
            .BindSettings(FeatureStoreOptions.Section).ValidateDataAnnotations()
            .Validate(options => options.KeepsEveryWindow, "KeepEventDays must be 0 or at least 396.")
            .ValidateOnStart();
        builder.Services.ConfigureHttpJsonOptions(
            json => json.SerializerOptions.Converters.Add(new JsonStringEnumConverter()));
        builder.Services.AddSingleton<Months>();
        builder.Services.AddSingleton(OnlineOf);
        builder.Services.AddSingleton<EventRecorder>();
        builder.Services.AddSingleton<EventHistory>();
        builder.Services.AddSingleton<GenerationWriter>();
        builder.Services.AddSingleton<InteractionHistory>();
        builder.Services.AddSingleton<VisitHistory>();
        builder.Services.AddSingleton<TrainingLabels>();
        builder.Services.AddSingleton<Erasure>();
        builder.Services.AddSingleton<ObjectionStore>();
        builder.Services.AddSingleton<LogFills>();
        builder.AddServiceClient<MessageLog>("Ingestion");

        // Registered before messaging, so that the generations are loaded before the first message.
        builder.Services.AddSingleton(services => ShopFeatures.With(
            services.GetRequiredService<Shop>().Description.Events));
        builder.AddOnlineState(services => services.GetRequiredService<FeatureSet>().Version);
        builder.AddMessaging(assembly);
        builder.Services.AddHostedService<HistoryRebuild>();
        builder.Services.AddHostedService<LogFillJob>();
        builder.Services.AddHosted<RetentionJob>();
        return builder;
    }

    public static WebApplication MapFeatureStore(this WebApplication app)
    {
        app.MapServiceDefaults();
        app.MapFeatures();
        app.MapHistory();
        app.MapTrainingSets();
        app.MapOperations();
        app.MapConsistency();
        return app;
    }

    private static OnlineFeatures OnlineOf(IServiceProvider services)
    {
        var generations = services.GetRequiredService<Generations>();
        var pace = services.GetRequiredService<RebuildPace>();
        return new OnlineFeatures(
            services.GetRequiredService<IConnectionMultiplexer>(),
            services.GetRequiredService<BulkRedis>().GetDatabase,
            services.GetRequiredService<FeatureSet>(),
            "feature-store",
            () =>
            {
                // Every live read and write calls this. A rebuild addresses its generation directly.
                pace.NoteLiveWork();
                return generations.Written;
            },
            generations.RefreshIfOldAsync,
            services.GetRequiredService<TimeProvider>());
    }
}
