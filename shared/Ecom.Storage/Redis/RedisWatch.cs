using Ecom.Hosting.Jobs;
using Microsoft.Extensions.Logging;

namespace Ecom.Storage.Redis;

/// <summary>Wakes the jobs when Redis may have lost data, and for as long as it is not in a settled state.</summary>
internal sealed class RedisWatch(RedisEpoch epochs, JobWaker jobs, ILogger<RedisWatch> logger)
    : PollingCache("the state of Redis", TimeSpan.FromSeconds(1), logger)
{
    private string? _epoch;

    protected override TimeSpan IdleInterval => TimeSpan.FromSeconds(10);

    protected override async Task RefreshAsync(CancellationToken cancellation)
    {
        var reading = await epochs.TryReadPrimariesAsync();
        var epoch = reading is { IsSettled: true, IsShortOfMemory: false } ? reading.Epoch : null;
        if (epoch is null || epoch != _epoch)
        {
            jobs.WakeAll();
        }

        _epoch = epoch;
    }
}
