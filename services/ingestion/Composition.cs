using Ecom.Api;
using Ecom.Hosting;
using Ecom.Hosting.Settings;
using Ecom.Ingestion.Cleaning;
using Ecom.Ingestion.Connectors;
using Ecom.Ingestion.Connectors.Comparisons;
using Ecom.Ingestion.Connectors.Deliveries;
using Ecom.Ingestion.Connectors.Holds;
using Ecom.Ingestion.Connectors.Pulls;
using Ecom.Ingestion.Connectors.Shopify;
using Ecom.Ingestion.Customers;
using Ecom.Ingestion.DataHealth;
using Ecom.Ingestion.Events;
using Ecom.Ingestion.Formats;
using Ecom.Ingestion.Imports;
using Ecom.Ingestion.Listing;
using Ecom.Ingestion.Lookups;
using Ecom.Ingestion.Migrations;
using Ecom.Ingestion.Operations;
using Ecom.Ingestion.Orders;
using Ecom.Ingestion.Privacy;
using Ecom.Ingestion.Products;
using Ecom.Ingestion.RawLog;
using Ecom.Ingestion.Restores;
using Ecom.Ingestion.Retention;
using Ecom.Ingestion.Scripts;
using Ecom.Ingestion.Vocabulary;
using Ecom.Messaging;
using Ecom.Shops;
using Ecom.Shops.Lookups;
using Ecom.Shops.Privacy;
using Ecom.Storage.Postgres;
using Ecom.Storage.Restores;
using Microsoft.Extensions.Options;

namespace Ecom.Ingestion;

/// <summary>Composes the service. Tests host it through the same two methods.</summary>
internal static class Composition
{
    private const int ConnectionBytes = 64 * 1024;

    public static void AddIngestion(this WebApplicationBuilder builder)
    {
        builder.AddServiceDefaults("ingestion");
        builder.AddPostgres(typeof(Composition).Assembly, needsWrites: true);
        builder.AddDataClasses();
        builder.Services.AddSingleton<ShopStore>().AddSingleton<TimeZoneReader>().AddHosted<ShopPublisher>();
        builder.Services.AddHostedService<ShopFileWatch>();
        builder.Services.AddSingleton<FirstChoiceStore>().AddHostedService<FirstChoiceJob>();

        // Events are accepted at once, even without the broker.
        builder.AddMessaging(typeof(Composition).Assembly, waitsForBus: false);
        builder.Services.AddOptions<IngestionOptions>().BindSettings(IngestionOptions.Section)
            .Validate(
                options => options.HasValidRetention,
                "KeepLogDays must be 0 or at least KeepKeysDays and KeepRejectionsDays.")
            .Validate(
                options => options.HasValidTraits,
                "Traits may name up to 50 traits of 1 to 50 letters, digits and underscores, no digit first, "
                + "but none that is personal or always read, such as email, birthday or city.");

        var services = builder.Services;
        services.AddReaders();
        services.AddSingleton(LogOffset.Feed).AddSingleton(CursorFeed.FromColumn("products", "index_position"));
        services.AddHosted<CurrencyCheck>().AddHealthChecks().AddCheck<CurrencyCheck>("currency", tags: ["ready"]);
        services.AddHosted<TimeZoneCheck>().AddHealthChecks().AddCheck<TimeZoneCheck>("timezone", tags: ["ready"]);
        services.AddHosted<TrackingConsentCache>()
            .AddHealthChecks().AddCheck<TrackingConsentCache>("consent", tags: ["ready"]);
        services.AddSingleton<EventPartitionStore>();
        services.AddSingleton<CounterStore>();
        services.AddSingleton<RejectionStore>();
        services.AddSingleton<OrderStore>().AddSingleton<CorrectionWriter>().AddSingleton<UndoStore>();
        services.AddSingleton<CatalogueReader>().AddSingleton<SenderStore>().AddSingleton<DataHealthReader>();
        services.AddSingleton<LogReader>().AddSingleton<LogCoverageReader>();
        services.AddSingleton<RecentEventReader>().AddSingleton<SimulationStore>();
        services.AddPrivacy();
        services.AddSingleton<CustomerSearchReader>().AddSingleton<ContactStore>();
        services.AddSingleton<CustomerKeyStore>().AddSingleton<EventCustomerStore>();
        services.AddSingleton<MergeStore>().AddSingleton<PendingMatchStore>().AddHostedService<MatchJob>();
        services.AddSingleton<ConsentStore>().AddSingleton<AddressHolderReader>().AddSingleton<AccountStore>();
        services.AddSingleton<SharedBrowserStore>();
        services.AddHostedService<SharedBrowserJob>().AddHostedService<UnkeyedIdJob>();
        services.AddSingleton<EventKeyStore>().AddSingleton<EventGroupWriter>();
        services.AddHosted<EventWriter>();
        services.AddHostedService<WaitingEventJob>();
        services.AddSingleton<ListingStore>().AddHostedService<ListingJob>();
        services.AddConnectors();
        services.AddHostedService<PartitionJob>();
        services.AddHostedService<ConsentRepairJob>();
        services.AddSingleton<RetentionStore>();
        services.AddHosted<RetentionJob>();
        services.AddSingleton<ErasedOrderStore>().AddSingleton<RobotOrderStore>();
        services.AddSingleton<EarlierGuestStore>().AddHostedService<EarlierDataJob>();
        services.AddKeyedSingleton<IConversion, MessageKeyConversion>(MessageKeyConversion.Name);
        services.AddKeyedSingleton<IConversion, OwnKeyConversion>(OwnKeyConversion.Name);
        services.AddKeyedSingleton<IConversion, VariantConversion>(VariantConversion.Name);
        builder.AddIntake();
        services.AddRestores();
        services.AddImports();
    }

    public static void MapIngestion(this WebApplication app)
    {
        app.MapServiceDefaults(KeyInBody.Use);
        app.MapEvents(FormatEndpoints.MapFormats);
        app.MapCatalogue();
        app.MapListing();
        app.MapDataHealth();
        app.MapSettings();
        app.Services.GetRequiredService<ConnectorEndpoints>().Map(app);
        app.MapScripts();
        app.MapLog();
        app.MapProductLog();
        app.MapOrders();
        app.MapImports();
        app.MapRejections();
        app.MapOperations();
        app.MapSimulation();
        app.MapShop();
        app.MapLookups();
        app.MapErasedIds();
        app.MapCustomers();
        app.MapContacts();
        app.MapIdentity();
        app.MapAdminLinks();
        app.MapPrivacy();
        app.MapErasedOrders();
        app.MapPrivacyRequests();
        app.Services.GetRequiredService<PersonEndpoints>().Map(app);
    }

    private static MoneyConverter CreateMoneyConverter(IServiceProvider provider)
    {
        var shop = provider.GetRequiredService<Shop>();
        var money = new MoneyConverter(shop.BaseCurrency, GetRates(shop.Description));
        shop.Changing += next => money.Change(next.BaseCurrency, GetRates(next));
        return money;

        IReadOnlyList<CurrencyRate> GetRates(ShopOptions settings) =>
            GetOptions(provider).Rates is { Count: > 0 } own ? own : settings.Rates;
    }

    // Registers the readers that turn event JSON into messages.
    private static void AddReaders(this IServiceCollection services)
    {
        services.AddSingleton(CreateMoneyConverter);
        services.AddSingleton<PaymentLookups>().AddSingleton<LookupStore>().AddSingleton<LookupCompiler>();
        services.AddHosted<LookupPublisher>();
        services.AddSingleton<ProductIndex>().AddHostedService<ProductIndexReader>();
        services.AddSingleton(provider => new EventVocabulary(
            provider.GetRequiredService<MoneyConverter>(),
            provider.GetRequiredService<PersonalData>(),
            IngestionOptions.MaxOrderLines,
            GetOptions(provider).Traits,
            provider.GetRequiredService<ProductIndex>(),
            provider.GetRequiredService<PaymentLookups>(),
            provider.GetRequiredService<Shop>()));
        services.AddSingleton(provider => new EventReader(
            provider.GetRequiredService<EventVocabulary>(),
            provider.GetRequiredService<PersonalData>(),
            IngestionOptions.MaxEventBytes,
            GetOptions(provider).MaxDepth,
            provider.GetRequiredService<Shop>()));
        services.AddSingleton(provider => new ProductReader(
            provider.GetRequiredService<MoneyConverter>(),
            provider.GetRequiredService<PersonalData>(),
            IngestionOptions.MaxEventBytes,
            GetOptions(provider).MaxDepth,
            provider.GetRequiredService<ProductIndex>(),
            provider.GetRequiredService<Shop>()));
    }

    private static void AddConnectors(this IServiceCollection services)
    {
        services.AddOptions<IngestionOptions>().Validate(
            options => options.Connectors is { KeepDays: >= 1 and <= 365, PullInterval.TotalSeconds: >= 1 },
            "Connectors:KeepDays must be 1 to 365, and Connectors:PullInterval at least a second.");
        services.AddSingleton<ConnectorStore>().AddSingleton<ConnectorEndpoints>().AddSingleton<WebhookReceiver>();
        services.AddSingleton<DeliveryStore>().AddSingleton<DeliveryLogStore>().AddSingleton<DeliveryMapping>();
        services.AddSingleton<VendorClient>().AddHosted<DeliveryJob>().AddHosted<PullJob>();
        services.AddSingleton<ComparisonStore>().AddSingleton<ComparisonSteps>().AddSingleton<AdminLinkReader>();
        services.AddSingleton<CustomerSteps>();
        services.AddSingleton<CheckoutLinkStore>().AddHostedService<CheckoutLinkJob>();
        services.AddSingleton<HoldStore>().AddHostedService<HoldJob>();
        services.AddSingleton<FindHeldOrders>(provider => provider.GetRequiredService<PrivacyServices>().FindAsync);
    }

    private static void AddPrivacy(this IServiceCollection services)
    {
        services.AddSingleton<CustomerDataStore>().AddSingleton<DisputeErasureStore>();
        services.AddSingleton<IBuyerErasure>(provider => provider.GetRequiredService<CustomerDataStore>());
        services.AddSingleton<PersonScopeStore>().AddSingleton<PersonReader>();
        services.AddSingleton<PrivacyServices>().AddSingleton<PersonExporter>().AddSingleton<PersonEndpoints>();
        services.AddSingleton<AssessedBuyerStore>();
        services.AddSingleton<RequestStore>().AddSingleton<ReinstatementStore>().AddHostedService<RequestJob>();
        services.AddHealthChecks().AddCheck<OverdueRequestCheck>("privacy", tags: ["watch"]);
    }

    private static void AddRestores(this IServiceCollection services)
    {
        services.AddSingleton<IRestoreStep, ErasureRestoreWriter>();
        services.AddSingleton<IRestoreStep, WithdrawalRestoreWriter>().AddRestorePause();
        services.AddSingleton<IRestoreStep, ShopFileStep>().AddSingleton<IRestoreStep, RepublishStore>();
        services.AddSingleton<RepublishStore>().AddHosted<RepublishJob>();
        services.AddHealthChecks().AddCheck<RepublishJob>("rebuild", tags: ["watch"]);
    }

    private static void AddImports(this IServiceCollection services)
    {
        services.AddHttpClient();
        services.AddSingleton<UploadCipher>().AddSingleton<UploadStore>().AddSingleton<ImportStore>();
        services.AddSingleton<RowOwners>().AddSingleton<RejectedRowStore>().AddSingleton<ImportPrivacyStore>();
        services.AddSingleton<SavedMappingStore>().AddSingleton<EarlierImportStore>().AddSingleton<HistoryWriter>();
        services.AddSingleton<TakenNumbers>().AddSingleton<ExpectedRejections>();
        services.AddHosted<ImportJob>().AddHostedService<ImportRetentionJob>();
        services.AddSingleton<OpenHistoryStore>().AddSingleton<HistoryEndStore>().AddHostedService<HistoryEndJob>();
    }

    // Registers the HTTP intake, which reads request bodies and turns results into responses.
    private static void AddIntake(this WebApplicationBuilder builder)
    {
        var services = builder.Services;
        services.AddSingleton<Admission>();
        services.AddRequestDecompression();
        services.AddSingleton<RequestBodies>();
        services.AddSingleton<Intake>();
        services.AddSingleton<LocalIntake>();
        services.AddSingleton<CloudEvents>();
        services.PostConfigure<ProblemDetailsOptions>(problems =>
            problems.CustomizeProblemDetails += EventRoute.AddLibraryFields);
        builder.WebHost.ConfigureKestrel(kestrel =>
        {
            // This limits the memory of a connection whose request is not admitted or not being read.
            kestrel.Limits.MaxRequestBufferSize = ConnectionBytes;
            kestrel.Limits.MaxConcurrentConnections = GetOptions(kestrel.ApplicationServices).MaxConnections;
        });
    }

    private static IngestionOptions GetOptions(IServiceProvider provider) =>
        provider.GetRequiredService<IOptions<IngestionOptions>>().Value;
}
