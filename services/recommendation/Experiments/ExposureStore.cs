using Ecom.Recommendation.Requests;
using Ecom.Recommendation.Responses;
using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Recommendation.Experiments;

/// <summary>
/// Stores which arm each visitor was shown, and their outcomes within the window, in the table <c>exposures</c>.
/// </summary>
internal sealed class ExposureStore(NpgsqlDataSource database, ErasedIds erased)
{
    /// <summary>Computes <see cref="RunningExperiment.GetUnit(string)"/> of the column <c>visitor</c>.</summary>
    public const string UnitOfVisitor = "('x' || encode(sha256(convert_to(visitor, 'UTF8')), 'hex'))::bit(64)::bigint";

    private const string Window = "(experiments.body ->> 'windowHours')::float8 * interval '1 hour'";

    // Each order line counts once in an experiment, for the first of the buyer's ids that took part at the time.
    // A control group has no window.
    private const string Spending = $"""
        select buyer.*, line.at, line.amount
        from unnest(@Customers, @Browsers, @Amounts, @Ordered) as line (customer_id, anonymous_id, amount, at)
        cross join lateral (
            select distinct on (experiment) experiment, unit, first_at, {ExperimentStore.IsControlGroup} as standing
            from exposures
            join experiments on experiments.number = experiment
            where line.at between first_at and case when {ExperimentStore.IsControlGroup}
                    then coalesce(stopped_at, 'infinity') else first_at + {Window} end
              and unit = any(array(
                select {UnitOfVisitor}
                from (values ('a:' || line.anonymous_id), ('c:' || line.customer_id)
                      union all
                      select 'a:' || anonymous_id from identities where customer_id = line.customer_id) ids (visitor)))
            order by experiment, first_at, unit) buyer
        where exists (select from experiments where started_at is not null)
        """;

    /// <summary>Counts the responses that belong to experiments, in the connection's transaction.</summary>
    public async Task AddAsync(
        NpgsqlConnection connection, IReadOnlyList<ServedResponse> responses, CancellationToken cancellation)
    {
        // Experiments that were deleted in the meantime are ignored.
        const string Sql = """
            insert into exposures (experiment, unit, arm, first_at, answers)
            select given.* from unnest(@Experiments, @Units, @Arms, @Times, @Answers)
                as given (experiment, unit, arm, first_at, answers)
            join experiments on experiments.number = given.experiment
            order by 1, 2
            on conflict (experiment, unit) do update
            set answers = exposures.answers + excluded.answers,
                last_at = greatest(exposures.last_at, excluded.first_at),
                arm = case when exposures.answers > 0 then exposures.arm else excluded.arm end,
                first_at = least(case when exposures.answers > 0 then exposures.first_at end, excluded.first_at)
            """;

        var within = responses.Where(one => one.Id.Experiment > 0 || one.ControlExposure is not null).ToArray();
        if (within.Length == 0)
        {
            return;
        }

        var erasedIds = await erased.FindAsync(
            connection, within.SelectMany(response => response.Visitors), cancellation);
        var groups = within
            .Where(response => erasedIds.IsEmpty || !response.Visitors.Any(erasedIds.Contains))
            .SelectMany(GetExposures, (response, one) => (one.Experiment, one.Unit, one.Arm, response.Id.ServedAt))
            .GroupBy(one => (one.Experiment, one.Unit))
            .Select(group => (group.Key, Count: group.LongCount(), First: group.MinBy(one => one.ServedAt)))
            .ToArray();
        await connection.ExecuteAsync(
            Sql,
            new
            {
                Experiments = groups.Select(group => group.Key.Experiment).ToArray(),
                Units = groups.Select(group => group.Key.Unit).ToArray(),
                Arms = groups.Select(group => group.First.Arm).ToArray(),
                Times = groups.Select(group => group.First.ServedAt).ToArray(),
                Answers = groups.Select(group => group.Count).ToArray(),
            },
            cancellation);
    }

    /// <summary>Adds outcomes that fall into their visitor's window, in the connection's transaction.</summary>
    /// <remarks>
    /// Responses are stored shortly after they are served, so a click can arrive first. Its row then has no responses,
    /// and it counts once the response has set the arm.
    /// </remarks>
    public static Task CreditAsync(
        NpgsqlConnection connection,
        IReadOnlyCollection<Credit> credits,
        IEnumerable<OutcomeEvent> events,
        CancellationToken cancellation)
    {
        const string Sql = $"""
            with spending as ({Spending}), recorded as (
                insert into control_group_orders as known (experiment, unit, at, spent)
                select experiment, unit, at, sum(amount) from spending where standing group by 1, 2, 3
                on conflict (experiment, unit, at) do update set spent = known.spent + excluded.spent
            )
            insert into exposures (experiment, unit, arm, first_at, answers, clicks, carts, orders, revenue, spent)
            select credit.experiment, credit.unit, 0, min(served_at), 0, sum(credit.clicks), sum(credit.carts),
                   sum(credit.orders), sum(credit.revenue), sum(credit.spent)
            from (select *, 0 from unnest(@Experiments, @Units, @Served, @Times, @Clicks, @Carts, @Orders, @Revenues)
                  union all
                  select experiment, unit, first_at, at, 0, 0, 0, 0, amount from spending where not standing)
                 as credit (experiment, unit, served_at, at, clicks, carts, orders, revenue, spent)
            join experiments on experiments.number = credit.experiment
            left join exposures seen on seen.experiment = credit.experiment and seen.unit = credit.unit
            where credit.at <= coalesce(seen.first_at, served_at) + {Window}
            group by 1, 2
            order by 1, 2
            on conflict (experiment, unit) do update
            set clicks = exposures.clicks + excluded.clicks, carts = exposures.carts + excluded.carts,
                orders = exposures.orders + excluded.orders, revenue = exposures.revenue + excluded.revenue,
                spent = exposures.spent + excluded.spent
            """;

        var within = credits.Where(credit => credit.Response.Experiment > 0).ToArray();
        var lines = events.Where(one => one.Amount != 0).ToArray();
        return within.Length + lines.Length == 0
            ? Task.CompletedTask
            : connection.ExecuteAsync(
                Sql,
                new
                {
                    Experiments = within.Select(credit => credit.Response.Experiment).ToArray(),
                    Units = within.Select(credit => credit.Response.Unit).ToArray(),
                    Served = within.Select(credit => credit.Response.ServedAt).ToArray(),
                    Times = within.Select(credit => credit.At.ToUniversalTime()).ToArray(),
                    Clicks = within.Select(credit => credit.Clicks).ToArray(),
                    Carts = within.Select(credit => credit.Carts).ToArray(),
                    Orders = within.Select(credit => credit.Orders).ToArray(),
                    Revenues = within.Select(credit => credit.Revenue).ToArray(),
                    Customers = lines.Select(line => line.CustomerId).ToArray(),
                    Browsers = lines.Select(line => line.AnonymousId).ToArray(),
                    Amounts = lines.Select(line => line.Amount - line.Deductions).ToArray(),
                    Ordered = lines.Select(line => line.OccurredAt.ToUniversalTime()).ToArray(),
                },
                cancellation);
    }

    /// <summary>Returns the counters of each arm. An arm without visitors has zeros.</summary>
    /// <param name="experiment">The experiment.</param>
    /// <param name="now">Visitors whose window ended before it are measured.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    public async Task<IReadOnlyList<ArmCounts>> CountAsync(
        Experiment experiment, DateTimeOffset now, CancellationToken cancellation)
    {
        const string Sql = """
            with visitors as (
                select arm, count(*) as visitors, count(*) filter (where first_at <= @before) as measured,
                       count(*) filter (where first_at <= @before and clicks > 0) as clicked,
                       count(*) filter (where first_at <= @before and carts > 0) as carted,
                       count(*) filter (where first_at <= @before and orders > 0) as bought,
                       coalesce(sum(revenue) filter (where first_at <= @before), 0)::float8 as revenue,
                       coalesce(sum(revenue::float8 * revenue) filter (where first_at <= @before), 0) as squared
                from exposures
                where experiment = @Number and exposures.answers > 0
                group by arm
            ), answers as (
                select arm, sum(answers)::bigint as answers, sum(empty)::bigint as empty, sum(slow)::bigint as slow,
                       sum(degraded)::bigint as degraded
                from answer_hours
                where experiment = @Number and hour >= @since
                group by arm
            )
            select arm, coalesce(visitors, 0) as visitors, coalesce(measured, 0) as measured,
                   coalesce(clicked, 0) as clicked, coalesce(carted, 0) as carted, coalesce(bought, 0) as bought,
                   coalesce(revenue, 0) as revenue, coalesce(squared, 0) as revenue_squared,
                   coalesce(answers, 0) as answers, coalesce(empty, 0) as empty, coalesce(slow, 0) as slow,
                   coalesce(degraded, 0) as degraded
            from generate_series(0, @Last) as arm
            left join visitors using (arm)
            left join answers using (arm)
            order by arm
            """;

        return await database.QueryAsync<ArmCounts>(
            Sql,
            new
            {
                experiment.Number,
                Last = experiment.Plan.Arms.Count - 1,
                before = now - TimeSpan.FromHours(experiment.Plan.WindowHours),
                since = Hours.Floor(experiment.StartedAt ?? now),
            },
            cancellation);
    }

    /// <summary>Erases the visitors' exposures.</summary>
    public async Task EraseAsync(IReadOnlyCollection<string> visitors, CancellationToken cancellation)
    {
        await database.ExecuteAsync(
            "delete from exposures where unit = any(@Units)",
            new { Units = visitors.Select(RunningExperiment.GetUnit).ToArray() },
            cancellation);
    }

    private static IEnumerable<Exposure> GetExposures(ServedResponse response)
    {
        if (response.Id.Experiment > 0)
        {
            yield return new Exposure(response.Id.Experiment, response.Id.Unit, response.Id.Arm);
        }

        if (response.ControlExposure is { } control)
        {
            yield return control;
        }
    }
}
