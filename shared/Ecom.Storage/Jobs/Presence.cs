using Ecom.Hosting;
using Ecom.Hosting.Jobs;

namespace Ecom.Storage.Jobs;

/// <summary>Holds a lease of its own, so that the others know of this replica even if it runs no job.</summary>
internal sealed class Presence(ServiceIdentity identity, Leases leases) : Job(TimeSpan.FromSeconds(2))
{
    private Lease? _lease;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        do
        {
            if (_lease is not { IsHeld: true })
            {
                // The jobs report a database that refuses leases.
                await AcquireAsync(stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }
        while (await WaitAsync(stoppingToken));

        await ReleaseAsync();
    }

    private async Task AcquireAsync(CancellationToken cancellation)
    {
        await ReleaseAsync();
        _lease = await leases.TryAcquireAsync($"replica {identity.Instance}", LeasedJob.LeaseDuration, cancellation);
    }

    private ValueTask ReleaseAsync() => _lease?.DisposeAsync() ?? ValueTask.CompletedTask;
}
