using Ecom.Contracts.Models;
using Ecom.Hosting.Http;
using Ecom.Messaging;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Recommendation.Outcomes;

/// <summary>
/// Reads the outcomes of responses and publishes model quality, which is tracked in the table <c>measurements</c>.
/// </summary>
internal sealed class MetricStore(NpgsqlDataSource database, Outbox outbox)
{
    /// <summary>Returns the metrics by response day and slice, oldest day first.</summary>
    /// <param name="from">First day.</param>
    /// <param name="to">Last day, inclusive.</param>
    /// <param name="placement">One placement; null for all.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    public async Task<IReadOnlyList<PlacementDay>> ReadDaysAsync(
        DateOnly from, DateOnly to, string? placement, CancellationToken cancellation)
    {
        const string Sql = """
            with numbers as (
                select (hour at time zone 'UTC')::date as day, placement, model_version, experiment, arm,
                       sum(answers)::bigint as answers, sum(impressions)::bigint as impressions,
                       sum(empty)::bigint as empty, sum(degraded)::bigint as degraded, sum(slow)::bigint as slow,
                       sum(clicks)::bigint as clicks, sum(carts)::bigint as carts, sum(orders)::bigint as orders,
                       sum(revenue)::bigint as revenue, sum(revenue - deductions)::bigint as net_sales
                from answer_hours
                where hour >= @From and hour < @Until and (@placement::text is null or placement = @placement)
                group by 1, 2, 3, 4, 5
            ), shown as (
                select day, placement, model_version, experiment, arm, count(*) as products_shown
                from shown_products
                where day >= @From and day < @Until
                group by 1, 2, 3, 4, 5
            )
            select to_char(numbers.day, 'YYYY-MM-DD') as day, numbers.placement, numbers.model_version,
                   numbers.experiment, numbers.arm, answers, impressions, empty, degraded, slow, clicks, carts, orders,
                   revenue, net_sales, coalesce(products_shown, 0) as products_shown,
                   (select count(*) from products where active) as catalogue
            from numbers
            left join shown using (day, placement, model_version, experiment, arm)
            order by 1, 2, 3, 4, 5
            """;

        return await database.QueryAsync<PlacementDay>(
            Sql,
            new
            {
                From = new DateTimeOffset(from.ToDateTime(TimeOnly.MinValue), TimeSpan.Zero),
                Until = new DateTimeOffset(to.AddDays(1).ToDateTime(TimeOnly.MinValue), TimeSpan.Zero),
                placement,
            },
            cancellation);
    }

    public Task<List<PlacementSales>> SumSalesAsync(TimeRange range, CancellationToken cancellation)
    {
        const string Sql = """
            select placement, sum(clicks)::bigint as clicks, sum(orders)::bigint as orders,
                   sum(revenue)::bigint as revenue, sum(revenue - deductions)::bigint as netSales
            from answer_hours
            where hour >= @from and hour < @to
            group by placement
            having sum(answers) > 0
            order by revenue desc, placement
            """;

        var (from, to) = range.GetBounds();
        return database.QueryAsync<PlacementSales>(Sql, new { from, to }, cancellation);
    }

    /// <summary>
    /// Publishes each model's click-through rate for the hours since its last measurement, once they contain enough
    /// responses or a day has passed.
    /// </summary>
    /// <param name="until">The end of the last hour whose clicks have arrived.</param>
    /// <param name="minResponses">The minimum number of responses for a measurement before a day has passed.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    /// <returns>The number of measurements published.</returns>
    public async Task<int> MeasureAsync(DateTimeOffset until, int minResponses, CancellationToken cancellation)
    {
        const string Open = """
            select model_version as version, min(hour) as from, sum(answers)::bigint as answers,
                   sum(impressions)::bigint as impressions, sum(clicks)::bigint as clicks
            from answer_hours
            where model_version > 0 and hour < @until
              and hour >= coalesce(
                  (select max(to_at) from measurements made where made.model_version = answer_hours.model_version),
                  '-infinity')
            group by model_version
            having sum(answers) >= @minResponses or (min(hour) <= @DayBefore and sum(answers) > 0)
            """;
        const string Insert = """
            insert into measurements (model_version, from_at, to_at, answers)
            values (@version, @from, @until, @answers)
            """;

        await using var connection = await database.OpenTransactionAsync(cancellation);
        var open = await connection
            .QueryAsync<(int Version, DateTimeOffset From, long Answers, long Impressions, long Clicks)>(
                Open, new { until, minResponses, DayBefore = until - TimeSpan.FromDays(1) }, cancellation);
        foreach (var (version, from, answers, impressions, clicks) in open)
        {
            await connection.ExecuteAsync(Insert, new { version, from, until, answers }, cancellation);
            var message = new ModelOutcomesMeasured
            {
                Model = Composition.Model,
                Version = version,
                Metrics = new Dictionary<string, double>
                {
                    ["clickThroughRate"] = (double)clicks / Math.Max(1, impressions),
                },
                SampleSize = (int)Math.Min(int.MaxValue, answers),
                From = from,
                To = until,
            };
            await outbox.AddAsync(connection, [new OutboxMessage(Guid.CreateVersion7(), message)], cancellation);
        }

        await connection.CommitAsync(cancellation);
        return open.Count;
    }
}
