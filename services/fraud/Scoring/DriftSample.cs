using System.Diagnostics;
using Ecom.Fraud.Features;

namespace Ecom.Fraud.Scoring;

/// <summary>
/// A sample of the latest payments for <see cref="ModelDrift"/>. Each payment is read and scored once per model
/// version, so a check only processes new payments. Not thread-safe.
/// </summary>
/// <param name="read">Reads payment vectors by id, omitting payments that no longer exist.</param>
internal sealed class DriftSample(
    Func<string[], CancellationToken, Task<IReadOnlyDictionary<string, NamedVector>>> read)
{
    private const int BatchSize = 250;

    private int _version;
    private Dictionary<string, byte[]> _bins = [];

    /// <summary>Replaces the sample with these payments and compares it with the version's training data.</summary>
    public async Task<ModelDrift> CompareAsync(
        ServedModel served, IReadOnlyList<string> payments, DateTimeOffset now, CancellationToken cancellation)
    {
        var known = served.Version == _version ? _bins : [];
        _bins = payments.Where(known.ContainsKey).ToDictionary(payment => payment, payment => known[payment]);
        _version = served.Version;
        foreach (var batch in payments.Where(payment => !known.ContainsKey(payment)).Chunk(BatchSize))
        {
            var vectors = await read(batch, cancellation);
            var started = Stopwatch.GetTimestamp();
            foreach (var (payment, vector) in vectors)
            {
                _bins[payment] = ModelDrift.GetBins(served, vector);
            }

            // Pause to leave CPU time for live assessments.
            await Task.Delay(4 * Stopwatch.GetElapsedTime(started), cancellation);
        }

        return ModelDrift.Compute(served, _bins.Values, now);
    }
}
