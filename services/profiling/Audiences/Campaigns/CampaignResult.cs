using Ecom.Algorithms.Evaluation;

namespace Ecom.Profiling.Audiences.Campaigns;

/// <summary>What both groups of a campaign ordered in its window, and the difference.</summary>
internal sealed record CampaignResult
{
    /// <summary>Each of the two intervals has 97.5 %, so that both hold together with at least 95 %.</summary>
    internal const double Z = 2.2414;

    /// <summary>Everyone who was meant to get the message, whether or not it reached them.</summary>
    public required CampaignGroup Members { get; init; }

    public required CampaignGroup Control { get; init; }

    /// <summary>One of gain, loss, mixed, no_clear_effect and too_few. Null unless the campaign has finished.</summary>
    public string? Verdict { get; init; }

    /// <summary>The result in words.</summary>
    public required string Summary { get; init; }

    /// <summary>The extra buyers. Null until the window ends, or with too few customers or buyers.</summary>
    public CampaignGain? Buyers { get; init; }

    /// <summary>The extra net sales in minor units of the base currency. Null whenever buyers is.</summary>
    public CampaignGain? Sales { get; init; }

    public static CampaignResult Compute(GroupTotals members, GroupTotals control, string status)
    {
        var result = new CampaignResult
        {
            Members = members.ToGroup(),
            Control = control.ToGroup(),
            Summary = "The gain is shown when the window ends, because early differences are often chance.",
        };
        if (status is not (Campaign.Finished or Campaign.Cancelled))
        {
            return result;
        }

        var isFinished = status == Campaign.Finished;
        if (GroupSizes.FindShortage(members.Customers, control.Customers, members.Buyers + control.Buyers) is { } note)
        {
            return result with { Verdict = isFinished ? "too_few" : null, Summary = note };
        }

        var buyers = CampaignGain.Compute(members.BuyerSample, control.BuyerSample, digits: 1);
        var sales = CampaignGain.Compute(members.SalesSample, control.SalesSample, digits: 0);
        var (verdict, summary) = isFinished
            ? Judge(buyers.Total.Sign, sales.Total.Sign)
            : (null, "The campaign was cancelled, so it has no verdict. The figures cover the time until then.");
        return result with { Buyers = buyers, Sales = sales, Verdict = verdict, Summary = summary };
    }

    private static (string? Verdict, string Summary) Judge(int buyers, int sales) => (buyers, sales) switch
    {
        (1, 1) => ("gain", "The campaign brought more buyers and more sales."),
        (1, 0) => ("gain", "The campaign brought more buyers. The difference in sales may be chance."),
        (0, 1) => ("gain", "The campaign brought more sales. The difference in buyers may be chance."),
        (-1, -1) => ("loss", "The campaign lost buyers and sales."),
        (-1, 0) => ("loss", "The campaign lost buyers. The difference in sales may be chance."),
        (0, -1) => ("loss", "The campaign lost sales. The difference in buyers may be chance."),
        (1, -1) => ("mixed", "The campaign brought more buyers, but lost sales."),
        (-1, 1) => ("mixed", "The campaign brought more sales, but lost buyers."),
        _ => ("no_clear_effect", "The differences may be chance. The intervals show how large an effect could be."),
    };
}

/// <summary>The stored sums of a group. Squares is the sum of each customer's squared net sales.</summary>
internal sealed record GroupTotals(int Customers, int Buyers, double Spent, double Squares)
{
    /// <summary>The net sales. Results of earlier releases have only the spend.</summary>
    public double? Net { get; init; }

    public ArmSample BuyerSample => ArmSample.FromSums(Customers, Buyers, Buyers);

    public ArmSample SalesSample => ArmSample.FromSums(Customers, Net ?? Spent, Squares);

    public CampaignGroup ToGroup() => new(
        Customers,
        Buyers,
        Math.Round(BuyerSample.Mean, 6),
        (long)Spent,
        Math.Round(Spent / Math.Max(1, Customers), 2),
        (long)(Net ?? Spent));
}

/// <summary>What a group ordered in the window.</summary>
/// <param name="Customers">The number of customers.</param>
/// <param name="Buyers">The number of them with an order that was not cancelled.</param>
/// <param name="BuyerRate">The share of buyers, from 0 to 1.</param>
/// <param name="Spent">Their orders less refunds and disputes, in minor units of the base currency.</param>
/// <param name="SpentEach">That amount per customer, in minor units.</param>
/// <param name="NetSales">What they spent without tax, shipping and gift cards, in minor units.</param>
internal sealed record CampaignGroup(
    int Customers, int Buyers, double BuyerRate, long Spent, double SpentEach, long NetSales);

/// <summary>The difference between the members and the control group. A loss is negative.</summary>
internal sealed record CampaignGain(GainEstimate PerMember, GainEstimate Total)
{
    public static CampaignGain Compute(ArmSample members, ArmSample control, int digits)
    {
        var value = members.Mean - control.Mean;
        var margin = CampaignResult.Z * Math.Sqrt(ArmSample.VarianceOfDifference(members, control));
        return new CampaignGain(Scale(1, digits + 4), Scale(members.Count, digits));

        // Adding zero turns a rounded -0 into 0.
        GainEstimate Scale(long count, int places) => new(
            Math.Round(count * value, places) + 0,
            Math.Round(count * (value - margin), places, MidpointRounding.ToNegativeInfinity) + 0,
            Math.Round(count * (value + margin), places, MidpointRounding.ToPositiveInfinity) + 0);
    }
}

/// <summary>An estimate. The intervals of buyers and sales hold together with 95% confidence.</summary>
/// <param name="Value">The estimate, in buyers or minor units.</param>
/// <param name="Low">The lower bound of its interval.</param>
/// <param name="High">The upper bound of its interval.</param>
internal sealed record GainEstimate(double Value, double Low, double High)
{
    internal int Sign => Low > 0 ? 1 : High < 0 ? -1 : 0;
}
