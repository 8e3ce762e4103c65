using Ecom.Training.Tasks;

namespace Ecom.Training.Data;

/// <summary>One row of the feature store's ratings.</summary>
internal sealed record RatingLine
{
    /// <summary>Null for an unknown visitor.</summary>
    public string? CustomerId { get; init; }

    /// <summary>Null for a known customer.</summary>
    public string? AnonymousId { get; init; }

    /// <summary>The visitor key. Its prefix prevents collisions between customer IDs and anonymous IDs.</summary>
    public string Visitor => CustomerId is not null ? "c:" + CustomerId : "a:" + AnonymousId;

    public required string ProductId { get; init; }

    /// <summary>1 to 5.</summary>
    public required float Rating { get; init; }

    /// <summary>Event time, UTC.</summary>
    public required DateTimeOffset At { get; init; }
}

/// <summary>Timestamped ratings in a canonical order that does not depend on how they arrived.</summary>
internal sealed record RatingHistory
{
    /// <summary>By ascending time.</summary>
    public required RatingLine[] Ratings { get; init; }

    public required DataSet DataSet { get; init; }

    /// <summary>Reads rows.</summary>
    /// <param name="lines">The rows.</param>
    /// <param name="source">The path that they are read from.</param>
    /// <param name="historyDays">The number of days to retain before the newest row, or null for all.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    /// <exception cref="TrainingException">There are no ratings.</exception>
    public static async Task<RatingHistory> ReadAsync(
        IAsyncEnumerable<RatingLine> lines, string source, int? historyDays, CancellationToken cancellation)
    {
        var ratings = await lines.ToListAsync(cancellation);
        if (ratings.Count == 0)
        {
            throw new TrainingException(
                $"There are no ratings yet ({source} is empty). Import reviews or send Product Reviewed events first.");
        }

        var newest = ratings.Max(one => one.At);
        var oldest = historyDays is { } days ? newest - TimeSpan.FromDays(days) : DateTimeOffset.MinValue;
        RatingLine[] recent =
        [
            .. ratings.Where(one => one.At >= oldest)
                .OrderBy(one => one.At)
                .ThenBy(one => one.Visitor, StringComparer.Ordinal)
                .ThenBy(one => one.ProductId, StringComparer.Ordinal)
                .ThenBy(one => one.Rating),
        ];
        return new RatingHistory
        {
            Ratings = recent,
            DataSet = new DataSet
            {
                Source = source,
                Rows = recent.Length,
                Checksum = TextChecksum.Compute(
                    recent, one => $"{one.Visitor}\0{one.ProductId}\0{one.At.UtcTicks}\0{one.Rating}\n"),
                From = recent[0].At,
                To = newest,
            },
        };
    }
}
