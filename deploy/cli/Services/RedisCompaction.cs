using System.Globalization;
using StackExchange.Redis;

namespace Ecom.Cli.Services;

/// <summary>
/// Rewrites Redis' append-only file as a snapshot before a planned stop. Redis keeps serving during the rewrite, and
/// loads a snapshot several times faster than it replays commands.
/// </summary>
internal static class RedisCompaction
{
    // Below this size, replaying takes at most about a quarter of a second.
    private const long MinBytes = 8 * 1024 * 1024;
    private static readonly TimeSpan _timeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan _interval = TimeSpan.FromMilliseconds(100);

    /// <summary>Waits half a minute at most. A failure is reported, and only makes the next start slower.</summary>
    public static async Task RunAsync(string configuration, Action<string> report, CancellationToken cancellation)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(_timeout);
        try
        {
            await using var redis = await ConnectionMultiplexer.ConnectAsync(configuration + ",allowAdmin=true");
            var server = redis.GetServers()[0];
            var file = await AwaitRewriteAsync(server, limit.Token);
            if (Bytes(file, "aof_current_size") - Bytes(file, "aof_base_size") < MinBytes)
            {
                return;
            }

            report("redis compacts its file for a quick start; the services stay available");
            await server.SaveAsync(SaveType.BackgroundRewriteAppendOnlyFile);
            if ((await AwaitRewriteAsync(server, limit.Token))["aof_last_bgrewrite_status"] != "ok")
            {
                report(Failure("see ./ecom logs redis"));
            }
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            report(Failure($"it took more than {_timeout.TotalSeconds:0} s"));
        }
        catch (Exception failure) when (failure is RedisException or TimeoutException)
        {
            report(Failure("see ./ecom logs redis"));
        }
    }

    private static string Failure(string detail) =>
        $"redis did not compact its file, so its next start may take longer: {detail}";

    private static long Bytes(Dictionary<string, string> file, string name) =>
        long.Parse(file.GetValueOrDefault(name, "0"), CultureInfo.InvariantCulture);

    private static async Task<Dictionary<string, string>> AwaitRewriteAsync(
        IServer server, CancellationToken cancellation)
    {
        while (true)
        {
            var file = (await server.InfoAsync("persistence"))[0].ToDictionary();
            if ((file["aof_rewrite_in_progress"], file["aof_rewrite_scheduled"]) is ("0", "0"))
            {
                return file;
            }

            await Task.Delay(_interval, cancellation);
        }
    }
}
