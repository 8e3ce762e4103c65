using Ecom.Hosting.Jobs;
using Microsoft.Extensions.Logging;

namespace Ecom.Storage.Artefacts;

/// <summary>Holds the model that training promoted last in each replica's memory.</summary>
/// <typeparam name="TServed">The model with its version.</typeparam>
public abstract partial class PromotedModel<TServed>(
    string what, ModelTable table, TimeSpan interval, PromotedModelStore store, ArtefactCache cache, ILogger logger)
    : PollingCache(what, interval, logger)
    where TServed : class
{
    private readonly string _what = what;
    private readonly ILogger _logger = logger;
    private volatile TServed? _served;
    private int? _version;

    /// <inheritdoc />
    public sealed override IReadOnlyList<string> Tables => [table.Name];

    /// <summary>Null until the first model is promoted.</summary>
    public TServed? Served => _served;

    /// <summary>Makes a model the served one on all replicas, unless a newer promotion is already stored.</summary>
    public Task PromoteAsync(
        int version, string path, string sha256, DateTimeOffset promotedAt, CancellationToken cancellation) =>
        store.PromoteAsync(table, version, path, sha256, promotedAt, cancellation);

    /// <summary>Reads a version of the model from its artefact.</summary>
    protected abstract TServed Read(int version, Stream artefact);

    /// <inheritdoc />
    protected sealed override async Task RefreshAsync(CancellationToken cancellation)
    {
        if (await store.ReadAsync(table, cancellation) is [var (version, path, sha256)] && version != _version)
        {
            await using var artefact = await cache.OpenAsync(path, sha256, cancellation);
            _served = Read(version, artefact);
            _version = version;
            LogServing(_logger, version, _what);
        }
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "Serving version {Version} of {What}")]
    private static partial void LogServing(ILogger logger, int version, string what);
}
