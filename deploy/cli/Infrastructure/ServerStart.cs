namespace Ecom.Cli.Infrastructure;

/// <summary>Waits until a started server responds.</summary>
internal static class ServerStart
{
    // Scanning all processes takes longer than polling the server, so it happens about once a second.
    private const int PollsPerScan = 7;

    // The delay between restarts doubles: a server that is missing for this long has failed four times.
    private const int MaxScansMissing = 6;

    private static readonly TimeSpan _poll = TimeSpan.FromMilliseconds(150);
    private static readonly TimeSpan _timeout = TimeSpan.FromMinutes(5);

    /// <exception cref="SetupException">
    /// The server keeps exiting or does not respond. The message has its last log lines.
    /// </exception>
    public static async Task WaitAsync(
        InstanceDirectory instance,
        string name,
        Func<CancellationToken, Task<bool>> responds,
        CancellationToken cancellation)
    {
        var missing = 0;
        for (var polls = 1; !await responds(cancellation); polls++)
        {
            if (polls * _poll > _timeout)
            {
                throw new SetupException($"{name} does not answer. Its last lines:\n{instance.LogTail(name)}");
            }

            await Task.Delay(_poll, cancellation);
            if (polls % PollsPerScan == 0)
            {
                missing = instance.Processes.Find(name) is null ? missing + 1 : 0;
            }

            if (missing == MaxScansMissing)
            {
                await instance.Processes.StopAsync(name, InstanceProcesses.Kill, TimeSpan.Zero, cancellation);
                throw new SetupException(
                    $"{name} ends as soon as it is started. Its last lines:\n{instance.LogTail(name)}\n"
                    + $"Full log: {instance.GetLogPath(name)}");
            }
        }
    }
}
