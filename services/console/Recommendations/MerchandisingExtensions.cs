using Ecom.Api.Recommendation;

namespace Ecom.Console.Recommendations;

/// <summary>Helps pages to show placements, rules and experiments, and forms to edit copies of them.</summary>
internal static class MerchandisingExtensions
{
    private const int DefaultRuleDays = 30;
    private const int AccessoryYears = 5;

    extension(StoredPlacement placement)
    {
        /// <summary>Whether its lists depend on the product of the page or the cart.</summary>
        public bool NeedsProduct => placement.Settings.Filter?.Contains("page_", StringComparison.Ordinal) is true
            || placement.Settings.Sources.Concat(placement.Settings.Fallback)
                .Any(source => source is "similar" or "bought-together");
    }

    extension(ExperimentResults results)
    {
        public ArmResult? Best => results.Arms.FirstOrDefault(arm => arm.Arm == results.Verdict);
    }

    extension(RulePlan)
    {
        public static RulePlan Create(string effect, string placement, string owner, Format format)
        {
            var expiry = format.GetStart(format.Today.AddDays(DefaultRuleDays));
            var plan = new RulePlan { Placements = [placement], Owner = owner, ExpiresAt = expiry };
            plan.SetEffect(effect);
            return plan;
        }

        /// <summary>Creates a rule that puts its products first on the pages of others.</summary>
        public static RulePlan CreateAccessories(string placement, string owner, Format format) =>
            RulePlan.Create("promote", placement, owner, format) with
            {
                Title = "Accessories",
                Promote = 1,
                When = new() { Page = new() },
                ExpiresAt = format.GetStart(format.Today.AddYears(AccessoryYears)),
            };
    }

    public static string GetState(this Rule rule, DateTimeOffset now) =>
        rule.State == "active" && rule.Plan.ExpiresAt <= now ? "expired" : rule.State;

    /// <summary>Replaces the rule's one effect, and chooses a typical strength.</summary>
    public static void SetEffect(this RulePlan plan, string effect)
    {
        plan.Pin = effect == "pin" ? 1 : null;
        plan.Boost = effect == "boost" ? 3 : null;
        plan.Promote = effect == "promote" ? 0.3 : null;
        plan.Exclude = effect == "exclude" ? true : null;
    }

    public static RulePlan Copy(this RulePlan plan) =>
        plan with { When = plan.When with { Page = plan.When.Page is { } page ? page with { } : null } };

    public static ExperimentPlan Copy(this ExperimentPlan plan) => plan with
    {
        Arms = [.. plan.Arms.Select(arm => arm with { Settings = arm.Settings is { } own ? own with { } : null })],
        GuardRails = [.. plan.GuardRails.Select(rail => rail with { })],
    };

    public static IReadOnlyList<T> WithoutIndex<T>(this IReadOnlyList<T> items, int index) =>
        [.. items.Take(index), .. items.Skip(index + 1)];
}
