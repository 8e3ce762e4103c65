using Ecom.Cli.Demo;
using Ecom.Cli.Services;

namespace Ecom.Cli.Backup;

/// <summary>Waits while services recover from a restore or rebuild their state.</summary>
internal sealed class RebuildWaiter(SystemClient client, TimeSpan poll)
{
    // Recommendation never finishes without its model. All services serve requests in the meantime.
    private const int MaxPollsWithoutProgress = 150;

    // A running shop always has a few messages in flight.
    private const int MaxUsualBacklog = 100;

    /// <summary>Waits until the services that are ready have what a comparison with the event log needs.</summary>
    public async Task WaitForRecoveryAsync(Action<string> report, CancellationToken cancellation)
    {
        await WaitIfReadyAsync("ingestion", ReadAsync);
        await WaitForBacklogAsync(report, cancellation);
        foreach (var service in Rebuild.Comparable)
        {
            await WaitIfReadyAsync(service, ReadLossAsync);
        }

        await WaitIfReadyAsync("profiling", ReadAsync);
        await WaitIfReadyAsync("analytics", ReadAsync);

        async Task WaitIfReadyAsync(string service, Func<string, CancellationToken, Task<string?>> read)
        {
            if (await client.IsReadyAsync(service, cancellation))
            {
                await WaitAsync(service, read, report, cancellation);
            }
        }
    }

    /// <summary>Waits until recommendation's lists, the profiles and the history of analytics are complete.</summary>
    public async Task WaitAsync(Action<string> report, CancellationToken cancellation)
    {
        foreach (var service in Rebuild.Services.Except(Rebuild.Comparable).Append("analytics"))
        {
            await WaitAsync(service, ReadAsync, report, cancellation);
        }
    }

    private async Task WaitAsync(
        string service,
        Func<string, CancellationToken, Task<string?>> read,
        Action<string> report,
        CancellationToken cancellation)
    {
        var (last, unchanged) = ("", 0);
        while (await read(service, cancellation) is { } progress)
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

    private async Task WaitForBacklogAsync(Action<string> report, CancellationToken cancellation)
    {
        var (lowest, stalled) = (long.MaxValue, 0);
        while (stalled < MaxPollsWithoutProgress
            && await new Backlog(client).CountAsync(cancellation) is > MaxUsualBacklog and var left)
        {
            report($"{left:N0} messages are in flight");
            (lowest, stalled) = left < lowest ? (left, 0) : (lowest, stalled + 1);
            await Task.Delay(poll, cancellation);
        }
    }

    private async Task<string?> ReadLossAsync(string service, CancellationToken cancellation) =>
        (await client.GetAsync(service, "/v1/generations", cancellation)).Rows()
            .Any(generation => (string?)generation["state"] == "active" && generation["lostAt"] is null)
            ? null
            : await ReadAsync(service, cancellation) ?? "waiting for its state in Redis";

    private async Task<string?> ReadAsync(string service, CancellationToken cancellation) =>
        await client.TryReadHealthAsync(service, cancellation) is { } health
            ? HealthNotes.From(health).Rebuild
            : "does not answer";
}
