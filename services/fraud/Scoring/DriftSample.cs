using System.Diagnostics;
using Ecom.Fraud.Payments;

namespace Ecom.Fraud.Scoring;

/// <summary>
/// The newest payments, as <see cref="ModelDrift"/> compares them. A version reads and scores each of them once, so a
/// look costs what has come since the last one. Not thread-safe.
/// </summary>
/// <param name="read">Reads the vectors of payments, by id; those that are gone are left out.</param>
internal sealed class DriftSample(
    Func<string[], CancellationToken, Task<IReadOnlyDictionary<string, NamedVector>>> read)
{
    private const int PaymentsAtOnce = 250;

    private int _version;
    private Dictionary<string, byte[]> _bins = [];

    /// <summary>Makes these payments the sample, and compares it with what a version learnt from.</summary>
    public async Task<ModelDrift> CompareAsync(
        ServedModel served, IReadOnlyList<string> payments, DateTimeOffset now, CancellationToken cancellation)
    {
        var known = served.Version == _version ? _bins : [];
        _bins = payments.Where(known.ContainsKey).ToDictionary(payment => payment, payment => known[payment]);
        _version = served.Version;
        foreach (var some in payments.Where(payment => !known.ContainsKey(payment)).Chunk(PaymentsAtOnce))
        {
            var vectors = await read(some, cancellation);
            var began = Stopwatch.GetTimestamp();
            foreach (var (payment, vector) in vectors)
            {
                _bins[payment] = ModelDrift.BinsOf(served, vector);
            }

            // Payments that wait for a decision come first.
            await Task.Delay(4 * Stopwatch.GetElapsedTime(began), cancellation);
        }

        return ModelDrift.Of(served, _bins.Values, now);
    }
}
