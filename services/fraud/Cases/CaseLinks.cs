using Ecom.Contracts.Fraud;
using Ecom.Contracts.Payments;
using Ecom.Features;
using Ecom.Fraud.Alerts;
using Ecom.Fraud.Decisions;

namespace Ecom.Fraud.Cases;

/// <summary>Something that a flagged payment can have in common with others.</summary>
/// <param name="Kind">The kind of identifier, or "reason".</param>
/// <param name="Value">The identifier, or the reason's code.</param>
/// <param name="IsCause">Whether the payment was flagged because of it.</param>
/// <param name="IsStrong">Whether a strong reason is about it.</param>
internal sealed record CaseLink(string Kind, string Value, bool IsCause, bool IsStrong = false)
{
    public string Key => $"{Kind}:{Value}";

    /// <summary>Whether strangers commonly share it, so that it links payments only if it is a cause.</summary>
    public bool IsPublic => Kind is "address" or "ip" or "ipnetwork" or "bin";

    public bool IsBroad => AlertKey.IsBroad(Kind);
}

/// <summary>The links through which a flagged payment may belong to the same attack as others.</summary>
/// <param name="Identifiers">Its identifiers, most personal first.</param>
/// <param name="Reasons">Its main reasons, of which the leading one is the cause.</param>
/// <param name="ShopWide">Its link if it was flagged because of the whole shop's traffic.</param>
/// <param name="Lead">The kind of entity that its first strong reason is about, or null if none names one.</param>
internal sealed record CaseLinks(CaseLink[] Identifiers, CaseLink[] Reasons, CaseLink? ShopWide, string? Lead)
{
    private static readonly string[] _kinds =
        ["customer", "card", "email", "phone", "device", "address", "ip", "ipnetwork", "bin"];

    /// <summary>The link between the payments of an attack that reuses no identifier.</summary>
    public static CaseLink Shop { get; } = new("shop", ShopEvent.Shop, true);

    public bool HasSpecificLead => Lead is not null && !AlertKey.IsBroad(Lead);

    /// <summary>Whether it was flagged for the traffic of its IP address, network, card range or shop.</summary>
    public bool IsAboutManyBuyers =>
        ShopWide is not null || Identifiers.Any(link => link.IsStrong && (link.IsBroad || link.Kind == "ip"));

    public static CaseLinks From(
        PaymentAttempted payment, IReadOnlyList<FraudReason> reasons, IReadOnlyDictionary<string, EntityKind> entities)
    {
        FraudReason[] main = [.. reasons.Where(IsMain)];
        var causes = (
            from reason in main
            let kind = AlertKey.FindKind(reason, entities)
            where kind is not null
            select (Kind: kind, Reason: reason)).ToArray();
        string[] strong = [.. causes.Where(one => AlertKey.IsStrong(one.Reason)).Select(one => one.Kind)];

        // A buyer whom a shop-wide rule only tipped over is a stranger to the attack.
        var isShopWide = causes is [("shop", _), ..] && (strong.Contains(Shop.Kind) || payment.Succeeded == false);
        return new CaseLinks(
            [
                .. from kind in _kinds
                   let id = AlertKey.GetId(payment, kind)
                   where id is not null
                   select new CaseLink(kind, id, causes.Any(one => one.Kind == kind), strong.Contains(kind)),
            ],
            [
                .. main.Where(reason => !reason.Code.Contains(':', StringComparison.Ordinal))
                    .Select(reason => new CaseLink("reason", reason.Code, reason == main[0])),
            ],
            isShopWide ? Shop : null,
            strong.FirstOrDefault());

        // During an attack, every payment gets a few points for it. Those must not pull bystanders into its case.
        // The model's reasons describe what is unusual about a payment, and not what it has in common with others.
        bool IsMain(FraudReason reason) => !ModelReasons.Includes(reason)
            && (reason.Contribution is not { } points
                || (points > 0 && !reasons.Any(other => other.Contribution > 2 * points)));
    }
}
