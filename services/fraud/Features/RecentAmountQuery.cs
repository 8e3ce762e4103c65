using Ecom.Features;
using Ecom.Features.Payments;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Fraud.Features;

/// <summary>The amounts of the last payments, which give the usual one while the baselines have none.</summary>
/// <remarks>That is so in a new or very small shop, and while an old history is imported.</remarks>
internal sealed class RecentAmountQuery
{
    private const int MaxCount = 200;

    // Fewer could all be one buyer's.
    private const int MinCount = 10;

    private readonly Queue<long> _amounts = new();

    /// <summary>Adds the query for the payments before an instant. An attack cannot make it read far back.</summary>
    public static void AddQuery(NpgsqlBatch batch, DateTimeOffset before) => batch.Add(
        $"""
        select base_amount from (
            select base_amount, attempted_at, succeeded, decision, backfill from decisions
            where attempted_at <= $1 order by attempted_at desc limit {2 * MaxCount}) as recent
        where base_amount > 0 and succeeded is not false and (backfill or decision = 'Allow')
        order by attempted_at
        """,
        new NpgsqlParameter<DateTime> { TypedValue = before.UtcDateTime });

    public static async Task<RecentAmountQuery> ReadNextAsync(NpgsqlDataReader reader, CancellationToken cancellation)
    {
        var recent = new RecentAmountQuery();
        await reader.NextResultAsync(cancellation);
        while (await reader.ReadAsync(cancellation))
        {
            recent.Add(reader.GetInt64(0));
        }

        return recent;
    }

    /// <summary>Adds a counted payment, unless it was declined or stopped.</summary>
    public void Add(ShopEvent payment)
    {
        if (payment is { Amount: > 0 and var amount, Succeeded: not false, IsStopped: not true })
        {
            Add(amount);
        }
    }

    /// <summary>Returns the baselines, with the median of these amounts if they have none.</summary>
    public Baselines Complete(Baselines baselines) => baselines.MedianAmount is null && _amounts.Count >= MinCount
        ? baselines with { MedianAmount = _amounts.Order().ElementAt(_amounts.Count / 2) }
        : baselines;

    private void Add(long amount)
    {
        _amounts.Enqueue(amount);
        if (_amounts.Count > MaxCount)
        {
            _amounts.Dequeue();
        }
    }
}
