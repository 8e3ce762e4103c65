using Ecom.Analytics.Stats.Blocks;
using Npgsql;

namespace Ecom.Analytics.Stats;

/// <summary>
/// Translates the values in blocks to the codes of a <see cref="GroupIndex"/>. It reads the catalogue and the segments
/// for each report, so their changes apply to past sales at once.
/// </summary>
internal sealed class LookupReader(StatsSelection selection, GroupIndex groups)
{
    private readonly Dimension[] _attributes =
        [.. selection.Dimensions.Intersect(Dimension.OfProducts).Except([Dimension.Product])];

    private readonly Dictionary<string, int> _products = [];
    private readonly Dictionary<long, int> _customers = [];
    private int _noSegment;

    public async Task LoadAsync(NpgsqlConnection connection, CancellationToken cancellation)
    {
        if (_attributes.Length > 0)
        {
            await LoadProductsAsync(connection, cancellation);
        }

        if (selection.Dimensions.Contains(Dimension.Segment))
        {
            await LoadSegmentsAsync(connection, cancellation);
        }
    }

    public int GetCustomerCode(long customer) => _customers.TryGetValue(customer, out var code) ? code : _noSegment;

    public int GetCode(Dimension dimension, string value)
    {
        var code = 0;
        if (dimension == Dimension.Product && !_products.TryGetValue(value, out code))
        {
            code = _attributes.Aggregate(0, (all, by) => all | groups.GetCode(by, by == Dimension.Group ? value : ""));
        }

        return code == GroupIndex.Excluded ? code : code | groups.GetCode(dimension, value);
    }

    private async Task LoadProductsAsync(NpgsqlConnection connection, CancellationToken cancellation)
    {
        await using var command = new NpgsqlCommand(
            $"select product_id, {string.Join(", ", _attributes.Select(by => by.Column))} from products", connection);
        await using var reader = await command.ExecuteReaderAsync(cancellation);
        while (await reader.ReadAsync(cancellation))
        {
            var code = 0;
            for (var at = 0; at < _attributes.Length && code != GroupIndex.Excluded; at++)
            {
                code |= groups.GetCode(_attributes[at], reader.GetString(at + 1));
            }

            _products[reader.GetString(0)] = code;
        }
    }

    private async Task LoadSegmentsAsync(NpgsqlConnection connection, CancellationToken cancellation)
    {
        const string Sql = $"""
            select segment, array_agg({BlockSource.CustomerHash}), (sum(count(*)) over ())::int
            from customers
            where $1 or segment = any($2)
            group by segment
            """;
        _noSegment = groups.GetCode(Dimension.Segment, "");
        _customers[BlockSource.Erased] = groups.GetCode(Dimension.Segment, Dimension.ErasedSegment);
        await using var command = new NpgsqlCommand(Sql, connection);
        command.Parameters.Add(new() { Value = _noSegment != GroupIndex.Excluded });
        command.Parameters.Add(new() { Value = selection.Filters[Dimension.Segment] ?? [] });
        await using var reader = await command.ExecuteReaderAsync(cancellation);
        while (await reader.ReadAsync(cancellation))
        {
            var code = groups.GetCode(Dimension.Segment, reader.GetString(0));
            _customers.EnsureCapacity(reader.GetInt32(2) + 1);
            foreach (var customer in await reader.GetFieldValueAsync<long[]>(1, cancellation))
            {
                _customers[customer] = code;
            }
        }
    }
}
