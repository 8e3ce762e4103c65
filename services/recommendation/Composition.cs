using Ecom.Hosting;
using Ecom.Hosting.Http;
using Ecom.Hosting.Settings;
using Ecom.Messaging;
using Ecom.OnlineState;
using Ecom.Recommendation.Behaviour;
using Ecom.Recommendation.CustomerTokens;
using Ecom.Recommendation.Experiments;
using Ecom.Recommendation.Filters;
using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Lists.BuyAgain;
using Ecom.Recommendation.Lists.Content;
using Ecom.Recommendation.Lists.Popular;
using Ecom.Recommendation.Mailings;
using Ecom.Recommendation.Merchandising;
using Ecom.Recommendation.Migrations;
using Ecom.Recommendation.Outcomes;
using Ecom.Recommendation.Placements;
using Ecom.Recommendation.Previews;
using Ecom.Recommendation.Privacy;
using Ecom.Recommendation.Products;
using Ecom.Recommendation.Ratings;
using Ecom.Recommendation.Refresh;
using Ecom.Recommendation.Rollouts;
using Ecom.Recommendation.Rules;
using Ecom.Recommendation.Serving;
using Ecom.Recommendation.Serving.Rankings;
using Ecom.Recommendation.Settings;
using Ecom.Recommendation.Visitors;
using Ecom.Storage.Artefacts;
using Ecom.Storage.Customers;
using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Ecom.Storage.Products;
using Ecom.Storage.Redis;
using Ecom.Storage.Restores;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.Options;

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
        builder.AddPostgres(typeof(Composition).Assembly, hasFallback: true);
        builder.AddDataClasses();
        builder.AddRedis(hasFallback: true);
        builder.AddRefillCheck("visitors");
        builder.AddServiceClient<ArtefactCache>("Training");
        builder.AddServiceClient(Recipients.Service);
        builder.AddServiceClient<MessageLog>("Ingestion");
        builder.Services.AddHostedService<ModelCopyStore>();

        // Handlers never block, so they can run on the thread that read the request without a thread switch.
        builder.Services.Configure<SocketTransportOptions>(sockets => sockets.UnsafePreferInlineScheduling = true);

        // While this logger is on at any level, each request gets a logging scope. Log lines keep their trace ids.
        builder.Logging.AddFilter("Microsoft.AspNetCore.Hosting.Diagnostics", LogLevel.None);
        builder.Services.AddOptions<RecommendationOptions>().BindSettings(RecommendationOptions.Section);

        AddServing(builder);
        AddPollingCaches(builder);
        builder.Services.AddSingleton<MergeStore>().AddHosted<CustomerIdCache>();
        builder.AddMessaging(typeof(Composition).Assembly);
        AddMetricsAndJobs(builder);
    }

    public static void MapRecommendation(this WebApplication app)
    {
        app.MapServiceDefaults();
        app.MapProductTotals(ProductTotalQuery.Sql);
        app.MapRecommendations();
        app.MapBatches();
        app.MapRankings();
        app.MapTokenSecret();
        app.MapMailings();
        app.MapControlGroup();
        app.MapPreviews();
        app.MapFeedback();
        app.MapCustomerExport<CustomerExportStore, CustomerExport>(
            "Exports a customer's products, orders and recent searches.");
        app.MapRatings();
        app.MapPlacements();
        app.MapFilters();
        app.MapRules();
        app.MapEstimates();
        app.MapExperiments();
        app.MapMetrics();
        app.MapResponses();
        app.MapGenerations();
        app.MapRollouts();
    }

    private static void AddServing(WebApplicationBuilder builder)
    {
        builder.Services.AddSingleton<VisitorStore>();
        builder.Services.AddSingleton<SampleCustomerStore>().AddSingleton<PreviewedVisitors>();
        builder.Services.AddSingleton<BrowserLinkStore>();
        builder.Services.AddSingleton<SharedBrowserErasureStore>();
        builder.Services.AddSingleton<PopularityStore>();
        builder.Services.AddSingleton<SegmentStore>();
        builder.Services.AddSingleton<BasketStore>();
        builder.Services.AddSingleton<OrderStore>().AddSingleton<OrderChangeStore>();
        builder.Services.AddSingleton<GenerationStore>();
        builder.Services.AddSingleton<RatingStore>().AddSingleton<PromotedModelStore>();
        builder.Services.AddSingleton<ObjectionStore>();
        builder.Services.AddSingleton<ResponseStore>();
        builder.Services.AddSingleton<ListStore>();
        builder.Services.AddSingleton<RecentWriteStore>();
        builder.Services.AddSingleton<ImportedVisitorStore>();
        builder.Services.AddSingleton<InteractionWriter>().AddSingleton<WishlistWriter>();
        builder.Services.AddSingleton<OrderWriter>().AddSingleton<OrderChangeWriter>().AddSingleton<SignInWriter>();
        builder.Services.AddSingleton<RedisErasureStore>();
        builder.Services.AddSingleton<ReappearedIds>();
        builder.Services.AddSingleton<ListBuilder>().AddSingleton<ProductSelector>();
        builder.Services.AddSingleton(services =>
            services.GetRequiredService<IOptions<RecommendationOptions>>().Value.ToListSettings());
        builder.Services.AddSingleton(new ListThrottle(Environment.ProcessorCount));
        builder.Services.AddSingleton<RecentlyShown>();
        builder.Services.AddSingleton<RequestResolver>().AddSingleton<ResponseHeads>().AddSingleton<ResponseRecorder>();
        builder.Services.AddSingleton<Explainer>().AddSingleton<Ranker>();
        builder.Services.AddSingleton<Recommendations>().AddSingleton<RequestValidator>().AddSingleton<Tastes>();
        builder.Services.AddSingleton<MailingExport>().AddSingleton<MailingStore>().AddSingleton<Recipients>();
        builder.Services.AddSingleton<ChangeStore>();
        builder.Services.AddSingleton<PlacementStore>();
        builder.Services.AddSingleton<StateEncoder>().AddSingleton<ActivityStore>();
        builder.Services.AddSingleton<PurchaseStore>().AddSingleton<CustomerExportStore>();
    }

    // The start order matters: rules select their products from the catalogue by popularity.
    private static void AddPollingCaches(WebApplicationBuilder builder)
    {
        builder.Services.AddSingleton<Catalogue>().AddHosted<CatalogueLoader>();
        builder.Services.AddSingleton<ProductHistoryStore>().AddHostedService<ProductHistoryLoader>();
        builder.Services.AddHosted<Objections>();
        builder.Services.AddSingleton<TokenSecretStore>().AddHosted<CurrentTokenSecret>();
        builder.Services.AddSingleton<IRestoreStep, TokenSecretStore>();
        builder.Services.AddHosted<CurrentModel>();
        builder.Services.AddHosted<CurrentRatings>();
        builder.Services.AddSingleton<PopularLists>().AddHosted<PopularLoader>();
        builder.Services.AddHostedService<PopularProducts>();
        builder.Services.AddSingleton<ContentLists>().AddHosted<ContentUpdater>();
        builder.Services.AddSingleton<RepurchaseIntervals>().AddHosted<RepurchaseLoader>();
        builder.Services.AddSingleton<CoPurchaseLists>().AddHosted<CoPurchaseLoader>();
        builder.Services.AddHosted<CurrentSettings>();
    }

    private static void AddMetricsAndJobs(WebApplicationBuilder builder)
    {
        builder.Services.AddHosted<ListUpdater>();
        builder.Services.AddHosted<ResponsePublisher>();
        builder.Services.AddSingleton<OutcomeStore>();
        builder.Services.AddSingleton<ExperimentStore>();
        builder.Services.AddSingleton<WinnerStore>().AddSingleton<ControlGroupStore>();
        builder.Services.AddSingleton<ExposureStore>().AddSingleton<UpliftReader>();
        builder.Services.AddSingleton<RuleStore>();
        builder.Services.AddSingleton<SampleStore>();
        builder.Services.AddSingleton<ResponseSampling>();
        builder.Services.AddHostedService<GuardRailJob>();
        builder.Services.AddSingleton<MetricStore>().AddSingleton<ResponseReader>();
        builder.Services.AddSingleton<OutcomeRetentionStore>();
        builder.Services.AddHostedService<OutcomeJob>();
        builder.Services.AddHostedService<PopularJob>();
        builder.Services.AddHostedService<SegmentJob>();
        builder.Services.AddHosted<CoPurchaseJob>();
        builder.Services.AddSingleton<ListRepair>();
        builder.Services.AddHostedService<RefreshJob>();
        builder.Services.AddSingleton<RolloutStore>().AddSingleton<RolloutSettingsStore>();
        builder.Services.AddSingleton<RolloutVisitorStore>().AddHostedService<RolloutJob>();
        builder.Services.AddHostedService<ImportJob>();
        builder.Services.AddHostedService<ActivityJob>().AddHostedService<StateUpgradeJob>();
        builder.Services.AddHostedService<ErasureJob>();
    }
}
