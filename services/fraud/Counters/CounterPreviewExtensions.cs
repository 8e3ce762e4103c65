namespace Ecom.Fraud.Counters;

/// <summary>Computes a counter on past payments.</summary>
internal static class CounterPreviewExtensions
{
    private const int MaxPayments = 100_000;
    private const int MaxExamples = 5;
    private static readonly TimeSpan _period = TimeSpan.FromDays(30);

    extension(CounterPreview)
    {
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
}
