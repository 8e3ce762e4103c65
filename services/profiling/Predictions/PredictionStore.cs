using Ecom.Algorithms.Customers;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Profiling.Predictions;

/// <summary>Reads the inputs of customer predictions, such as customers' orders.</summary>
internal sealed class PredictionStore(NpgsqlDataSource database)
{
    /// <summary>Returns the data about a customer, or null if they are unknown or may not be scored.</summary>
    public async Task<ScoringInput?> FindInputAsync(
        string customerId, ShopMargin? margin, DateTimeOffset now, CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        return (await ReadInputsAsync(connection, [customerId], margin, now, cancellation)).SingleOrDefault();
    }

    /// <summary>Returns the data about customers, except known fraud and those who object to profiling.</summary>
    public static async Task<ScoringInput[]> ReadInputsAsync(
        NpgsqlConnection connection,
        string[] ids,
        ShopMargin? margin,
        DateTimeOffset now,
        CancellationToken cancellation)
    {
        var since = GetVisitCutoff(now);
        var buyers = await CustomerActivityReader.ReadAsync(connection, ids, since, cancellation);
        var prospects = await ProspectReader.ReadAsync(connection, [.. ids.Except(buyers.Keys)], since, cancellation);
        var rates = await MarginReader.ReadAsync(connection, ids, margin, cancellation);
        return
        [
            .. buyers.Select(one => new ScoringInput(one.Key, one.Value, null, rates.GetValueOrDefault(one.Key))),
            .. prospects.Select(one => new ScoringInput(
                one.Key, new CustomerActivity([], one.Value.Visits), one.Value, rates.GetValueOrDefault(one.Key))),
        ];
    }

    /// <summary>Returns the time from which visits are used.</summary>
    public static DateTimeOffset GetVisitCutoff(DateTimeOffset now) => now.AddDays(-CustomerRow.VisitDays);

    /// <summary>Returns the orders of all buyers of a small shop, or of a stable sample of a large one.</summary>
    public async Task<IReadOnlyCollection<CustomerActivity>> SampleBuyersAsync(int max, CancellationToken cancellation)
    {
        const string Sql =
            "select customer_id from profiles where orders > 0 order by hashtext(customer_id) limit @max";

        await using var connection = await database.OpenConnectionAsync(cancellation);
        var buyers = new List<CustomerActivity>();
        foreach (var ids in (await connection.QueryAsync<string>(Sql, new { max }, cancellation)).Chunk(2_500))
        {
            var page = await CustomerActivityReader.ReadAsync(connection, ids, DateTimeOffset.MaxValue, cancellation);
            buyers.AddRange(page.Values);
        }

        return buyers;
    }

    /// <summary>Returns the customer ids after the given one, in order.</summary>
    public static async Task<string[]> ReadCustomersAsync(
        NpgsqlConnection connection, string after, int count, CancellationToken cancellation)
    {
        return [.. await connection.QueryAsync<string>(
            "select customer_id from customers where customer_id > @after order by customer_id limit @count",
            new { after, count },
            cancellation)];
    }
}
