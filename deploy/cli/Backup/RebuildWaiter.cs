using Ecom.Cli.Demo;
using Ecom.Cli.Services;

namespace Ecom.Cli.Backup;

/// <summary>Waits until recommendation's lists, the profiles and the history of analytics are complete.</summary>
internal sealed class RebuildWaiter(SystemClient client, TimeSpan poll)
{
    // Recommendation never finishes without its model. All services serve requests in the meantime.
    private const int MaxPollsWithoutProgress = 150;

    public async Task WaitAsync(Action<string> report, CancellationToken cancellation)
    {
        foreach (var service in Rebuild.Services.Except(Rebuild.Comparable).Append("analytics"))
        {
            await WaitAsync(service, report, cancellation);
        }
    }

    public async Task WaitAsync(string service, Action<string> report, CancellationToken cancellation)
    {
        var (last, unchanged) = ("", 0);
        while (await ReadAsync(service, cancellation) is { } progress)
        {
            if (progress != last)
            {
                report($"{service}: {progress}");
                (last, unchanged) = (progress, 0);
            }
            else if (++unchanged == MaxPollsWithoutProgress)
            {
                report($"{service} shows no progress; not waiting any longer. "
                    + $"See {client.Installation.DescribeLog(service)}");
                break;
            }

            await Task.Delay(poll, cancellation);
        }
    }

    private async Task<string?> ReadAsync(string service, CancellationToken cancellation) =>
        await client.TryReadHealthAsync(service, cancellation) is { } health
            ? HealthNotes.From(health).Rebuild
            : "does not answer";
}
