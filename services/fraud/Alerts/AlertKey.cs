using System.Globalization;
using Ecom.Contracts.Fraud;
using Ecom.Contracts.Payments;
using Ecom.Features;
using Ecom.Fraud.Decisions;

namespace Ecom.Fraud.Alerts;

/// <summary>
/// Builds the key that groups payments into one alert: the leading reason and the entity it refers to.
/// </summary>
internal static class AlertKey
{
    // Used when there is no reason, so the score alone decided.
    private const string NoReason = "score";

    // All model reasons share one code, whichever feature contributed most.
    private const string Model = "model";

    private static readonly EntityKind[] _kinds =
        [EntityKind.Customer, EntityKind.Card, EntityKind.Device, EntityKind.Ip];

    private static readonly EntityKind[] _sharedKinds = [EntityKind.IpNetwork, EntityKind.Address, EntityKind.Shop];

    /// <summary>Returns the entity and leading reason of a payment, such as "device:d-7|device_ring".</summary>
    /// <remarks>Falls back to another entity if that one is missing, and to the payment id if there is none.</remarks>
    public static string GetBase(
        PaymentAttempted payment, IReadOnlyList<FraudReason> reasons, IReadOnlyDictionary<string, EntityKind> entities)
    {
        var code = reasons.Count == 0 ? NoReason
            : reasons[0].Code.StartsWith(ModelReasons.Prefix, StringComparison.Ordinal) ? Model
            : reasons[0].Code;
        var preferred = entities.TryGetValue(code, out var configured) ? configured : GetKind(code);
        foreach (var kind in _kinds.Prepend(preferred))
        {
            if (GetId(payment, kind) is { } id)
            {
                return $"{kind.ToString().ToLowerInvariant()}:{id}|{code}";
            }
        }

        return $"payment:{payment.PaymentId}|{code}";
    }

    /// <summary>
    /// Returns the key of a ring's alert, which groups the ring's payments regardless of their reasons.
    /// </summary>
    public static string ForRing(Guid ringId) => $"ring:{ringId}|campaign";

    /// <summary>Returns the key of the alert for a surge of unrelated payments with the same leading reason.</summary>
    public static string ForSurge(string code) => $"shop:{ShopEvent.Shop}|{code}";

    /// <summary>
    /// Returns whether the key's entity (network, address or shop) links different customers over hours or days.
    /// </summary>
    public static bool IsSharedEntity(string dedupBase) =>
        _sharedKinds.Any(kind => dedupBase.StartsWith($"{kind}:", StringComparison.OrdinalIgnoreCase));

    /// <summary>Returns the public key, which includes the start of the window.</summary>
    public static string Create(string dedupBase, DateTimeOffset windowStart) => string.Create(
        CultureInfo.InvariantCulture, $"{dedupBase}|{windowStart.ToUniversalTime():yyyy-MM-ddTHH:mm:ss.FFFZ}");

    private static EntityKind GetKind(string code)
    {
        var word = code.Split('_')[0];
        return _kinds.FirstOrDefault(
            kind => kind.ToString().Equals(word, StringComparison.OrdinalIgnoreCase), EntityKind.Customer);
    }

    private static string? GetId(PaymentAttempted payment, EntityKind kind) => kind switch
    {
        EntityKind.Customer => payment.CustomerId ?? payment.AnonymousId,
        EntityKind.Card => payment.CardHash,
        EntityKind.Device => payment.Source.DeviceId,
        EntityKind.Ip => payment.Source.IpHash,
        EntityKind.IpNetwork => payment.Source.IpNetworkHash,
        EntityKind.Address => payment.ShippingAddressHash ?? payment.BillingAddressHash,
        EntityKind.Shop => ShopEvent.Shop,
        _ => null,
    };
}
