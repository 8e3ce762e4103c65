using System.Globalization;
using Ecom.Hosting.Http;
using Ecom.Shops;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Analytics.Stats;

/// <summary>Turns the groups of a selection into sorted rows for JSON and CSV.</summary>
internal sealed class StatsTable
{
    /// <summary>The maximum number of rows in a CSV file, and of intervals times keys.</summary>
    public const int MaxRows = 50_000;

    private readonly StatsSelection _selection;
    private readonly Shop _shop;
    private readonly DateTimeOffset _now;
    private readonly string _sort;
    private readonly SortFields<Func<StatsGroup, object?>> _fields;

    /// <exception cref="BadHttpRequestException">The sort field is unknown.</exception>
    public StatsTable(StatsSelection selection, string? sort, Shop shop, DateTimeOffset now)
    {
        (_selection, _shop, _now) = (selection, shop, now);
        _sort = sort ?? (selection.Interval is null ? $"-{selection.Metrics[0]}" : "period");
        _fields = new(
        [
            .. selection.Metrics.Select(
                (string, Func<StatsGroup, object?>) (metric) => (metric.Name, group => group.Values[metric])),
            ("key", group => group.Key),
            ("period", group => group.Start),
        ]);
        _fields.Parse(_sort);
    }

    private bool IsSplit => _selection.Interval is not null || _selection.By is not null;

    /// <summary>Returns the groups in order, including the intervals without data.</summary>
    public List<StatsGroup> Arrange(StatsResult result)
    {
        var groups = !IsSplit ? [] : _selection.Interval is null ? result.Groups : Fill(result.Groups);
        return [.. _fields.Apply(groups.OrderBy(group => group.Key, StringComparer.Ordinal), _sort)];
    }

    public StatsRow ToRow(StatsGroup group, Dictionary<string, string> labels) => new()
    {
        Period = _selection.Interval switch
        {
            null => null,
            Interval.Hour => group.Start.ToString("yyyy-MM-dd'T'HH:mm:sszzz", CultureInfo.InvariantCulture),
            _ => group.Day.ToString("O", CultureInfo.InvariantCulture),
        },
        Key = _selection.By is null ? null : group.Key,
        Label = labels.GetValueOrDefault(group.Key),
        Values = ToValues(group.Values, group.Start),
        Previous = _selection.Comparison is null ? null : ToValues(group.Previous, group.Start),
    };

    /// <summary>Writes the groups, or the totals if the figures are not split.</summary>
    public FileContentHttpResult ToCsv(List<StatsGroup> groups, StatsGroup totals, Dictionary<string, string> labels)
    {
        List<(string, Func<StatsRow, object?>)> columns = [];
        if (_selection.Interval is not null)
        {
            columns.Add(("period", row => row.Period));
        }

        if (_selection.By is { } by)
        {
            columns.AddRange((by.Name, row => row.Key), ("label", row => row.Label));
        }

        foreach (var metric in _selection.Metrics)
        {
            columns.Add((metric.Name, row => metric.ToCsv(row.Values[metric.Name], _shop.MinorDigits)));
            if (_selection.Comparison is not null)
            {
                columns.Add(($"previous_{metric}", row => metric.ToCsv(row.Previous![metric.Name], _shop.MinorDigits)));
            }
        }

        return CsvFile.Create(
            $"stats-{_selection.Period.From:O}-{_selection.Period.To:O}",
            (IsSplit ? groups : [totals]).Select(group => ToRow(group, labels)),
            [.. columns, ("currency", _ => _shop.BaseCurrency)]);
    }

    private Dictionary<string, decimal?> ToValues(Figures figures, DateTimeOffset start) => _selection.Metrics
        .ToDictionary(metric => metric.Name, metric => start > _now && figures[metric] == 0 ? null : figures[metric]);

    private IEnumerable<StatsGroup> Fill(IReadOnlyList<StatsGroup> groups)
    {
        var starts = new TimeAxis(_selection.Period, _selection.Interval, _shop.TimeZone).Starts;
        string[] keys = _selection.By is null ? [""] : [.. groups.Select(group => group.Key).Distinct()];
        if ((long)starts.Count * keys.Length > MaxRows)
        {
            throw new BadHttpRequestException(
                $"{starts.Count} intervals for {keys.Length} values of {_selection.By} are more than {MaxRows} groups. "
                + "Shorten the period, add a filter, or choose a longer interval: day, week or month.");
        }

        var known = groups.ToDictionary(group => (group.Start, group.Key));
        return starts.SelectMany(
            _ => keys, (start, key) => known.GetValueOrDefault((start, key)) ?? new(start, key, default, default));
    }
}
