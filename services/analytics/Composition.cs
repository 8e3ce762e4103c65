using Ecom.Analytics.Alerts;
using Ecom.Analytics.Changes;
using Ecom.Analytics.Customers;
using Ecom.Analytics.Funnel;
using Ecom.Analytics.Messages;
using Ecom.Analytics.Migrations;
using Ecom.Analytics.OrderLists;
using Ecom.Analytics.Peers;
using Ecom.Analytics.Privacy;
using Ecom.Analytics.ProductReports;
using Ecom.Analytics.Replay;
using Ecom.Analytics.Sales;
using Ecom.Analytics.Searches;
using Ecom.Analytics.Stats;
using Ecom.Analytics.Stats.Blocks;
using Ecom.Analytics.Timeline;
using Ecom.Analytics.Value;
using Ecom.Analytics.Visits;
using Ecom.Hosting;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.Settings;
using Ecom.Messaging;
using Ecom.Storage.Customers;
using Ecom.Storage.Postgres;
using Ecom.Storage.Products;
using Ecom.Storage.Retention;
using Ecom.Webhooks;
using Microsoft.Extensions.Options;

namespace Ecom.Analytics;

/// <summary>Registers the service's components and endpoints.</summary>
internal static class Composition
{
    public static void AddAnalytics(this WebApplicationBuilder builder)
    {
        builder.AddServiceDefaults("analytics");
        builder.AddPostgres(typeof(Composition).Assembly);
        builder.AddRetention<VisitRetentionStore>(
            new DataClass("visits", "The ids on visits and searches, from the day of the visit")
            {
                RecommendedDays = 760,
                MinDays = 180,
            },
            (store, before, cancellation) => store.PruneAsync(before, cancellation));
        builder.Services.AddOptions<AnalyticsOptions>().BindSettings(AnalyticsOptions.Section);
        builder.Services.AddSingleton<SalesWriter>().AddSingleton<OrderWriter>().AddSingleton<SalesErasureStore>();
        builder.Services.AddSingleton<MergeStore>().AddHosted<CustomerIdCache>();
        builder.Services.AddSingleton<ShopDayStore>().AddHostedService<ShopDayJob>();
        builder.AddMessaging(typeof(Composition).Assembly);
        PeerClient.Register(builder);
        AddChanges(builder);
        AddLogFill(builder);
        builder.Services.AddSingleton<StatsReader>().AddSingleton<BlockWriter>().AddHostedService<BlockJob>();
        builder.Services.AddSingleton<VisitMapping>().AddSingleton<VisitWriter>().AddSingleton<SearchReader>();
        builder.Services.AddSingleton<ProductViewReader>().AddSingleton<ProductRanking>();
        builder.Services.AddSingleton<OrderListReader>();
        builder.Services.AddHostedService<ShopCurrencyWriter>();
        builder.Services.AddSingleton<ActivityReader>().AddScoped<Timelines>();
        builder.Services.AddSingleton<CustomerExportStore>();
    }

    public static void MapAnalytics(this WebApplication app)
    {
        app.MapServiceDefaults();
        app.UseReaderLocale();
        app.MapProductTotals(ProductTotalQuery.Sql);
        app.MapLogFill();
        app.MapStats();
        app.MapOrderList();
        app.MapChanges();
        app.MapAlerts();
        app.MapWebhooks();
        app.MapFunnel();
        app.MapSearches();
        app.MapProductReports();
        app.MapValue();
        app.MapTimelines();
        app.MapCustomerExport<CustomerExportStore, CustomerExport>(
            "Exports a customer's visits, searches, sales and segment.");
    }

    private static void AddLogFill(WebApplicationBuilder builder)
    {
        builder.AddServiceClient<MessageLog>("Ingestion");
        builder.AddServiceClient<SegmentClient>("Profiling");
        builder.Services.AddSingleton<LogFillStore>().AddHostedService<LogFillJob>();
        builder.Services.AddKeyedSingleton<IConversion, OrderEntryConversion>(OrderEntryConversion.Name);
        builder.Services.AddHealthChecks().AddCheck<LogFillCheck>("rebuild", tags: ["ready"]);
    }

    private static void AddChanges(WebApplicationBuilder builder)
    {
        builder.Services.AddSingleton<HistoryReader>().AddSingleton<EventCollector>();
        builder.Services.AddSingleton<AlertStore>().AddHostedService<DropJob>();
        builder.AddWebhooks(
            new WebhookFeed
            {
                Events = AlertStore.Table,
                Kinds = [AlertStore.Kind],
                Scope = Scopes.Ops,
                KeepsEvents = true,
                Count = result => Telemetry.WebhookAttempts.Add(
                    1, new KeyValuePair<string, object?>("ecom.analytics.result", result)),
            },
            services => services.GetRequiredService<IOptions<AnalyticsOptions>>().Value.Webhooks);
    }
}
