using Dapper;
using Ecom.Algorithms.Customers;
using Ecom.Profiling.Disputes;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Profiling.Predictions;

/// <summary>
/// Stores the predictions for all customers, so that they can be sorted, in the <c>predictions</c> and <c>scorings</c>
/// tables.
/// </summary>
internal sealed class ScoredCustomerStore(NpgsqlDataSource database)
{
    static ScoredCustomerStore()
    {
        JsonColumn.Map<RepeatModel>();
        JsonColumn.Map<FirstOrderModel>();
        JsonColumn.Map<ShopMargin>();
    }

    private const string Select = """
        select customer_id, model_version, buys_30_days as buys_within_30_days, buys_90_days as buys_within_90_days,
               expected_spend, at_risk, expected_orders, lifetime_value, active, made_at, next_order_at,
               lifetime_value_low, lifetime_value_high, lifetime_margin
        from predictions
        """;

    /// <summary>The available sort orders, which are all descending.</summary>
    public static IReadOnlyList<string> Orders { get; } = ["atRisk", "buysWithin30Days", "expectedSpend"];

    /// <summary>Returns the latest scoring run over all customers, or null before the first.</summary>
    public async Task<Scoring?> ReadLastAsync(CancellationToken cancellation)
    {
        return await database.QuerySingleOrDefaultAsync<Scoring>(
            "select model_version, scored_at, repeat_model, first_order_model, margin from scorings",
            null,
            cancellation);
    }

    /// <summary>Saves the state of the latest scoring run.</summary>
    public async Task SaveLastAsync(Scoring scoring, CancellationToken cancellation)
    {
        const string Sql = """
            insert into scorings (model_version, scored_at, repeat_model, first_order_model, margin)
            values (@ModelVersion, @ScoredAt, @RepeatModel::jsonb, @FirstOrderModel::jsonb, @Margin::jsonb)
            on conflict (only_row) do update
            set model_version = excluded.model_version, scored_at = excluded.scored_at,
                repeat_model = excluded.repeat_model, first_order_model = excluded.first_order_model,
                margin = excluded.margin
            """;

        await database.ExecuteAsync(Sql, scoring, cancellation);
    }

    /// <summary>Stores predictions in the connection's transaction.</summary>
    public static async Task SaveAsync(
        NpgsqlConnection connection, IReadOnlyCollection<ScoredCustomer> scored, CancellationToken cancellation)
    {
        const string Sql = """
            insert into predictions (customer_id, model_version, buys_30_days, buys_90_days, expected_spend, at_risk,
                expected_orders, lifetime_value, active, made_at, next_order_at, lifetime_value_low,
                lifetime_value_high, lifetime_margin)
            select * from unnest(
                @Customers, @Versions, @Soon, @Later, @Spends, @Risks, @Orders, @Values, @Active, @Times, @Next, @Lows,
                @Highs, @Margins)
            on conflict (customer_id) do update
            set model_version = excluded.model_version, buys_30_days = excluded.buys_30_days,
                buys_90_days = excluded.buys_90_days, expected_spend = excluded.expected_spend,
                at_risk = excluded.at_risk, expected_orders = excluded.expected_orders,
                lifetime_value = excluded.lifetime_value, active = excluded.active, made_at = excluded.made_at,
                next_order_at = excluded.next_order_at, lifetime_value_low = excluded.lifetime_value_low,
                lifetime_value_high = excluded.lifetime_value_high, lifetime_margin = excluded.lifetime_margin,
                redis_position = excluded.redis_position
            """;

        if (scored.Count == 0)
        {
            return;
        }

        await connection.ExecuteAsync(
            Sql,
            new
            {
                Customers = scored.Select(one => one.CustomerId).ToArray(),
                Versions = scored.Select(one => one.ModelVersion).ToArray(),
                Soon = scored.Select(one => one.BuysWithin30Days).ToArray(),
                Later = scored.Select(one => one.BuysWithin90Days).ToArray(),
                Spends = scored.Select(one => one.ExpectedSpend).ToArray(),
                Risks = scored.Select(one => one.AtRisk).ToArray(),
                Orders = scored.Select(one => one.ExpectedOrders).ToArray(),
                Values = scored.Select(one => one.LifetimeValue).ToArray(),
                Active = scored.Select(one => one.Active).ToArray(),
                Next = scored.Select(one => one.NextOrderAt?.UtcDateTime).ToArray(),
                Lows = scored.Select(one => one.LifetimeValueLow).ToArray(),
                Highs = scored.Select(one => one.LifetimeValueHigh).ToArray(),
                Margins = scored.Select(one => one.LifetimeMargin).ToArray(),
                Times = scored.Select(one => one.MadeAt.UtcDateTime).ToArray(),
            },
            cancellation);
    }

    /// <summary>Deletes predictions in the connection's transaction.</summary>
    /// <returns>The ids of the customers who had a prediction.</returns>
    public static Task<List<string>> DeleteAsync(
        NpgsqlConnection connection, string[] customerIds, CancellationToken cancellation)
    {
        // Updating the profile's position lets a repair find the customer if Redis loses the deletion.
        const string Sql = """
            with gone as (delete from predictions where customer_id = any(@customerIds) returning customer_id),
            noted as (
                update profiles set redis_position = default
                where customer_id = any(array(select customer_id from gone)))
            select customer_id from gone
            """;

        return connection.QueryAsync<string>(Sql, new { customerIds }, cancellation);
    }

    /// <summary>Returns the stored predictions of the given customers.</summary>
    public static Task<List<ScoredCustomer>> FindAsync(
        NpgsqlConnection connection, IReadOnlyCollection<string> customerIds, CancellationToken cancellation) =>
        connection.QueryAsync<ScoredCustomer>(
            $"{Select} where customer_id = any(@ids)", new { ids = customerIds.ToArray() }, cancellation);

    /// <summary>Returns a page of predictions in descending order, optionally for one segment or purpose.</summary>
    public async Task<IReadOnlyList<ScoredCustomer>> ReadAsync(
        string sort, string? segment, string? purpose, int skip, int count, CancellationToken cancellation)
    {
        var column = sort switch
        {
            "buysWithin30Days" => "buys_30_days",
            "expectedSpend" => "expected_spend",
            _ => "at_risk",
        };

        // With an "or" condition, PostgreSQL would scan all predictions to find a small segment.
        var inSegment = segment is null
            ? ""
            : "and customer_id in (select customer_id from customer_segments where segment = @segment)";
        const string Granted = "select from consents c where c.customer_id = p.customer_id and granted and purpose";
        var consenting = purpose is null ? "" : $"and exists ({Granted} = @purpose)";

        // The money of a stopped payment may be stolen, so it must not lead the list of whom to win back.
        var order = $"{(sort == "atRisk" ? $"{PaymentOutcomeStore.IsSuspected}, " : "")}{column} desc, customer_id";
        var sql = $"""
            select p.*, exists ({Granted} = 'marketing') as marketing_consent,
                {PaymentOutcomeStore.IsSuspected} as is_suspected
            from (
                {Select} p
                where {column} is not null and not {PaymentOutcomeStore.IsKnownFraud} {inSegment} {consenting}
                order by {order}
                offset @skip limit @count) p
            order by {order.Replace("buys_", "buys_within_", StringComparison.Ordinal)}
            """;

        return await database.QueryAsync<ScoredCustomer>(sql, new { segment, purpose, skip, count }, cancellation);
    }
}

/// <summary>A scoring run over all customers.</summary>
internal sealed record Scoring
{
    /// <summary>The version of the purchase models, or null if there were none.</summary>
    public int? ModelVersion { get; init; }

    public DateTimeOffset ScoredAt { get; init; }

    /// <summary>The model that was fitted for this run, or null if the run must be repeated.</summary>
    public RepeatModel? RepeatModel { get; init; }

    /// <summary>The model for customers without an order, or null if the run must be repeated.</summary>
    public FirstOrderModel? FirstOrderModel { get; init; }

    /// <summary>The shop's margin, or null if its costs are unknown.</summary>
    public ShopMargin? Margin { get; init; }
}
