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

/// <summary>Moves a forecast gradually from the measured growth to the planned one.</summary>
internal static class GrowthPhaseIn
{
    // Recent sales know the coming days better than a plan does.
    private const double PhaseInDays = 56;

    /// <summary>Returns the multiplier for a coming day of a forecast that has the measured yearly factor.</summary>
    public static double GetFactor(this PlannedGrowth planned, int day, double measured) =>
        double.Lerp(1, (1 + planned.Rate) / measured, Math.Min(1, day / PhaseInDays));
}
