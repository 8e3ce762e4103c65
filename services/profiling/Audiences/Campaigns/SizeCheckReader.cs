using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Profiling.Audiences.Campaigns;

/// <summary>Estimates how many of an audience would order without a campaign, and checks its size.</summary>
/// <remarks>
/// The members' own recent orders would mislead, because most audiences are selected by them: no lapsed customer
/// ordered last month, and every new one did.
/// </remarks>
internal sealed class SizeCheckReader(NpgsqlDataSource database)
{
    private const double DefaultMonthlyRate = 0.04;

    public async Task<SizeCheck> ReadAsync(CampaignRequest request, CancellationToken cancellation)
    {
        const string Sql = """
            select count(*), case when 2 * count(buys_30_days) >= count(*) then avg(case
                when @WindowDays <= 30 then 1 - power(1 - buys_30_days, @WindowDays / 30)
                else buys_30_days + (buys_90_days - buys_30_days) * (@WindowDays - 30) / 60 end) end
            from audience_members left join predictions using (customer_id)
            where audience_id = @AudienceId and not is_control
            """;

        var (customers, predicted) = (await database.QueryAsync<(long, double?)>(Sql, request, cancellation))[0];
        var (rate, source) = request.BuyerRate is { } given ? (given, "request")
            : predicted > 0 ? (predicted.Value, "predictions")
            : await ReadShopRateAsync(request.WindowDays, cancellation);
        rate = Math.Clamp(rate, CampaignRequest.MinBuyerRate, CampaignRequest.MaxBuyerRate);
        return SizeChecks.Compute(customers, request.ControlShare, rate, source, request.ExpectedLift);
    }

    private async Task<(double Rate, string Source)> ReadShopRateAsync(double days, CancellationToken cancellation)
    {
        const string Sql = """
            select nullif(avg(((last_order_at >= since) is true)::int), 0)::float8
            from profiles cross join (select max(placed_at) - interval '30 days' as since from orders) newest
            where least(first_order_at, registered_at) < since
            """;

        var monthly = await database.ExecuteScalarAsync<double?>(Sql, null, cancellation);
        return (1 - Math.Pow(1 - (monthly ?? DefaultMonthlyRate), days / 30), monthly is null ? "default" : "shop");
    }
}
