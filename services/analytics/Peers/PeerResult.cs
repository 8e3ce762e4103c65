namespace Ecom.Analytics.Peers;

/// <summary>A service that analytics reads from, by its name under <c>Services</c> in the configuration.</summary>
internal enum Peer
{
    Ingestion,
    FeatureStore,
    Training,
    Recommendation,
    Forecasting,
    Profiling,
    Fraud,
}

/// <summary>The result of reading from another service.</summary>
/// <param name="Value">The response, or null if it was not found or the service is unavailable.</param>
/// <param name="Unavailable">The name of the service, such as "fraud", if it gave no usable response.</param>
internal readonly record struct PeerResult<T>(T? Value, string? Unavailable = null)
    where T : class;
