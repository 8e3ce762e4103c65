using Ecom.Algorithms.Trees;
using Ecom.Forecasting.Advice;
using Ecom.Forecasting.Bundles;
using Ecom.Forecasting.Demand;
using Ecom.Forecasting.Evaluation;
using Ecom.Forecasting.Events;
using Ecom.Forecasting.Forecasts;
using Ecom.Forecasting.Launches;
using Ecom.Forecasting.Markdowns;
using Ecom.Forecasting.Outlooks;
using Ecom.Forecasting.PricePlans;
using Ecom.Forecasting.Prices;
using Ecom.Forecasting.Prices.History;
using Ecom.Forecasting.PriceTests;
using Ecom.Forecasting.Refresh;
using Ecom.Forecasting.Returns;
using Ecom.Forecasting.Runs;
using Ecom.Forecasting.Sales;
using Ecom.Forecasting.Uploads;
using Ecom.Forecasting.Variants;
using Ecom.Hosting;
using Ecom.Hosting.Http;
using Ecom.Hosting.Settings;
using Ecom.Messaging;
using Ecom.Storage.Postgres;
using Ecom.Storage.Products;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Ecom.Forecasting;

/// <summary>Registers the service's components and endpoints.</summary>
internal static class Composition
{
    public static void AddForecasting(this WebApplicationBuilder builder)
    {
        builder.AddServiceDefaults("forecasting");
        builder.AddPostgres(typeof(Composition).Assembly);
        builder.AddMessaging(typeof(Composition).Assembly);
        builder.Services.AddOptions<ForecastingOptions>().BindSettings(ForecastingOptions.Section)
            .Validate(
                options => options.Holidays.Length == 0 || PublicHolidays.Countries.Contains(options.Holidays),
                $"Forecasting: Holidays must be empty or one of {string.Join(", ", PublicHolidays.Countries)}.");

        builder.Services.AddSingleton<SalesStore>();
        builder.Services.AddSingleton<ReturnStore>();
        builder.Services.AddSingleton<ReturnHistoryReader>().AddSingleton<ReturnEstimateStore>();
        builder.Services.AddHostedService<ReturnJob>();
        builder.AddServiceClient<MessageLog>("Ingestion");
        builder.Services.AddSingleton<ForecastStore>();
        builder.Services.AddSingleton<RunStore>();
        builder.Services.AddSingleton<ShopEstimateStore>().AddSingleton<PlannedGrowthStore>();
        builder.Services.AddSingleton<ForecastBasisStore>();
        builder.Services.AddSingleton<OutlookReader>();
        builder.Services.AddSingleton<OutlookScopeReader>().AddSingleton<KnownDaysReader>();
        builder.Services.AddSingleton<SearchQuery>();
        builder.Services.AddSingleton<OutlookReport>();
        builder.Services.AddSingleton<AccuracyStore>();
        builder.Services.AddSingleton<ShopBacktest>();
        builder.Services.AddSingleton<DemandTotalReader>().AddSingleton<DiscountReader>();
        builder.Services.AddSingleton<PromotionStore>();
        builder.Services.AddSingleton<PromotionEffectReader>();
        builder.Services.AddSingleton<PriceStore>();
        builder.Services.AddSingleton<PriceRuleStore>();
        builder.Services.AddSingleton<PriceHistoryStore>();
        builder.Services.AddSingleton<OfferReader>();
        builder.Services.AddSingleton<MarketPriceStore>();
        builder.Services.AddSingleton<CorrectionStore>();
        builder.Services.AddSingleton<PricePlanStore>();
        builder.Services.AddSingleton<PricedProductReader>();
        builder.Services.AddSingleton<PriceTestPlanner>();
        builder.Services.AddSingleton<TestDayReader>();
        builder.Services.AddSingleton<MarkdownPlanner>();
        builder.Services.AddSingleton<EventStore>();
        builder.Services.AddSingleton<FixedMethodStore>();
        builder.Services.AddSingleton<DemandForecaster>();
        builder.Services.AddSingleton<AssortmentForecaster>().AddSingleton<AssortmentStore>();
        builder.Services.AddSingleton<BundleStore>().AddSingleton<LaunchStore>().AddSingleton<GroupReader>();
        builder.Services.AddSingleton<DemandReader>();
        builder.Services.AddSingleton<ShopModel>();
        builder.Services.AddSingleton<ShopModelCache>();
        builder.Services.AddSingleton<MethodComparison>();
        builder.Services.AddSingleton<ForecastPass>().AddSingleton<ForecastUpdates>();
        builder.Services.AddHostedService<ForecastJob>();
        builder.Services.AddReplenishment();
        builder.Services.AddHealthChecks().AddCheck(
            "lightgbm", () => HealthCheckResult.Healthy(LightGbmRuntime.Notice), tags: ["ready"]);
    }

    public static void MapForecasting(this WebApplication app)
    {
        app.MapServiceDefaults();
        app.UseReaderLocale();
        app.MapProductTotals(ProductTotalQuery.Sql);
        app.MapForecasts();
        app.MapMethods();
        app.MapGrowth();
        app.MapForecastBases();
        app.MapGroups();
        app.MapLaunches();
        app.MapTotals();
        app.MapOutlooks();
        app.MapReplenishment();
        app.MapPromotions();
        app.MapPrices();
        app.MapPriceAdvice();
        app.MapPriceRules();
        app.MapMarket();
        app.MapPriceTests();
        app.MapMarkdowns();
        app.MapAccuracy();
        app.MapCorrections();
        app.MapEvents();
        app.MapPlanFiles();
    }
}
