using System.Diagnostics.Metrics;
using Ecom.Hosting.Jobs;
using Ecom.Storage.Redis;
using Microsoft.Extensions.Logging;
using Npgsql;

namespace Ecom.OnlineState;

/// <summary>
/// Refreshes each replica's view of the generations and detects when Redis has lost their data. The first read
/// completes before any message is consumed.
/// </summary>
/// <param name="generations">The generations.</param>
/// <param name="epochs">Detects data loss in Redis.</param>
/// <param name="definitions">
/// The version of the service's definitions. A changed version starts a new generation.
/// </param>
/// <param name="logger">The logger.</param>
public sealed partial class GenerationWatch(
    Generations generations, RedisEpoch epochs, string definitions, ILogger<GenerationWatch> logger)
    : PollingCache("the generations", TimeSpan.FromSeconds(1), logger)
{
    private static readonly Meter _meter = new("Ecom.Redis");
    private static readonly Counter<long> _losses = _meter.CreateCounter<long>(
        "ecom.redis.losses", "{loss}", "Redis restarts and losses, as seen by the feature store and fraud.");

    /// <summary>Raised on the replica that detects a loss.</summary>
    internal event Action? Lost;

    /// <inheritdoc />
    public override IReadOnlyList<string> Tables => ["generations"];

    /// <summary>Version of the definitions that the service has.</summary>
    public string Definitions => definitions;

    /// <inheritdoc />
    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        var epoch = await epochs.TryReadAsync();
        await generations.EnsureFirstAsync(definitions, epoch, cancellationToken);
        var newest = (await generations.ListAsync(cancellationToken))[0];
        if (newest.Definitions != definitions)
        {
            // Otherwise an interrupted rebuild would resume with half of its data built from the old definitions.
            await generations.AbandonAsync(newest.Number, cancellationToken);
            await generations.BeginAsync(definitions, epoch, verify: 0, cancellationToken);
            LogChanged(newest.Definitions, definitions);
        }

        await generations.RefreshAsync(cancellationToken);
        await base.StartAsync(cancellationToken);
    }

    /// <inheritdoc />
    protected override async Task RefreshAsync(CancellationToken cancellation)
    {
        try
        {
            await generations.RefreshAsync(cancellation);
        }
        catch (NpgsqlException)
        {
            // The replica keeps responding without PostgreSQL, so it must still notice a loss.
            if (await epochs.TryReadAsync() is { } current && current != generations.Active.Epoch)
            {
                generations.MarkLostInMemory();
            }

            throw;
        }

        // The other jobs wait for these generations to reach an age.
        if (generations.Building is not null || generations.Retired.Count > 0)
        {
            RunAgain();
        }

        if (await epochs.TryReadAsync() is not { } epoch)
        {
            return;
        }

        if (await generations.ApplyEpochAsync(epoch, cancellation))
        {
            _losses.Add(1);
            LogLost(generations.Active.Number);
            Lost?.Invoke();
        }
    }

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "Definitions changed from {Old} to {New}: building a new generation")]
    private partial void LogChanged(string old, string @new);

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "Redis restarted or lost data: responses are degraded until generation {Generation} is recovered")]
    private partial void LogLost(int generation);
}
