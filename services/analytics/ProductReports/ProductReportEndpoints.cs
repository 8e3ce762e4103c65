using Ecom.Analytics.Stats;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Analytics.ProductReports;

/// <summary>Reports the products that need attention.</summary>
internal static class ProductReportEndpoints
{
    private const string Significant = "Returns only the groups that are worse than the average beyond chance.";

    private static readonly SortFields<Func<RarelyBoughtProduct, object?>> _purchaseFields = new(
        ("name", row => row.Name),
        ("views", row => row.Views),
        ("carts", row => row.Carts),
        ("purchases", row => row.Purchases),
        ("rate", row => row.Rate),
        ("maxRate", row => row.MaxRate));

    private static readonly SortFields<Func<OftenReturnedProduct, object?>> _returnFields = new(
        ("name", row => row.Name),
        ("sold", row => row.Sold),
        ("returned", row => row.Returned),
        ("refunds", row => row.Refunds),
        ("rate", row => row.Rate),
        ("minRate", row => row.MinRate));

    public static void MapProductReports(this IEndpointRouteBuilder app)
    {
        var api = app.MapGroup("/v1/products").WithTags("Products").RequireScope(Scopes.Read, Scopes.View);
        api.MapGet("/rarely-bought", GetRarelyBought)
            .WithParameter("sort", _purchaseFields.Description)
            .WithParameter("significant", Significant)
            .WithSummary("Lists the variant groups that are often viewed and rarely bought.")
            .WithDescription($"A group is listed if it has at least {ProductRanking.MinViews} views and no more than "
                + $"the average rate. You can filter by {string.Join(", ", Dimension.OfProducts)}.");
        api.MapGet("/often-returned", GetOftenReturned)
            .WithParameter("sort", _returnFields.Description)
            .WithParameter("significant", Significant)
            .WithSummary("Lists the variant groups that are most often returned.")
            .WithDescription($"A group is listed if it sold at least {ProductRanking.MinSold} units and had a return. "
                + "You can filter by any dimension.");
    }

    private static async Task<Results<Ok<ProductReport<RarelyBoughtProduct>>, FileContentHttpResult>> GetRarelyBought(
        ProductRanking ranking,
        StatsReader stats,
        [AsParameters] PeriodParameters days,
        [AsParameters] FilterParameters filters,
        [AsParameters] TableParameters table,
        CancellationToken cancellation,
        string sort = "maxRate",
        bool significant = false)
    {
        var period = days.Parse();
        var (average, all) =
            await ranking.FindRarelyBoughtAsync(period, filters.Parse(Dimension.OfProducts), cancellation);
        all.RemoveAll(row => significant && row.MaxRate >= average);
        var names = await stats.ReadLabelsAsync(Dimension.Group, all.Select(row => row.GroupId), cancellation);
        var named = all.Select(row => row with { Name = names[row.GroupId] });
        var rows = table.Page([.. _purchaseFields.Apply(named, sort)]);
        var report = new ProductReport<RarelyBoughtProduct>(
            days.Shop.BaseCurrency, period.From, period.To, average, rows, all.Count);
        return !table.IsCsv ? TypedResults.Ok(report) : CsvFile.Create(
            "rarely-bought",
            rows,
            ("group", row => row.GroupId),
            ("name", row => row.Name),
            ("views", row => row.Views),
            ("carts", row => row.Carts),
            ("purchases", row => row.Purchases),
            ("rate", row => row.Rate));
    }

    private static async Task<Results<Ok<ProductReport<OftenReturnedProduct>>, FileContentHttpResult>> GetOftenReturned(
        ProductRanking ranking,
        StatsReader stats,
        [AsParameters] PeriodParameters days,
        [AsParameters] FilterParameters filters,
        [AsParameters] TableParameters table,
        CancellationToken cancellation,
        string sort = "-minRate",
        bool significant = false)
    {
        var period = days.Parse();
        var (average, all) = await ranking.FindOftenReturnedAsync(period, filters.Parse(), cancellation);
        all.RemoveAll(row => significant && row.MinRate <= average);
        var names = await stats.ReadLabelsAsync(Dimension.Group, all.Select(row => row.GroupId), cancellation);
        var named = all.Select(row => row with { Name = names[row.GroupId] });
        var rows = table.Page([.. _returnFields.Apply(named, sort)]);
        var report = new ProductReport<OftenReturnedProduct>(
            days.Shop.BaseCurrency, period.From, period.To, average, rows, all.Count);
        return !table.IsCsv ? TypedResults.Ok(report) : CsvFile.Create(
            "often-returned",
            rows,
            ("group", row => row.GroupId),
            ("name", row => row.Name),
            ("sold", row => row.Sold),
            ("returned", row => row.Returned),
            ("refunds", row => row.Refunds / Math.Pow(10, days.Shop.MinorDigits)),
            ("rate", row => row.Rate));
    }
}
