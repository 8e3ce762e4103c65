using Ecom.Forecasting.Api;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Forecasting.Forecasts;

/// <summary>Stores the growth that a planner has entered in the table <c>planned_growth</c>.</summary>
internal sealed class PlannedGrowthStore(NpgsqlDataSource database)
{
    private static readonly AuditedRow _row = new("growth:shop", "select rate from planned_growth");

    public Task<PlannedGrowth?> FindAsync(CancellationToken cancellation) =>
        database.QuerySingleOrDefaultAsync<PlannedGrowth>(
            "select rate, updated_at, updated_by from planned_growth", null, cancellation);

    public Task SaveAsync(PlannedGrowth growth, CancellationToken cancellation)
    {
        const string Sql = """
            insert into planned_growth (rate, updated_at, updated_by) values (@Rate, @UpdatedAt, @UpdatedBy)
            on conflict (single) do update
            set rate = excluded.rate, updated_at = excluded.updated_at, updated_by = excluded.updated_by
            """;

        return _row.ChangeAsync(database, Sql, growth, cancellation);
    }

    public Task DeleteAsync(CancellationToken cancellation) =>
        _row.ChangeAsync(database, "delete from planned_growth", new { }, cancellation);
}

/// <summary>The growth that a planner expects instead of the measured one.</summary>
internal sealed record PlannedGrowth
{
    // Recent sales know the coming days better than a plan does.
    private const double PhaseInDays = 56;

    /// <summary>The growth over the same weeks a year before. A value of 0.2 means 20% more.</summary>
    public required double Rate { get; init; }

    public required DateTimeOffset UpdatedAt { get; init; }

    /// <summary>The person or API key that entered it.</summary>
    public required string UpdatedBy { get; init; }

    /// <summary>Returns the multiplier for a coming day of a forecast that has the measured yearly factor.</summary>
    public double GetFactor(int day, double measured) =>
        double.Lerp(1, (1 + Rate) / measured, Math.Min(1, day / PhaseInDays));
}
