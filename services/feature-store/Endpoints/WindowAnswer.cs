using Ecom.Features;

namespace Ecom.FeatureStore.Endpoints;

/// <summary>One feature: the definition at one window, held in tiles of one length.</summary>
/// <param name="Name">The feature's name.</param>
/// <param name="WindowSeconds">The length of the window in seconds.</param>
/// <param name="Tile">The length of the time buckets in which events are aggregated.</param>
internal sealed record WindowAnswer(string Name, double WindowSeconds, TileLevel Tile);
