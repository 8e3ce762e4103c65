using System.Data;
using Ecom.Shops;
using Ecom.Storage.Postgres;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Ecom.Analytics.Stats;

/// <summary>Reads figures about sales and visits. They include every committed change.</summary>
internal sealed class StatsReader(NpgsqlDataSource database, Shop shop, IOptions<AnalyticsOptions> options)
    : IDisposable
{
    // A page asks for many reports at once. The limit bounds their memory, and leaves connections for the consumers.
    private readonly SemaphoreSlim _running = new(2);
    private readonly SegmentCache _segments = new();

    /// <exception cref="BadHttpRequestException">The selection is invalid, too large or too slow.</exception>
    public async Task<StatsResult> ReadAsync(StatsSelection selection, CancellationToken cancellation)
    {
        selection.Validate();
        var axis = new TimeAxis(selection.Period, selection.Interval, shop.TimeZone);
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        timeout.CancelAfter(options.Value.StatsTimeout);
        try
        {
            return await RunAsync(selection, axis, timeout.Token);
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            throw new BadHttpRequestException(
                $"The report took longer than {options.Value.StatsTimeout.TotalSeconds} seconds. "
                + "Shorten the period, or try again later.",
                StatusCodes.Status503ServiceUnavailable);
        }
    }

    /// <summary>Returns the text to show for each value of a dimension.</summary>
    public async Task<Dictionary<string, string>> ReadLabelsAsync(
        Dimension dimension, IEnumerable<string> keys, CancellationToken cancellation)
    {
        var labels = keys.Distinct().ToDictionary(key => key, key => key.Length == 0 ? "(none)" : key);
        if (dimension == Dimension.Product || dimension == Dimension.Group)
        {
            var (id, name) = (dimension.Column, dimension == Dimension.Product ? "name" : "group_name");
            var names = await database.QueryAsync<(string Key, string Name)>(
                $"select {id}, min({name}) from products where {id} = any(@keys) and {name} <> '' group by 1",
                new { keys = labels.Keys.ToArray() },
                cancellation);
            names.ForEach(row => labels[row.Key] = row.Name);
        }

        return labels;
    }

    /// <summary>Returns the days of the shop's first and last order.</summary>
    public Task<(DateOnly? First, DateOnly? Last)> ReadOrderDaysAsync(CancellationToken cancellation) =>
        database.QuerySingleAsync<(DateOnly?, DateOnly?)>(
            "select min(day), max(day) from sales where kind = 'order'", null, cancellation);

    public void Dispose() => _running.Dispose();

    private async Task<StatsResult> RunAsync(StatsSelection selection, TimeAxis axis, CancellationToken cancellation)
    {
        await _running.WaitAsync(cancellation);
        try
        {
            await using var connection = await database.OpenConnectionAsync(cancellation);
            await using var snapshot =
                await connection.BeginTransactionAsync(IsolationLevel.RepeatableRead, cancellation);
            return await new StatsQuery(connection, selection, axis).RunAsync(_segments, cancellation);
        }
        finally
        {
            _running.Release();
        }
    }
}
