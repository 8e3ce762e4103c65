using Ecom.Storage.Jobs;

namespace Ecom.Fraud.Rings;

/// <summary>
/// Expires links that have been unused for a long time, which splits rings and removes inactive ones.
/// </summary>
internal sealed class RingJob(RingExpiryStore rings, Leases leases, ILogger<RingJob> logger)
    : LeasedJob("rings", TimeSpan.FromHours(1), leases, logger)
{
    private const int MaxCustomers = 100_000;
    private const int BatchSize = 200;

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        while (await rings.RunAsync(MaxCustomers, BatchSize, cancellation) == MaxCustomers)
        {
        }
    }
}
