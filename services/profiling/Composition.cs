using Ecom.Profiling.Audiences;
using Ecom.Profiling.Endpoints;
using Ecom.Profiling.Jobs;
using Ecom.Profiling.Predictions;
using Ecom.Profiling.Rules;
using Ecom.Profiling.Segments;
using Ecom.Profiling.Storage;
using Ecom.ServiceDefaults;
using Ecom.ServiceDefaults.Http;
using Ecom.ServiceDefaults.Keys;
using Ecom.ServiceDefaults.Messaging;
using Ecom.ServiceDefaults.Online;
using Ecom.ServiceDefaults.Privacy;
using Ecom.ServiceDefaults.Storage;
using Ecom.ServiceDefaults.Webhooks;
using Microsoft.Extensions.Options;

namespace Ecom.Profiling;

/// <summary>Registers the profiling service's dependencies and endpoints.</summary>
internal static class Composition
{
    /// <summary>The name of the segmentation model in the training service.</summary>
    public const string SegmentsModel = "segments";

    public static void AddProfiling(this WebApplicationBuilder builder)
    {
        builder.AddServiceDefaults("profiling");
        builder.AddPostgres(typeof(Composition).Assembly);
        builder.AddRedis(hasFallback: true);
        builder.AddRefillCheck("profiles");
        builder.AddServiceClient<ArtefactCache>("Training");
        builder.Services.AddHostedService<ModelSweep>();
        builder.AddServiceClient(NextProducts.Service);
        builder.Services.AddOptions<ProfilingOptions>()
            .BindSettings(ProfilingOptions.Section).ValidateDataAnnotations().ValidateOnStart();

        builder.AddWebhooks(
            new WebhookFeed
            {
                Events = AudienceEvents.Table,
                Kinds = AudienceEvents.Kinds,
                Subject = new WebhookSubject("audience_id", "audiences"),
                Scope = Scopes.Ops,
                Count = result => Telemetry.WebhookAttempts.Add(
                    1, new KeyValuePair<string, object?>("ecom.profiling.result", result)),
            },
            services => services.GetRequiredService<IOptions<ProfilingOptions>>().Value.Webhooks);
        AddStores(builder);
        AddModels(builder);
        builder.AddMessaging(typeof(Composition).Assembly);
        builder.Services.AddHostedService<RefillWatch>();
        builder.Services.AddHostedService<ProfileJob>();
        builder.Services.AddHostedService<RuleJob>();
    }

    public static void MapProfiling(this WebApplication app)
    {
        app.MapServiceDefaults();
        app.MapProfiles();
        app.MapExport();
        app.MapRefresh();
        app.MapRules();
        app.MapReports();
        app.MapPredictions();
        app.MapAudiences();
        app.MapControlGroups();
        app.MapWebhooks();
    }

    private static void AddStores(WebApplicationBuilder builder)
    {
        builder.Services.AddSingleton<NextProducts>();
        builder.Services.AddSingleton<CustomerHistory>();
        builder.Services.AddSingleton<ChangedCustomers>();
        builder.Services.AddSingleton<Erasure>();
        builder.Services.AddSingleton<ReturnedIds>();
        builder.Services.AddSingleton<ProfileStore>();
        builder.Services.AddSingleton<ProfileCache>();
        builder.Services.AddSingleton<ProfileRepair>();
        builder.Services.AddSingleton<SegmentStore>();
        builder.Services.AddSingleton<InterestStore>();
        builder.Services.AddSingleton<AudienceMembers>();
        builder.Services.AddSingleton<AudienceScan>();
        builder.Services.AddSingleton<ControlGroups>();
        builder.Services.AddSingleton<CustomerHoldings>();
        builder.Services.AddSingleton<AudienceStore>();
        builder.Services.AddSingleton<AudienceClock>();
        builder.Services.AddSingleton<RuleStore>();
        builder.Services.AddSingleton<ReportStore>();
        builder.Services.AddSingleton<GroupStore>();
        builder.Services.AddSingleton<MovementStore>();
        builder.Services.AddSingleton<PredictionStore>();
        builder.Services.AddSingleton<ScoredCustomers>();
    }

    private static void AddModels(WebApplicationBuilder builder)
    {
        builder.Services.AddSingleton<CustomerScores>();
        builder.Services.AddSingleton<ScoringPass>();
        builder.Services.AddHosted<CurrentLifetimes>();
        builder.Services.AddHosted<CurrentPurchases>();
        builder.Services.AddSingleton<RuleMiner>();
        builder.Services.AddHosted<CurrentSegments>();
        builder.Services.AddHosted<CurrentRules>();
    }
}
