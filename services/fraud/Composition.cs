using System.Text.Json.Serialization;
using Ecom.Features;
using Ecom.Features.Online;
using Ecom.Features.Payments;
using Ecom.Fraud.Alerts;
using Ecom.Fraud.Api;
using Ecom.Fraud.Cases;
using Ecom.Fraud.Clearances;
using Ecom.Fraud.Counters;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Features;
using Ecom.Fraud.Imports;
using Ecom.Fraud.Labels;
using Ecom.Fraud.Lists;
using Ecom.Fraud.Migrations;
using Ecom.Fraud.Payments;
using Ecom.Fraud.Privacy;
using Ecom.Fraud.Recovery;
using Ecom.Fraud.Replay;
using Ecom.Fraud.Reports;
using Ecom.Fraud.Rings;
using Ecom.Fraud.Rules;
using Ecom.Fraud.Scoring;
using Ecom.Fraud.Screening;
using Ecom.Hosting;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.Settings;
using Ecom.Messaging;
using Ecom.OnlineState;
using Ecom.Shops;
using Ecom.Shops.Lookups;
using Ecom.Storage.Artefacts;
using Ecom.Storage.Customers;
using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Ecom.Storage.Redis;
using Ecom.Storage.Restores;
using Ecom.Storage.Retention;
using Ecom.Webhooks;
using Microsoft.Extensions.Options;
using StackExchange.Redis;

namespace Ecom.Fraud;

/// <summary>Registers the fraud service's dependencies and endpoints.</summary>
internal static class Composition
{
    public static void AddFraud(this WebApplicationBuilder builder)
    {
        builder.AddServiceDefaults("fraud");
        builder.AddPostgres(typeof(Composition).Assembly);
        builder.AddRedis(hasFallback: true);
        builder.AddServiceClient<MessageLog>("Ingestion");
        builder.AddServiceClient<LogLength>("Ingestion");
        builder.Services.AddOptions<FraudOptions>().BindSettings(FraudOptions.Section);
        builder.Services.AddSingleton<IValidateOptions<FraudOptions>, FraudOptionsValidator>();
        builder.Services.ConfigureHttpJsonOptions(json =>
        {
            json.SerializerOptions.Converters.Add(new JsonStringEnumConverter());
            json.SerializerOptions.Converters.Add(new PlainText());
        });

        // Registered before messaging, so that generations, rules and models are loaded before the first message.
        builder.Services.AddSingleton(services => FraudFeatures.With(
            services.GetRequiredService<Shop>().Description.Events));
        builder.AddOnlineState(new("recent_changes"), services => services.GetRequiredService<FeatureSet>().Version);
        AddRules(builder.Services);
        builder.Services.AddSingleton<BaselineStore>().AddHostedService<BaselineJob>().AddHosted<CurrentBaselines>();
        builder.AddServiceClient(LookupCache.Owner);
        LookupCache.Versions.AddFollower(builder);
        builder.Services.AddSingleton<PaymentLookups>().AddHosted<LookupCache>();
        builder.AddServiceClient<ArtefactCache>("Training");
        builder.AddServiceClient<TrainingModels>("Training");
        AddModels(builder.Services);
        builder.Services.AddSingleton<MergeStore>().AddHosted<CustomerIdCache>();
        builder.Services.AddSingleton<IRestoreStep, EventLogStore>().AddSingleton<RecoversFromLog>();
        builder.AddMessaging(typeof(Composition).Assembly);
        AddDecisions(builder.Services);
        AddImports(builder.Services);
        AddLabels(builder.Services);
        AddAlerts(builder.Services);
        AddFeeds(builder.Services);
        AddPrivacy(builder);
        builder.AddWebhooks(
            new WebhookFeed
            {
                Events = "alert_events",
                Kinds = EventKinds.All,
                Scope = Scopes.Fraud,
                KeepsEvents = true,
                Count = result => Telemetry.WebhookAttempts.Add(
                    1, new KeyValuePair<string, object?>("ecom.fraud.result", result)),
            },
            services => services.GetRequiredService<IOptions<FraudOptions>>().Value.Webhooks);
    }

    public static void MapFraud(this WebApplication app)
    {
        app.MapServiceDefaults();
        app.Use(PlainText.CheckAsync);
        app.Use(CustomerIdCache.ResolveRequestAsync);
        app.MapScreening();
        app.MapDecisions();
        app.MapConsistency();
        app.MapAlerts();
        app.MapAlertQueue();
        app.MapStream();
        app.MapCases();
        app.MapQueue();
        app.MapHeldOrders();
        app.MapBlocks();
        app.MapClearances();
        app.MapIdentifiers();
        app.MapReports();
        app.MapRings();
        app.MapWebhooks();
        app.MapLabels();
        app.MapRules();
        app.MapModels();
        app.MapBacktests();
        app.MapCounters();
        app.MapBuyerSearch();
        app.MapCustomerExport<CustomerExportStore, CustomerExport>(
            "Exports a customer's payments, automated decisions, disputes, alerts, cases and list entries.");
        app.MapLegalHolds();
        app.MapLists();
        app.MapListEntries();
        app.MapHistory();
        app.MapErasedPayments();
        app.MapGenerations("decisions and the event log");
        app.MapFeatures();
        app.MapBaselines();
    }

    private static void AddRules(IServiceCollection services)
    {
        services.AddSingleton<ChangeLogStore>();
        services.AddSingleton<RuleStore>();
        services.AddSingleton<RuleSetStore>();
        services.AddSingleton<ListStore>();
        services.AddKeyedSingleton<IConversion, ListValueConversion>(ListValueConversion.Name);
        services.AddSingleton<ShadowStore>();
        services.AddSingleton<BacktestStore>();
        services.AddSingleton<RuleLinter>();
        services.AddSingleton<CounterCache>().AddSingleton<CountedPaymentReader>();
        services.AddSingleton<CounterStore>().AddSingleton<CounterFillStore>();
        services.AddHosted<CurrentRules>();
        services.AddHostedService<CounterJob>();
    }

    private static void AddModels(IServiceCollection services)
    {
        services.AddSingleton<ModelStore>();
        services.AddSingleton<PolicyStore>();
        services.AddHosted<CurrentModels>();
        services.AddSingleton<RecentDecisionReader>();
        services.AddSingleton<QualityStore>();
        services.AddSingleton<ChallengeStore>();
        services.AddHostedService<ModelJob>();
    }

    private static void AddDecisions(IServiceCollection services)
    {
        services.AddSingleton(CreateOnlineFeatures);
        services.AddSingleton(provider => CountryTable.Read(
            provider.GetRequiredService<IOptions<FraudOptions>>().Value.Countries is { } file
                ? File.ReadLines(file)
                : []));
        services.AddSingleton<RingStore>();
        services.AddSingleton<RingExpiryStore>();
        services.AddSingleton<RingReader>();
        services.AddHostedService<RingJob>();
        services.AddSingleton<VectorStore>();
        services.AddSingleton<DecisionWriter>();
        services.AddSingleton<RevisionWriter>().AddSingleton<RevisedAlertWriter>().AddSingleton<WaitingResultStore>();
        services.AddSingleton<EvidenceWriter>().AddSingleton<DisputeStore>().AddSingleton<DisputeAlertWriter>();
        services.AddSingleton<DecisionStore>();
        services.AddSingleton<FeatureReader>();
        services.AddSingleton<BankResultWriter>();
        services.AddSingleton<FraudEngine>().AddSingleton<RedisFallback>().AddSingleton<KnownFraudReader>();
        services.AddSingleton<VerificationReader>();
        services.AddSingleton<DecisionListReader>().AddSingleton<AssessedPaymentReader>();
        services.AddSingleton<ResultReader>().AddSingleton<StoppedPurchaseReader>().AddSingleton<RingRankingReader>();
        services.AddSingleton<ChargebackReader>();
        services.AddSingleton<ExplanationReader>().AddSingleton<PaymentEventReader>();
        services.AddSingleton<FeatureWriter>();
        services.AddSingleton<RecentChangeStore>();
        services.AddSingleton<PaymentReader>();
        services.AddSingleton<PaymentHistoryReader>();
        services.AddSingleton<GenerationWriter>();
        services.AddHostedService<CountJob>();
        services.AddSingleton<FirstCurrencyStore>().AddHostedService<FirstCurrencyJob>();
        services.AddSingleton<RescreeningStore>().AddSingleton<RescreeningWriter>().AddHostedService<RescreeningJob>();
        services.AddHostedService<StateRebuild>();
    }

    private static void AddPrivacy(WebApplicationBuilder builder)
    {
        builder.Services.AddSingleton<OnlineErasureStore>().AddSingleton<CaseHoldStore>();
        builder.Services.AddSingleton<CustomerExportStore>();
        builder.Services.AddSingleton<LegalHoldStore>().AddSingleton<IErasureDetails, LegalHoldStore>();
        builder.Services.AddHostedService<LegalHoldJob>();
        builder.AddRetention<PaymentRetentionStore>(
            PaymentRetentionStore.Data, (store, before, cancellation) => store.PruneAsync(before, cancellation));
        builder.AddRetention<FraudOptions>(options =>
            new DataClass("legal-holds", "Confirmed frauds of erased people, counted from the erasure")
            {
                Days = options.LegalHold.Days,
                Setting = "Fraud:LegalHold:Days",
            });
    }

    private static void AddImports(IServiceCollection services)
    {
        services.AddSingleton<ImportQueueStore>();
        services.AddSingleton(provider =>
            new TableQueue("fraud-imports", provider.GetRequiredService<ImportQueueStore>().CountAsync));
        services.AddHostedService<ImportJob>();
    }

    private static void AddLabels(IServiceCollection services)
    {
        services.AddSingleton<LabelStore>();
        services.AddSingleton<LabelFeatureWriter>();
        services.AddSingleton<OutcomeWriter>().AddSingleton<IRestoreStep, OutcomeWriter>();
        services.AddHostedService<LabelJob>();
        services.AddHostedService<MaturityJob>();
    }

    // Cases are left out, because people use a case's position as its number.
    private static void AddFeeds(IServiceCollection services) => services
        .AddSingleton(CursorFeed.FromColumn("alerts"))
        .AddSingleton(CursorFeed.FromColumn("case_notes"))
        .AddSingleton(CursorFeed.FromColumn("labels"))
        .AddSingleton(CursorFeed.FromColumn("list_entries"))
        .AddSingleton(CursorFeed.FromSequence("ring_positions"));

    private static void AddAlerts(IServiceCollection services)
    {
        services.AddSingleton<AlertWriter>();
        services.AddSingleton<EventLogStore>();
        services.AddSingleton<AlertStore>();
        services.AddSingleton<CaseStore>();
        services.AddSingleton<QueueReader>();
        services.AddSingleton<CaseLinkStore>().AddSingleton<BlockSuggestionReader>();
        services.AddSingleton<ClearanceStore>();
        services.AddSingleton<StreamSlots>();
        services.AddHosted<EventFeed>();
        services.AddHostedService<AlertRelayJob>();
    }

    private static OnlineFeatures CreateOnlineFeatures(IServiceProvider services)
    {
        var generations = services.GetRequiredService<Generations>();
        var throttle = services.GetRequiredService<RebuildThrottle>();
        var circuit = services.GetRequiredService<RedisCircuitBreaker>();
        return new OnlineFeatures(
            services.GetRequiredService<IConnectionMultiplexer>(),
            services.GetRequiredService<BulkRedis>().GetDatabase,
            services.GetRequiredService<FeatureSet>(),
            "fraud",
            () =>
            {
                // Called for every live read and write. A rebuild specifies its generation explicitly.
                throttle.RecordLiveWork();
                return generations.Written;
            },
            cancellation =>
            {
                // A writer that waited for Redis would hold locks and connections that assessments need.
                circuit.ThrowIfOpen();
                return generations.RefreshIfStaleAsync(cancellation);
            },
            services.GetRequiredService<TimeProvider>());
    }
}
