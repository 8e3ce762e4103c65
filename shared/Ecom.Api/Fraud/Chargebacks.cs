namespace Ecom.Api.Fraud;

/// <summary>The shop's chargeback rate.</summary>
/// <param name="Months">The months that have payments or chargebacks, oldest first.</param>
public sealed record ChargebackReport(IReadOnlyList<ChargebackMonth> Months);

/// <summary>The chargebacks of one month. They count whether they were won or lost, and once for a payment.</summary>
public sealed record ChargebackMonth
{
    /// <summary>The first day of the month, in the shop's time zone.</summary>
    public required DateOnly Month { get; init; }

    /// <summary>The number of payments that were made in the month, without declined and blocked attempts.</summary>
    public required long Payments { get; init; }

    /// <summary>The number of those payments that have been charged back so far.</summary>
    public required long Chargebacks { get; init; }

    /// <summary>The number of those chargebacks that claim fraud.</summary>
    public required long ForFraud { get; init; }

    /// <summary>The sum of the payments that were charged back, in minor units of the base currency.</summary>
    public required long Amount { get; init; }

    /// <summary>The share of the month's payments that were charged back, or null without payments.</summary>
    public double? Rate => Payments == 0 ? null : (double)Chargebacks / Payments;

    /// <summary>The number of chargebacks that arrived in the month, whenever their payments were made.</summary>
    public required long Received { get; init; }

    /// <summary>The received chargebacks divided by the month's payments, or null without payments.</summary>
    public double? ReceivedRate => Payments == 0 ? null : (double)Received / Payments;
}
