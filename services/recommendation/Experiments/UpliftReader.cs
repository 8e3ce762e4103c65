using Ecom.Algorithms.Evaluation;
using Ecom.Hosting.Http;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Recommendation.Experiments;

/// <summary>Compares everything that the visitors of experiments ordered, whether recommended or not.</summary>
internal sealed class UpliftReader(NpgsqlDataSource database, ExperimentStore experiments, TimeProvider clock)
{
    private const double Alpha = 0.05;

    private const string Sql = """
        select count(spent) as visitors, count(*) filter (where spent > 0) as buyers,
               coalesce(sum(spent), 0) as spent, coalesce(sum(spent * spent), 0) as squared
        from generate_series(0, @Last) as arm
        left join (
            select arm, greatest(spent, 0)::float8 as spent from exposures
            where experiment = @Number and answers > 0 and spent is not null
              and first_at >= @from and first_at < @to and first_at <= @before) as measured using (arm)
        group by arm
        order by arm
        """;

    // Visitors who did not return in the period count too, because recommendations may affect who returns.
    private const string ControlGroupSql = """
        with visitors as (
            select arm, count(*) as visitors from exposures
            where experiment = @Number and answers > 0 and first_at < @to
            group by arm
        ), buyers as (
            select (select arm from exposures where experiment = @Number and unit = orders.unit) as arm,
                   sum(spent)::float8 as spent
            from control_group_orders orders
            where experiment = @Number and at >= @from and at < @to
            group by unit
            having sum(spent) > 0
        )
        select coalesce(max(visitors), 0) as visitors, count(spent) as buyers,
               coalesce(sum(spent), 0) as spent, coalesce(sum(spent * spent), 0) as squared
        from generate_series(0, @Last) as arm
        left join visitors using (arm)
        left join buyers using (arm)
        group by arm
        order by arm
        """;

    public async Task<IReadOnlyList<ExperimentUplift>> ReadAsync(TimeRange range, CancellationToken cancellation)
    {
        var (from, to) = range.GetBounds();
        var all = (await experiments.ReadControlGroupsAsync(cancellation))
            .Concat(await experiments.ReadAllAsync(cancellation));
        var found = new List<ExperimentUplift>();
        foreach (var experiment in all.Where(one => one.StartedAt < to && !(one.StoppedAt < from)))
        {
            var before = clock.GetUtcNow() - TimeSpan.FromHours(experiment.Plan.WindowHours);
            var arms = await database.QueryAsync<Spending>(
                IsControlGroup(experiment) ? ControlGroupSql : Sql,
                new { experiment.Number, Last = experiment.Plan.Arms.Count - 1, from, to, before },
                cancellation);
            found.Add(Compare(experiment, arms));
        }

        return found;
    }

    private static bool IsControlGroup(Experiment experiment) =>
        experiment.Plan.Placement == ControlGroup.AllPlacements;

    private static ExperimentUplift Compare(Experiment experiment, List<Spending> arms)
    {
        var (control, treated) = (Pool(arms[..1]), Pool(arms[1..]));
        var note = ExperimentAnalysis.CheckRatio(experiment, arms.Select(arm => arm.Visitors)).IsMismatch
            ? "The arms did not get their planned shares of visitors, so they cannot be compared."
            : FindShortage(experiment, control.Count, treated.Count, arms.Sum(arm => arm.Buyers));
        var each = SequentialTest.DifferenceInterval(control, treated, Alpha, experiment.Plan.PlannedVisitors);
        return new ExperimentUplift
        {
            Name = experiment.Name,
            IsControlGroup = IsControlGroup(experiment),
            StartedAt = experiment.StartedAt!.Value,
            StoppedAt = experiment.StoppedAt,
            ControlArm = experiment.Plan.Arms[0].Name,
            Treated = treated.Count,
            Control = control.Count,
            Amount = Total(each.Difference),
            Low = Total(each.Low),
            High = Total(each.High),
            Note = note,
        };

        long? Total(double perVisitor) => note is null ? (long)Math.Round(perVisitor * treated.Count) : null;
    }

    private static string? FindShortage(Experiment experiment, long control, long treated, long buyers) =>
        Math.Min(control, treated) < SequentialTest.MinUnits
            ? $"Too few to compare: each group needs {SequentialTest.MinUnits} visitors"
                + (IsControlGroup(experiment) ? "." : " whose window has ended.")
            : ArmSample.GetMinBuyers(control, treated) is var needed && buyers < needed
                ? $"Too few buyers to compare: both groups together have {buyers} and need {needed}."
                : null;

    private static ArmSample Pool(List<Spending> arms) =>
        ArmSample.FromSums(arms.Sum(arm => arm.Visitors), arms.Sum(arm => arm.Spent), arms.Sum(arm => arm.Squared));

    private sealed record Spending(long Visitors, long Buyers, double Spent, double Squared);
}
