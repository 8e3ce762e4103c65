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
        if (members.FindShortage(control) is { } note)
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

    private static CampaignGain ComputeGain(ArmSample members, ArmSample control, int digits) => new(
        GroupTotals.Estimate(members, control, Z, 1, digits + 4),
        GroupTotals.Estimate(members, control, Z, members.Count, digits));

    private static CampaignGroup ToGroup(this GroupTotals group) => new(
        group.Customers,
        group.Buyers,
        Math.Round(group.BuyerSample.Mean, 6),
        (long)group.Spent,
        Math.Round(group.SpentSample.Mean, 2),
        (long)group.Net);
}
