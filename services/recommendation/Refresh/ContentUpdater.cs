using System.Diagnostics;
using Ecom.Hosting.Jobs;
using Ecom.Recommendation.Lists.Content;
using Ecom.Recommendation.Products;

namespace Ecom.Recommendation.Refresh;

/// <summary>Updates the content lists when the catalogue or the model changes.</summary>
internal sealed class ContentUpdater(
    ContentLists content, Catalogue catalogue, CurrentModel current, TimeProvider clock, ILogger<ContentUpdater> logger)
    : PollingCache("the product index", TimeSpan.FromMilliseconds(300), logger)
{
    // A catalogue that changes constantly gets a small share of a core, but is never more than seconds behind.
    private const int PauseFactor = 20;
    private static readonly TimeSpan _maxPause = TimeSpan.FromSeconds(3);

    // Popularity and availability change without a change of the catalogue.
    private static readonly TimeSpan _maxAge = TimeSpan.FromSeconds(15);

    private (int Version, long? Generation, long Period) _inputs;

    public override IReadOnlyList<string> Tables => ["products", "generations", "product_days"];

    protected override Task RefreshAsync(CancellationToken cancellation)
    {
        var (model, now, started) = (current.Served, clock.GetUtcNow(), Stopwatch.GetTimestamp());
        var inputs = (catalogue.Version, model?.Generation.Number, now.UtcTicks / _maxAge.Ticks);
        if (inputs != _inputs)
        {
            content.Update(model, now);
            _inputs = inputs;
            var pause = PauseFactor * Stopwatch.GetElapsedTime(started);
            Pause(pause < _maxPause ? pause : _maxPause);
        }

        return Task.CompletedTask;
    }
}
