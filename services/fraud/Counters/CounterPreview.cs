namespace Ecom.Fraud.Counters;

/// <summary>The values that a counter would have had on recent payments.</summary>
internal sealed record CounterPreview
{
    private const int MaxPayments = 100_000;
    private const int MaxExamples = 5;
    private static readonly TimeSpan _period = TimeSpan.FromDays(30);

    /// <summary>The start of the period, which ends with the newest payment and has at most 30 days.</summary>
    public required DateTimeOffset From { get; init; }

    /// <summary>False if the window has more than 100,000 payments, so that the values may be too low.</summary>
    public required bool Complete { get; init; }

    /// <summary>The number of payments in the period.</summary>
    public required int Payments { get; init; }

    /// <summary>The number of these payments for which the counter has a value.</summary>
    public required int WithValue { get; init; }

    /// <summary>The median value. Null if there are no values.</summary>
    public required double? Median { get; init; }

    /// <summary>The 99th percentile of the values. Null if there are none.</summary>
    public required double? Percentile99 { get; init; }

    /// <summary>The payments with the highest values, one for each value of <c>per</c>.</summary>
    public required IReadOnlyList<CounterExample> Highest { get; init; }

    public static async Task<CounterPreview> CreateAsync(
        Counter counter, CountedPaymentReader payments, DateTimeOffset now, CancellationToken cancellation)
    {
        var end = DateTimeOffset.MaxValue;
        var newest = await payments.FindStartAsync(0, end, cancellation) ?? now;
        var oldest = await payments.FindStartAsync(MaxPayments, end, cancellation);
        var start = oldest > newest - _period - counter.Length ? oldest.Value : newest - _period - counter.Length;
        var isComplete = start + counter.Length < newest;
        var from = isComplete ? start + counter.Length : start;
        var memory = new CounterMemory([counter]);
        var all = new List<(string? Key, CounterExample Example)>();
        await foreach (var payment in payments.ReadAsync(start, end, cancellation))
        {
            var value = memory.Add(payment)[0];
            if (payment.At >= from)
            {
                all.Add((payment.Find(counter.Per), new(payment.Id, payment.At, value)));
            }
        }

        var sorted = all.Where(one => one.Key is not null).OrderByDescending(one => one.Example.Value).ToList();
        return new CounterPreview
        {
            From = from,
            Complete = isComplete,
            Payments = all.Count,
            WithValue = sorted.Count,
            Median = sorted.Count == 0 ? null : sorted[sorted.Count / 2].Example.Value,
            Percentile99 = sorted.Count == 0 ? null : sorted[sorted.Count / 100].Example.Value,
            Highest = [.. sorted.DistinctBy(one => one.Key).Take(MaxExamples).Select(one => one.Example)],
        };
    }
}

/// <summary>A past payment with its value of a counter.</summary>
/// <param name="PaymentId">The payment.</param>
/// <param name="AttemptedAt">The time of the payment.</param>
/// <param name="Value">The count or sum at that time.</param>
internal sealed record CounterExample(string PaymentId, DateTimeOffset AttemptedAt, double Value);
