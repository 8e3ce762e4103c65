using Ecom.Storage.Jobs;

namespace Ecom.Fraud.Features;

/// <summary>Learns the baselines every hour, and more often while a first import may still be arriving.</summary>
internal sealed class BaselineJob(BaselineStore store, TimeProvider clock, Leases leases, ILogger<BaselineJob> logger)
    : LeasedJob("baselines", TimeSpan.FromMinutes(1), leases, logger)
{
    private const int FewPayments = 500;

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        var (current, now) = (await store.ReadAsync(cancellation), clock.GetUtcNow());
        var maxAge = TimeSpan.FromMinutes(current.Payments < FewPayments ? 5 : 60);
        if (current.LearnedAt is null || now - current.LearnedAt >= maxAge)
        {
            await store.LearnAsync(now, cancellation);
        }
    }
}
