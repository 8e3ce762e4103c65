using Ecom.Algorithms.Evaluation;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Profiling.Audiences.Campaigns;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Profiling.Audiences;

/// <summary>The endpoints that compare an audience's members with its control group.</summary>
internal static class ControlEndpoints
{
    private const double Z95 = 1.96;

    public static void MapControlGroups(this IEndpointRouteBuilder app)
    {
        app.MapGet("/v1/audiences/{id:guid}/comparison", GetComparison)
            .ProducesErrors(404)
            .WithSummary("Compares the members of an audience with its control group.")
            .WithDescription(
                "Orders and spend are counted from the time each customer entered. The differences have a 95 % "
                + "confidence interval.")
            .WithTags("Audiences").RequireScope(Scopes.Read, Scopes.View);
        app.MapGet("/v1/audiences/uplift", GetAudienceUplift)
            .WithParameter("campaigns", "Also lists campaigns. Each counts in the period in which it ended.")
            .WithSummary("Returns the extra sales of each audience that had a control group in a period.")
            .WithDescription("It counts the orders that customers placed in the period after entering, less refunds.")
            .WithTags("Audiences").RequireScope(Scopes.Read, Scopes.View);
    }

    private static async Task<IReadOnlyList<AudienceUplift>> GetAudienceUplift(
        ControlGroupReader groups,
        CampaignStore store,
        [AsParameters] TimeRange range,
        CancellationToken cancellation,
        bool campaigns = false)
    {
        var found = new List<AudienceUplift>();
        foreach (var audience in await groups.ListAsync(range, cancellation))
        {
            var (members, control) = await groups.ReadAsync(audience.Id, range, cancellation);
            var note = audience.StoppedAt is null
                ? members.FindShortage(control)
                : "The audience was retired, which deleted its groups.";
            var total = note is null
                ? GroupTotals.Estimate(members.SalesSample, control.SalesSample, Z95, members.Customers, digits: 0)
                : null;
            found.Add(audience with
            {
                Treated = members.Customers,
                Control = control.Customers,
                Amount = (long?)total?.Value,
                Low = (long?)total?.Low,
                High = (long?)total?.High,
                Note = note,
            });
        }

        var sent = campaigns ? await store.ListSentAsync(range, cancellation) : [];
        var measured = found.Where(one => one.Amount is not null).Select(one => one.Id).ToArray();
        var dependents = await groups.ListDependentsAsync(measured, cancellation);
        var covered = measured.Concat(dependents).ToHashSet();
        return
        [
            .. found.Select(one => one.ExcludeIf(dependents.Contains(one.Id))),
            .. sent.Select(one => AudienceUplift.From(one).ExcludeIf(covered.Contains(one.AudienceId))),
        ];
    }

    private static async Task<Results<Ok<GroupComparison>, ProblemHttpResult>> GetComparison(
        Guid id, AudienceStore audiences, ControlGroupReader groups, CancellationToken cancellation)
    {
        if (await audiences.FindAsync(id, cancellation) is not { RetiredAt: null, ControlShare: > 0 })
        {
            return ApiErrors.NotFound(
                "No such control group", "The audience is unknown or retired, or was saved without controlShare.");
        }

        var (members, control) = await groups.ReadAsync(id, new TimeRange(), cancellation);
        return TypedResults.Ok(Compare(members, control));
    }

    /// <summary>Compares the groups if they have enough customers and buyers.</summary>
    internal static GroupComparison Compare(GroupTotals members, GroupTotals control)
    {
        var note = members.FindShortage(control);
        return new GroupComparison
        {
            Members = Summarise(members),
            Control = Summarise(control),
            Orders = note is null ? Subtract(members.OrderSample, control.OrderSample, digits: 4) : null,
            Spent = note is null ? Subtract(members.SpentSample, control.SpentSample, digits: 0) : null,
            Note = note,
        };
    }

    private static GroupAverages Summarise(GroupTotals group) => new(
        group.Customers, Math.Round(group.OrderSample.Mean, 4), Math.Round(group.SpentSample.Mean), group.Buyers);

    private static Difference Subtract(ArmSample members, ArmSample control, int digits)
    {
        var (value, low, high) = GroupTotals.Estimate(members, control, Z95, 1, digits);
        return new Difference(value, low, high, low > 0 || high < 0);
    }
}
