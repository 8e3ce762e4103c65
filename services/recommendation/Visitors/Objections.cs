using System.Collections.Concurrent;
using Ecom.Hosting.Jobs;
using Ecom.Recommendation.Products;

namespace Ecom.Recommendation.Visitors;

/// <summary>
/// The customers who object to profiling, and their browsers. They are kept in memory, so that an objection holds
/// whatever Redis contains and while it is unavailable.
/// </summary>
internal sealed class Objections(ObjectionStore store, ILogger<Objections> logger)
    : PollingCache("objections to profiling", TimeSpan.FromSeconds(1), logger)
{
    // A change is stamped before it commits, so each read looks back further than a transaction lasts.
    private static readonly TimeSpan _overlap = TimeSpan.FromSeconds(35);

    private readonly ConcurrentDictionary<ulong, bool> _hashes = [];
    private DateTime? _since;
    private volatile bool _isLoaded;

    public override IReadOnlyList<string> Tables => ["profiling_consents", "identities"];

    /// <summary>Returns the visitor, or null if they object or the objections have not been loaded yet.</summary>
    public string? UnlessObjecting(string? visitor) =>
        visitor is not null && _isLoaded && !_hashes.ContainsKey(IdHash.Compute(visitor)) ? visitor : null;

    protected override async Task RefreshAsync(CancellationToken cancellation)
    {
        var (changes, now) = await store.ReadChangesAsync(_since, cancellation);
        foreach (var (visitor, objects) in changes)
        {
            if (objects)
            {
                _hashes[IdHash.Compute(visitor)] = true;
            }
            else
            {
                _hashes.TryRemove(IdHash.Compute(visitor), out _);
            }
        }

        _since = now - _overlap;
        _isLoaded = true;
    }
}
