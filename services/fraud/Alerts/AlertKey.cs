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

    // With fewer points, a reason only adds to others and often matches by chance.
    private const double MinStrongPoints = 3;

    private static readonly string[] _kinds = ["customer", "card", "device", "ip"];
    private static readonly string[] _sharedKinds = ["ipnetwork", "address", "shop"];

    /// <summary>Returns the entity and leading reason of a payment, such as "device:d-7|device_ring".</summary>
    /// <remarks>Falls back to another entity if that one is missing, and to the payment id if there is none.</remarks>
    public static string GetBase(
        PaymentAttempted payment,
        IReadOnlyList<FraudReason> reasons,
        IReadOnlyDictionary<string, EntityKind> entities,
        bool isSpecific = false)
    {
        var code = reasons.Count == 0 ? NoReason
            : reasons[0].Code.StartsWith(ModelReasons.Prefix, StringComparison.Ordinal) ? Model
            : reasons[0].Code;

        // A rule about the whole shop also flags bystanders. With alerts of their own, they can be decided one by one.
        var named = code is NoReason or Model ? null : FindKind(reasons[0], entities);
        var preferred = named is null or "shop" || (IsBroad(named) && !IsStrong(reasons[0]))
            ? FindConfigured(code, entities)
            : named;
        preferred = isSpecific && IsBroad(preferred) ? null : preferred;
        foreach (var kind in _kinds.Prepend(preferred ?? _kinds[0]))
        {
            if (GetId(payment, kind) is { } id)
            {
                return $"{kind}:{id}|{code}";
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

    /// <summary>Returns whether a kind of entity, or that of a key, is one that unrelated attacks share.</summary>
    public static bool IsBroad(string? kindOrKey) => kindOrKey?.Split(':')[0] is "ipnetwork" or "bin" or "shop";

    /// <summary>Returns whether a reason is a rule that could nearly hold a payment alone.</summary>
    public static bool IsStrong(FraudReason reason) =>
        !ModelReasons.Includes(reason) && reason.Contribution is null or >= MinStrongPoints;

    /// <summary>Returns the public key, which includes the start of the window.</summary>
    public static string Create(string dedupBase, DateTimeOffset windowStart) => string.Create(
        CultureInfo.InvariantCulture, $"{dedupBase}|{windowStart.ToUniversalTime():yyyy-MM-ddTHH:mm:ss.FFFZ}");

    /// <summary>Returns the kind of entity that a reason is about, or null if its code names none.</summary>
    public static string? FindKind(FraudReason reason, IReadOnlyDictionary<string, EntityKind> entities) =>
        FindConfigured(reason.Code, entities)
        ?? reason.Code.Split('_') switch
        {
            ["card", "bin" or "range", ..] => "bin",
            ["address", "check", ..] or ["email", "domain", ..] => null,
            [("customer" or "card" or "device" or "ip" or "email" or "phone" or "address" or "bin") and var kind, ..] =>
                kind,
            ["mailbox" or "buyer", ..] => "email",
            ["network", ..] => "ipnetwork",

            // A rule without points needs a setting to be shop-wide, because teams also start their own codes so.
            ["shop", ..] when reason.Contribution is not null => "shop",
            _ => null,
        };

    public static string? GetId(PaymentAttempted payment, string kind) => kind switch
    {
        "customer" => payment.CustomerId ?? payment.AnonymousId,
        "card" => payment.CardHash,
        "email" => payment.MailboxHash ?? payment.EmailHash,
        "phone" => payment.PhoneHash,
        "device" => payment.Source.DeviceId,
        "ip" => payment.Source.IpHash,
        "ipnetwork" => payment.Source.IpNetworkHash,
        "bin" => payment.CardBin is { Length: > 6 } digits ? digits[..6] : payment.CardBin,
        "address" => payment.NormalizedShippingAddressHash ?? payment.ShippingAddressHash
            ?? payment.NormalizedBillingAddressHash ?? payment.BillingAddressHash,
        "shop" => ShopEvent.Shop,
        _ => null,
    };

    private static string? FindConfigured(string code, IReadOnlyDictionary<string, EntityKind> entities) =>
        entities.TryGetValue(code, out var kind) ? kind.ToString().ToLowerInvariant() : null;
}
