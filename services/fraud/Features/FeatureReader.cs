using Ecom.Features;
using Ecom.Features.Online;
using Ecom.Features.Payments;
using Ecom.Fraud.Rings;
using Ecom.OnlineState;
using Ecom.Shops;
using Ecom.Storage.Redis;

namespace Ecom.Fraud.Features;

/// <summary>Reads the state of entities from Redis and computes the feature vectors of payments from it.</summary>
internal sealed class FeatureReader(
    OnlineFeatures online,
    Generations generations,
    RedisEpoch epochs,
    RedisCircuitBreaker circuit,
    RingStore rings,
    CountryTable countries,
    CurrentBaselines baselines,
    Shop shop)
{
    private static readonly HashSet<string> _fraudFeatures =
    [
        .. from identifier in new[] { "card", "customer", "mailbox", "email", "phone", "device", "address" }
           from feature in new[] { "known_frauds", "fraud_age_days", "frauds_30d" }
           select $"{identifier}_{feature}",
    ];

    private readonly EventCounts _events = new(online.Set);

    /// <summary>Reads entities from the active generation in one round trip.</summary>
    /// <returns>The state of each entity, and whether Redis has lost nothing of that generation.</returns>
    public async Task<(Dictionary<EntityKey, EntityState> States, bool IsIntact)> ReadAsync(
        EntityKey[] all, CancellationToken cancellation)
    {
        circuit.ThrowIfOpen();
        var active = generations.Active;
        var store = online.InGeneration(active.Number);
        var epoch = Task.FromResult<string?>(null);
        var read = await store.ReadAsync(all, cancellation, batch => epoch = epochs.ReadAsync(batch));
        var states = all.Zip(read).ToDictionary();
        var seen = await epoch ?? await epochs.TryReadAsync();

        // Checked after the read: an epoch never returns, so if it is still the generation's, nothing was lost before.
        return (states, !active.IsLost && seen is not null && active.Epoch == seen);
    }

    /// <summary>Computes a payment's vector from the states of its entities before the payment.</summary>
    public NamedVector CreateVector(
        ShopEvent payment, IReadOnlyList<EntityState> states, RingPlan? ring, RecentAmountQuery? recent = null)
    {
        var usual = recent?.Complete(baselines.Value) ?? baselines.Value;
        return _events.AddTo(
            PaymentVector.Compute(payment, states, rings.GetFeatures(ring), countries, shop.TimeZone, usual),
            payment,
            states);
    }

    /// <summary>Computes a vector without Redis. Features of events other than frauds are missing, not zero.</summary>
    public NamedVector CreateVectorWithoutHistory(
        ShopEvent payment, Dictionary<EntityKey, EntityState> frauds, RingPlan? ring, RecentAmountQuery? recent)
    {
        var vector = CreateVector(
            payment, [.. PaymentVector.GetEntities(payment).Select(key => frauds[key])], ring, recent);
        var values = vector.Select(one =>
            PaymentVector.KnownWithoutHistory.Contains(one.Key) || _fraudFeatures.Contains(one.Key) ? one.Value : null);
        return new NamedVector(vector.Names, [.. values.Select(value => value ?? double.NaN)]);
    }
}
