using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Shops.Cleaning;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Analytics.Stats;

/// <summary>Reports sales and visits.</summary>
internal static class StatsEndpoints
{
    public static void MapStats(this IEndpointRouteBuilder app)
    {
        app.MapGet("/v1/stats", GetStats)
            .WithTags("Stats")
            .WithSummary("Returns sales and visits for a period.")
            .WithDescription("You can split the figures by time and by one dimension, filter them, and compare them "
                + "with an earlier period.")
            .RequireScope(Scopes.Read, Scopes.View);
        app.MapGet("/v1/stats/definitions", GetStatsDefinitions)
            .WithTags("Stats")
            .WithSummary("Lists the metrics and the dimensions that each of them has.")
            .RequireScope(Scopes.Read, Scopes.View);
    }

    private static Ok<StatsDefinitions> GetStatsDefinitions() => TypedResults.Ok(new StatsDefinitions(
        [.. Metric.All.Select(metric => Describe(metric))],
        [.. Dimension.All.Select(by => new DimensionDescription(by.Name, by.Label, by.Definition))]));

    private static async Task<Results<Ok<StatsResponse>, FileContentHttpResult, ValidationProblem>> GetStats(
        StatsReader stats,
        [AsParameters] StatsParameters request,
        [AsParameters] PeriodParameters period,
        [AsParameters] FilterParameters filters,
        [AsParameters] OffsetPaging paging,
        CancellationToken cancellation)
    {
        if (Paging.Validate(request.GetPageSize(), StatsParameters.MaxLimit) is { Count: > 0 } errors)
        {
            return ApiErrors.Invalid(errors);
        }

        var selection = request.Parse(period, filters);
        var table = new StatsTable(selection, request.Sort, period.Shop, period.Clock.GetUtcNow());
        var result = await stats.ReadAsync(
            selection with { Metrics = MetricNotes.AddInputs(selection.Metrics) }, cancellation);
        var groups = table.Arrange(result);
        if (request.Search is { } search)
        {
            var names = await stats.ReadLabelsAsync(selection.By!, groups.Select(group => group.Key), cancellation);
            groups.RemoveAll(group => !SearchWords.Match($"{group.Key} {names[group.Key]}", search));
        }

        var page = TakePage(groups, request, paging);
        var labels = selection.By is { } by
            ? await stats.ReadLabelsAsync(by, page.Select(group => group.Key), cancellation)
            : [];
        if (request.Format == CsvFile.Csv)
        {
            return table.ToCsv(page, result.Totals, labels);
        }

        var totals = table.ToRow(result.Totals, labels);
        var (firstDay, lastDay) = await stats.ReadOrderDaysAsync(cancellation);
        return TypedResults.Ok(new StatsResponse
        {
            Currency = period.Shop.BaseCurrency,
            TimeZone = period.Shop.Description.TimeZone,
            From = selection.Period.From,
            To = selection.Period.To,
            FirstDay = firstDay,
            LastDay = lastDay,
            Comparison = selection.Comparison?.Period is { } past ? new(past.From, past.To, past.Until) : null,
            Metrics = [.. selection.Metrics.Select(
                metric => Describe(metric, MetricNotes.Find(metric, result.Totals.Values)))],
            Totals = totals.Values,
            Previous = totals.Previous,
            Rows = [.. page.Select(group => table.ToRow(group, labels))],
            Total = groups.Count,
        });
    }

    private static List<StatsGroup> TakePage(List<StatsGroup> groups, StatsParameters request, OffsetPaging paging)
    {
        var offset = Math.Max(0, paging.Offset);
        var limit = request is { Format: CsvFile.Csv, Limit: null } ? groups.Count : request.GetPageSize();
        if (limit > StatsTable.MaxRows)
        {
            throw new BadHttpRequestException($"A CSV file can have {StatsTable.MaxRows} rows, and this one would have "
                + $"{groups.Count}. Add a filter, or download it in parts with limit and cursor.");
        }

        paging.SetTotal(groups.Count);
        if (groups.Count - offset > limit)
        {
            paging.LinkNext(offset + limit);
        }

        return [.. groups.Skip(offset).Take(limit)];
    }

    private static MetricDescription Describe(Metric metric, string? note = null) => new(
        metric.Name, metric.Label, metric.Unit, metric.Definition, [.. metric.Dimensions.Select(by => by.Name)], note);
}
