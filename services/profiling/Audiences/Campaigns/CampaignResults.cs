using Ecom.Algorithms.Evaluation;

namespace Ecom.Profiling.Audiences.Campaigns;

/// <summary>Compares a campaign's members with its control group.</summary>
internal static class CampaignResults
{
    /// <summary>Each of the two intervals has 97.5 %, so that both hold together with at least 95 %.</summary>
    internal const double Z = 2.2414;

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

        var buyers = ComputeGain(members.BuyerSample, control.BuyerSample, digits: 1);
        var sales = ComputeGain(members.SalesSample, control.SalesSample, digits: 0);
        var (verdict, summary) = isFinished
            ? Judge(GetSign(buyers.Total), GetSign(sales.Total))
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

    private static int GetSign(GainEstimate gain) => gain.Low > 0 ? 1 : gain.High < 0 ? -1 : 0;

    private static CampaignGain ComputeGain(ArmSample members, ArmSample control, int digits)
    {
        var value = members.Mean - control.Mean;
        var margin = Z * Math.Sqrt(ArmSample.VarianceOfDifference(members, control));
        return new CampaignGain(Scale(1, digits + 4), Scale(members.Count, digits));

        // Adding zero turns a rounded -0 into 0.
        GainEstimate Scale(long count, int places) => new(
            Math.Round(count * value, places) + 0,
            Math.Round(count * (value - margin), places, MidpointRounding.ToNegativeInfinity) + 0,
            Math.Round(count * (value + margin), places, MidpointRounding.ToPositiveInfinity) + 0);
    }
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
