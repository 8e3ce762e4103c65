using Ecom.Recommendation.Endpoints;
using Ecom.Recommendation.Jobs;
using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Outcomes;
using Ecom.Recommendation.Placements;
using Ecom.Recommendation.Settings;
using Ecom.Recommendation.Storage;
using Ecom.ServiceDefaults;
using Ecom.ServiceDefaults.Http;
using Ecom.ServiceDefaults.Messaging;
using Ecom.ServiceDefaults.Online;
using Ecom.ServiceDefaults.Privacy;
using Ecom.ServiceDefaults.Storage;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;

namespace Ecom.Recommendation;

/// <summary>Registers the service's components and endpoints.</summary>
internal static class Composition
{
    /// <summary>The name of the model whose promotions this service applies.</summary>
    public const string Model = "recommendation";

    /// <summary>The model that predicts ratings.</summary>
    public const string RatingsModel = "ratings";

    public static void AddRecommendation(this WebApplicationBuilder builder)
    {
        builder.AddServiceDefaults("recommendation");
        builder.AddPostgres(typeof(Composition).Assembly);
        builder.AddRedis(hasFallback: true);
        builder.AddRefillCheck("visitors");
        builder.AddServiceClient<ArtefactCache>("Training");
        builder.Services.AddHostedService<ModelSweep>();

        // Handlers never block, so they can run on the thread that read the request without a thread switch.
        builder.Services.Configure<SocketTransportOptions>(sockets => sockets.UnsafePreferInlineScheduling = true);
        builder.Services.AddOptions<RecommendationOptions>()
            .BindSettings(RecommendationOptions.Section).ValidateDataAnnotations().ValidateOnStart();

        AddAnswering(builder);
        AddFollowers(builder);
        builder.AddMessaging(typeof(Composition).Assembly);
        AddMeasuringAndJobs(builder);
    }

    public static void MapRecommendation(this WebApplication app)
    {
        app.MapServiceDefaults();
        app.MapRecommendations();
        app.MapFeedback();
        app.MapRatings();
        app.MapPlacements();
        app.MapRules();
        app.MapEstimates();
        app.MapExperiments();
        app.MapMetrics();
        app.MapGenerations();
    }

    private static void AddAnswering(WebApplicationBuilder builder)
    {
        builder.Services.AddSingleton<VisitorStore>();
        builder.Services.AddSingleton<BrowserLinks>();
        builder.Services.AddSingleton<SharedBrowserErasure>();
        builder.Services.AddSingleton<CatalogueStore>();
        builder.Services.AddSingleton<PopularityStore>();
        builder.Services.AddSingleton<SegmentStore>();
        builder.Services.AddSingleton<BasketStore>();
        builder.Services.AddSingleton<OrderStore>();
        builder.Services.AddSingleton<GenerationStore>();
        builder.Services.AddSingleton<RatingStore>();
        builder.Services.AddSingleton<ObjectionStore>();
        builder.Services.AddSingleton<AnswerStore>();
        builder.Services.AddSingleton<ListStore>();
        builder.Services.AddSingleton<RecentWrites>();
        builder.Services.AddSingleton<ImportedVisitors>();
        builder.Services.AddSingleton<RedisErasure>();
        builder.Services.AddSingleton<ReturnedIds>();
        builder.Services.AddSingleton<ListMaker>();
        builder.Services.AddSingleton(new ListPace(Environment.ProcessorCount));
        builder.Services.AddSingleton<RecentlyShown>();
        builder.Services.AddSingleton<Recommendations>();
        builder.Services.AddSingleton<ChangeStore>();
        builder.Services.AddSingleton<PlacementStore>();
        builder.Services.AddSingleton<AlikeLists>();
    }

    // The start order matters: rules select their products from the catalogue by popularity.
    private static void AddFollowers(WebApplicationBuilder builder)
    {
        builder.Services.AddHosted<Catalogue>();
        builder.Services.AddHosted<Objections>();
        builder.Services.AddHosted<CurrentModel>();
        builder.Services.AddHosted<CurrentRatings>();
        builder.Services.AddHosted<PopularLists>();
        builder.Services.AddHostedService<PopularProducts>();
        builder.Services.AddHosted<TogetherLists>();
        builder.Services.AddHosted<CurrentSettings>();
    }

    private static void AddMeasuringAndJobs(WebApplicationBuilder builder)
    {
        builder.Services.AddHosted<Reactions>();
        builder.Services.AddHosted<ServedAnswers>();
        builder.Services.AddSingleton<OutcomeStore>();
        builder.Services.AddSingleton<ExperimentStore>();
        builder.Services.AddSingleton<ExposureStore>();
        builder.Services.AddSingleton<RuleStore>();
        builder.Services.AddSingleton<SampleStore>();
        builder.Services.AddSingleton<AnswerSampling>();
        builder.Services.AddHostedService<GuardRailJob>();
        builder.Services.AddSingleton<MetricStore>();
        builder.Services.AddSingleton<OutcomeRetention>();
        builder.Services.AddHostedService<OutcomeJob>();
        builder.Services.AddHostedService<PopularJob>();
        builder.Services.AddHostedService<SegmentJob>();
        builder.Services.AddHostedService<TogetherJob>();
        builder.Services.AddSingleton<ListRepair>();
        builder.Services.AddHostedService<RefreshJob>();
        builder.Services.AddHostedService<ImportJob>();
        builder.Services.AddHostedService<ErasureJob>();
    }
}
