using Ecom.Algorithms.Evaluation;

namespace Ecom.Profiling.Audiences.Campaigns;

/// <summary>Works out whether an audience is large enough to show an effect with a power of 80%.</summary>
internal static class SizeChecks
{
    // The standard normal quantile of that power.
    private const double Z80 = 0.8416;

    public static SizeCheck Compute(long customers, double share, double rate, string source, double lift)
    {
        lift = Math.Min(lift, (1 / rate) - 1);
        var needed = GetNeeded(share, rate, lift);
        var enoughPercent = Enumerable.Range(1, 10).Select(step => step * 5)
            .FirstOrDefault(percent => GetNeeded(percent / 100.0, rate, lift) <= customers);
        return new SizeCheck
        {
            Customers = customers,
            BuyerRate = Math.Round(rate, 6),
            BuyerRateSource = source,
            ExpectedLift = Math.Round(lift, 6),
            MinDetectableLift = FindMinLift(customers, share, rate),
            NeededCustomers = needed,
            Summary = customers >= needed
                ? $"The audience is large enough to show {lift:0%} more buyers."
                : $"The audience is too small to show {lift:0%} more buyers: it has {customers:N0} of the {needed:N0} "
                    + "customers needed. " + (enoughPercent > 0
                        ? $"A control group of {enoughPercent}% would be enough."
                        : customers * share < GroupSizes.MinCustomers
                        ? $"Expect no result, because the control group needs {GroupSizes.MinCustomers} customers."
                        : "You can still send the campaign, but its result may be inconclusive."),
        };
    }

    private static long GetNeeded(double share, double rate, double lift)
    {
        // The variance falls in proportion to the size, so any size serves as the unit.
        const long Unit = 1_000_000;

        var raised = rate * (1 + lift);
        var control = new ArmSample((long)(Unit * share), rate, rate * (1 - rate));
        var members = new ArmSample(Unit - control.Count, raised, raised * (1 - raised));
        var forPower = Unit * ArmSample.VarianceOfDifference(members, control)
            * Math.Pow((CampaignResults.Z + Z80) / (raised - rate), 2);
        var forBuyers = AddReserve(ArmSample.GetMinBuyers(members.Count, control.Count))
            / ((share * rate) + ((1 - share) * raised));
        return (long)Math.Ceiling(Math.Max(forPower, Math.Max(forBuyers, AddReserve(GroupSizes.MinCustomers) / share)));

        // A random count with this mean falls short of the minimum in about 1 % of campaigns.
        static double AddReserve(double min) => min + (3 * Math.Sqrt(min));
    }

    private static double? FindMinLift(long customers, double share, double rate)
    {
        var (low, high) = (0.0, (1 / rate) - 1);
        if (GetNeeded(share, rate, high) > customers)
        {
            return null;
        }

        while (high - low > 1e-5)
        {
            var middle = (low + high) / 2;
            (low, high) = GetNeeded(share, rate, middle) > customers ? (middle, high) : (low, middle);
        }

        return Math.Round(high, 3, MidpointRounding.ToPositiveInfinity);
    }
}
