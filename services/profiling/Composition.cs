using Ecom.Hosting;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.Settings;
using Ecom.Messaging;
using Ecom.OnlineState;
using Ecom.Profiling.Audiences;
using Ecom.Profiling.Audiences.Calendar;
using Ecom.Profiling.Audiences.Campaigns;
using Ecom.Profiling.Audiences.Templates;
using Ecom.Profiling.Behaviour;
using Ecom.Profiling.Clusters;
using Ecom.Profiling.Customers;
using Ecom.Profiling.Destinations;
using Ecom.Profiling.Disputes;
using Ecom.Profiling.Events;
using Ecom.Profiling.Merges;
using Ecom.Profiling.Predictions;
using Ecom.Profiling.Privacy;
using Ecom.Profiling.Profiles;
using Ecom.Profiling.Refresh;
using Ecom.Profiling.Replenishment;
using Ecom.Profiling.Reports;
using Ecom.Profiling.Rules;
using Ecom.Profiling.Segments;
using Ecom.Storage.Artefacts;
using Ecom.Storage.Customers;
using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Ecom.Storage.Products;
using Ecom.Storage.Redis;
using Ecom.Storage.Restores;
using Ecom.Storage.Retention;
using Ecom.Webhooks;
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
        builder.AddPostgres(typeof(Composition).Assembly, hasFallback: true);
        builder.AddDataClasses();
        builder.AddRedis(hasFallback: true);
        builder.AddRefillCheck("profiles");
        builder.AddServiceClient<ArtefactCache>("Training");
        builder.Services.AddHostedService<ModelCopyStore>();
        builder.AddServiceClient(NextProducts.Service);
        builder.Services.AddOptions<ProfilingOptions>().BindSettings(ProfilingOptions.Section);

        builder.AddWebhooks(
            new WebhookFeed
            {
                Events = AudienceEventWriter.Table,
                Kinds = AudienceEventWriter.Kinds,
                Subject = new WebhookSubject("audience_id", "audiences"),
                Scope = Scopes.Ops,
                Count = result => Telemetry.WebhookAttempts.Add(
                    1, new KeyValuePair<string, object?>("ecom.profiling.result", result)),
            },
            services => services.GetRequiredService<IOptions<ProfilingOptions>>().Value.Webhooks);
        AddStores(builder);
        AddEvents(builder);
        AddModels(builder);
        builder.AddDestinations();
        AddCampaigns(builder);
        builder.Services.AddSingleton<MergeStore>().AddSingleton<MergedProfileStore>().AddHosted<CustomerIdCache>();
        builder.Services.AddSingleton<IRestoreStep, PrivacyRestoreWriter>();
        builder.Services.AddSingleton<IRestoreStep, SegmentRestoreWriter>();
        builder.AddMessaging(typeof(Composition).Assembly);
        builder.Services.AddHostedService<RefillProgressReader>();
        builder.Services.AddSingleton<ProfileUpkeep>().AddSingleton<RefreshPass>();
        builder.Services.AddHostedService<ProfileJob>();
        builder.Services.AddHostedService<RuleJob>().AddHostedService<RepurchaseJob>();
        builder.Services.AddHostedService<AudienceSizeJob>();
    }

    public static void MapProfiling(this WebApplication app)
    {
        app.MapServiceDefaults();
        app.MapProductTotals(ProductTotalQuery.Sql);
        app.Use(CustomerIdCache.ResolveRequestAsync);
        app.MapProfiles();
        app.MapCustomers();
        app.MapCustomerExport<CustomerExporter, CustomerExport>(
            "Exports all data that profiling stores about a customer.");
        app.MapRefresh();
        app.MapRules();
        app.MapClusters();
        app.MapReports();
        app.MapPredictions();
        app.MapAudiences();
        app.MapAudienceTemplates();
        app.MapAudienceMembers();
        app.MapRecipients();
        app.MapControlGroups();
        app.MapCampaigns();
        app.MapListExports();
        app.MapWebhooks();
        app.MapDestinations();
    }

    private static void AddEvents(WebApplicationBuilder builder)
    {
        builder.AddServiceClient<MessageLog>("Ingestion");
        builder.Services.AddSingleton<EventStore>();
        builder.Services.AddSingleton<EventBacklog>().AddSingleton<EventClockStore>();
    }

    private static void AddStores(WebApplicationBuilder builder)
    {
        builder.Services.AddSingleton<NextProducts>().AddSingleton<MailingProducts>();
        builder.Services.AddSingleton<CustomerHistoryWriter>().AddSingleton<PaymentOutcomeStore>();
        builder.Services.AddSingleton<ChangedCustomerStore>();
        builder.Services.AddSingleton<ReappearedIds>();
        builder.Services.AddSingleton<ProfileStore>().AddSingleton<ProfileReader>();
        builder.Services.AddSingleton<ProfileCache>();
        builder.Services.AddSingleton<ProfileRepairStore>();
        builder.Services.AddSingleton<SegmentStore>().AddSingleton<PromotedModelStore>();
        builder.Services.AddSingleton<InterestStore>();
        builder.Services.AddSingleton<AudienceMemberStore>();
        builder.Services.AddSingleton<AudienceScanStore>();
        builder.Services.AddSingleton<ControlGroupReader>();
        builder.Services.AddSingleton<CustomerExportStore>().AddSingleton<CustomerExporter>();
        builder.Services.AddSingleton<AudienceStore>().AddSingleton<RecipientReader>().AddSingleton<ListReader>();
        builder.Services.AddSingleton<AudienceSizeStore>();
        builder.Services.AddSingleton<CustomerListStore>();
        builder.Services.AddSingleton<AudienceClockStore>();
        builder.Services.AddSingleton<CalendarStore>().AddSingleton<ShopValueReader>();
        builder.Services.AddSingleton<ReplenishmentStore>();
        builder.Services.AddSingleton<RuleStore>();
        builder.Services.AddSingleton<ReportStore>();
        builder.Services.AddSingleton<GroupStore>();
        builder.Services.AddSingleton<MovementStore>();
        builder.Services.AddSingleton<PastSignalReader>();
        builder.Services.AddSingleton<PredictionStore>();
        builder.Services.AddSingleton<ProspectReader>();
        builder.Services.AddSingleton<MarginReader>();
        builder.Services.AddSingleton<ScoredCustomerStore>();
    }

    private static void AddCampaigns(WebApplicationBuilder builder)
    {
        builder.Services.AddSingleton<CampaignStore>().AddSingleton<CampaignMemberStore>();
        builder.Services.AddSingleton<CampaignResultStore>().AddSingleton<SizeCheckReader>()
            .AddSingleton<ListExport>().AddSingleton<MemberContacts>();
        builder.Services.AddHostedService<CampaignJob>();
        builder.AddRetention(new DataClass("campaign-members", "Who was in a campaign, counted from its end")
        {
            Days = Campaign.SettlingDays,
        });
    }

    private static void AddModels(WebApplicationBuilder builder)
    {
        builder.Services.AddSingleton<CustomerScoreWriter>();
        builder.Services.AddSingleton<ScoringPass>().AddSingleton<LivePredictions>();
        builder.Services.AddHosted<CurrentScoring>();
        builder.Services.AddHosted<CurrentPurchases>();
        builder.Services.AddSingleton<RuleMiner>();
        builder.Services.AddHosted<CurrentSegments>();
        builder.Services.AddHosted<CurrentRules>();
        builder.Services.AddSingleton<ClusterStore>().AddHostedService<ClusterJob>();
    }
}
