using Ecom.Contracts.Models;
using Ecom.Messaging;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Forecasting.Forecasts;

/// <summary>
/// Detects sharp drops in forecast accuracy and stores them in the table <c>accuracy_falls</c>. A drop appears with a
/// new day of sales, so the run that finds it has already retrained. Someone should check what changed in the shop or
/// its data.
/// </summary>
internal sealed class AccuracyDropStore(NpgsqlDataSource database, Outbox outbox, TimeProvider clock)
{
    public const string Model = "demand";
    public const string Metric = "accuracy28Days";

    // The maximum ratio of a week's error to that of the previous eight weeks. In stable shops they differ by a
    // quarter.
    private const double Tolerance = 1.3;
    private const int MinWeeks = 4;
    private const int MinSold = 100;

    // A drop is reported once, even if the following weeks stay bad.
    private const int QuietDays = 28;

    /// <summary>Checks the forecasts whose four weeks have ended for a drop in accuracy.</summary>
    /// <param name="run">Number of the forecast run that compared them.</param>
    /// <param name="lastDay">Last day whose sales are known.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    public async Task<AccuracyDrop?> FindAsync(long run, DateOnly lastDay, CancellationToken cancellation)
    {
        const string Sql = """
            with weeks as (
                select (@lastDay::date - 28 - origin) / 7 as back, sum(sold) as sold,
                       sum(abs(expected - sold)) / nullif(sum(sold), 0) as error
                from forecast_records
                where sold is not null and not was_out and origin > @lastDay::date - 28 - 63
                group by 1
            ), before as (
                select percentile_cont(0.5) within group (order by error) as error
                from weeks
                where back > 0 and sold >= @FewestSold
                having count(*) >= @FewestWeeks
            )
            insert into accuracy_falls (found_on, accuracy, expected)
            select @lastDay, 1 - weeks.error, 1 - before.error
            from weeks, before
            where back = 0 and sold >= @FewestSold and weeks.error > @Tolerance * before.error
              and not exists (select from accuracy_falls where found_on > @lastDay::date - @QuietDays)
            on conflict do nothing
            returning *
            """;

        await using var connection = await database.OpenConnectionAsync(cancellation);
        await using var transaction = await connection.BeginTransactionAsync(cancellation);
        var drop = await connection.QuerySingleOrDefaultAsync<AccuracyDrop>(
            Sql, new { lastDay, FewestSold = MinSold, FewestWeeks = MinWeeks, Tolerance, QuietDays }, cancellation);
        if (drop is not null)
        {
            var message = new ModelQualityDegraded
            {
                Model = Model,
                Version = (int)run,
                Metric = Metric,
                Value = drop.Accuracy,
                Expected = drop.Expected,
                DetectedAt = clock.GetUtcNow(),
            };
            await outbox.AddAsync(connection, [new OutboxMessage(Guid.CreateVersion7(), message)], cancellation);
        }

        await transaction.CommitAsync(cancellation);
        return drop;
    }

    /// <summary>Returns the detected drops, newest first.</summary>
    public async Task<IReadOnlyList<AccuracyDrop>> ReadAsync(int skip, int count, CancellationToken cancellation)
    {
        return await database.QueryAsync<AccuracyDrop>(
            "select * from accuracy_falls order by found_on desc offset @skip limit @count",
            new { skip, count },
            cancellation);
    }
}

/// <summary>A week whose forecasts were much less accurate than those of the previous weeks.</summary>
/// <param name="FoundOn">
/// The last day of sales when the drop was detected. The forecasts are four to five weeks older.
/// </param>
/// <param name="Accuracy">One minus the sum of absolute errors divided by the units sold.</param>
/// <param name="Expected">The accuracy of the previous weeks.</param>
internal sealed record AccuracyDrop(DateOnly FoundOn, double Accuracy, double Expected);
