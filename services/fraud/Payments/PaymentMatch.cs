using Ecom.Contracts.Payments;
using Ecom.Shops.Privacy;

namespace Ecom.Fraud.Payments;

/// <summary>A stored payment that a report may be about.</summary>
internal sealed record PaymentMatch
{
    /// <summary>The reporter of a payment that names none.</summary>
    public const string Checkout = "checkout";

    /// <summary>Starts one of a payment's other ids if that is a second id of its order.</summary>
    public const string OrderIdPrefix = "order-id:";

    /// <summary>How far apart two reports can be if only the buyer connects them.</summary>
    public static readonly TimeSpan BuyerWindow = TimeSpan.FromMinutes(15);

    private static readonly TimeSpan _orderWindow = TimeSpan.FromDays(1);
    private static readonly TimeSpan _clockTolerance = TimeSpan.FromSeconds(2);

    /// <summary>The index of the report among those that were looked up together.</summary>
    public int Report { get; init; }

    public required string PaymentId { get; init; }

    public string[] OtherIds { get; init; } = [];

    public string[] Reporters { get; init; } = [Checkout];

    public string? OrderId { get; init; }

    public required long Amount { get; init; }

    public required string Currency { get; init; }

    public string? CardHash { get; init; }

    public string? EmailHash { get; init; }

    public bool? Succeeded { get; init; }

    public bool WasBlocked { get; init; }

    public required DateTimeOffset AttemptedAt { get; init; }

    /// <summary>Returns the payment that a report is about, or null if it is a new attempt.</summary>
    public static PaymentMatch? Choose(PaymentAttempted report, IEnumerable<PaymentMatch> candidates) => candidates
        .Where(one => one.HasId(report.PaymentId) || (one.CanBe(report) && (one.SharesId(report) || one.Fits(report))))
        .MaxBy(one => (
            one.PaymentId == report.PaymentId,
            one.HasId(report.PaymentId),
            one.SharesId(report),
            one.OrderId is not null && one.OrderId == report.OrderId,
            one.Succeeded is not null && one.Succeeded == report.Succeeded,
            !one.WasBlocked,
            -one.GetDistance(report)));

    /// <summary>Returns the ids that a payment has for its order.</summary>
    public static string[] GetOrderIds(string? orderId, IEnumerable<string>? otherIds) =>
    [
        .. orderId is null ? [] : new[] { orderId.TrimStart('#') },
        .. from id in otherIds ?? []
           where id.StartsWith(OrderIdPrefix, StringComparison.Ordinal)
           select id[OrderIdPrefix.Length..],
    ];

    private bool HasId(string id) => PaymentId == id || OtherIds.Contains(id);

    private bool SharesId(PaymentAttempted report) => report.OtherIds?.Any(HasId) == true;

    // A system reports each attempt under one id, so its second id is a second attempt.
    private bool CanBe(PaymentAttempted report)
    {
        var hasOtherOutcome = Succeeded is not null && Succeeded == !report.Succeeded;
        var isNewReporter = !Reporters.Contains(report.ReportedBy ?? Checkout);
        var isNamedByCheckout = report.ReportedBy is null && report.OtherIds?.Contains(PaymentId) == true;
        var isConfirmedByShop =
            report is { ReportedBy: "shop", Succeeded: true } && report.OrderId == OrderId && SharesId(report);
        return !hasOtherOutcome && (isNewReporter || isNamedByCheckout || isConfirmedByShop);
    }

    private bool Fits(PaymentAttempted report)
    {
        var (known, reported) = (GetOrderIds(OrderId, OtherIds), GetOrderIds(report.OrderId, report.OtherIds));
        bool? isSameOrder = known is [] || reported is [] ? null : known.Intersect(reported).Any();

        // A shop has its own fingerprints, and a masked number is none, so neither proves a different card.
        var hasShopsCard = report.ReportedBy == "shop" || Reporters is ["shop", ..]
            || PersonalData.IsWeakCard(CardHash) != PersonalData.IsWeakCard(report.CardHash);
        var isSameCard = hasShopsCard && CardHash != report.CardHash ? null : Compare(CardHash, report.CardHash);
        var isSameBuyer = isSameCard ?? Compare(EmailHash, report.EmailHash) ?? false;

        // A checkout asks before it charges, so it cannot mean an attempt that is over. But an order is paid only once.
        var isLaterAttempt = report is { ReportedBy: null, Succeeded: null } && Succeeded is { } isPaid
            && report.AttemptedAt > AttemptedAt + _clockTolerance && !(isPaid && isSameOrder == true);
        return (Amount, Currency) == (report.Amount.Amount, report.Amount.Currency) && isSameCard != false
            && (isSameOrder ?? isSameBuyer) && !isLaterAttempt
            && GetDistance(report) <= (isSameOrder is null ? BuyerWindow : _orderWindow);

        static bool? Compare(string? one, string? other) => one is null || other is null ? null : one == other;
    }

    private TimeSpan GetDistance(PaymentAttempted report) => (AttemptedAt - report.AttemptedAt).Duration();
}
