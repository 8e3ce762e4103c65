using Dapper;
using Ecom.Fraud.Api;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Labels;
using Ecom.Fraud.Payments;
using Ecom.Hosting.Http;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Fraud.Reports;

/// <summary>Searches the decisions.</summary>
internal sealed class DecisionListReader(NpgsqlDataSource database, TimeProvider clock)
{
    /// <summary>Selects whether the probability of the decision <c>d</c> is calibrated.</summary>
    public const string CalibratedColumn = "coalesce((d.risk ->> 'calibrated')::boolean, false) as calibrated";

    /// <summary>Selects the effective label of the decision <c>d</c>.</summary>
    public const string Label =
        $"select fraud from labels where labels.payment_id = d.payment_id order by {LabelStore.Newest} limit 1";

    /// <summary>Selects the rules that matched for the decision <c>d</c>. The model counts as one rule.</summary>
    public const string RuleCodes = $"""
        select distinct case when reason ->> 'code' ^@ '{ModelReasons.Prefix}' then '{ModelReasons.Prefix}'
            else reason ->> 'code' end as code
        from jsonb_array_elements(d.reasons) as reason
        """;

    public static readonly SortFields<string> SortFields = new(
        ("time", "attempted_at"), ("amount", "base_amount"), ("score", "score"),
        ("probability", "coalesce((risk ->> 'probability')::float8, score)"));

    private const string Columns = $"""
        payment_id, order_id, customer_id, amount, currency, base_amount, decision, score, attempted_at, succeeded,
        case when coalesce((reasons -> 0 ->> 'contribution')::float8, 0) >= 0 then reasons -> 0 ->> 'text' end
            as reason,
        (risk ->> 'probability')::float8 as probability, (risk ->> 'expectedLoss')::bigint as expected_loss,
        {StepUpState.Expression} as step_up_state, ({Label}) as fraud, {CalibratedColumn},
        (select case_id from alert_payments p join alerts using (alert_id) where p.payment_id = d.payment_id)
        """;

    private const string OfCase = "select p.payment_id from alerts join alert_payments p using (alert_id)";

    // The payments with a card, device or other identifier because of which the case's payments were flagged.
    private const string SharingCause = $"""
        array(
            select payment_id from decisions d
            where {IdentifierQuery.Values} && array(
                select distinct substr(key, strpos(key, ':') + 1) from case_links
                where payment_id = any(array({OfCase} where case_id = @RelatedToCase)) and is_cause
                    and split_part(key, ':', 1) in ('card', 'email', 'phone', 'device', 'address')))
        """;

    // One flagged payment does not make a whole ring relevant, and would be lost among its payments.
    private const string Matching = $"""
        from decisions d
        where (@Search::text is null or payment_id = @Search or other_ids && array[@Search] or order_id = @Search
            or customer_id = coalesce((select customer_id from merged_customers where merged_id = @Search), @Search))
            and (@Decision::text is null or decision = @Decision and not step_up)
            and (@StepUp::text is null or {StepUpState.WasRequested} and @StepUp in ('any', {StepUpState.Expression}))
            and (@Identifier::text is null or payment_id = any({IdentifierQuery.Payments}))
            and (@Fraud::boolean is null or @Fraud = ({Label}))
            and (@Rule::text is null or reasons <> '[]' and @Rule = any({RuleCodes}))
            and (@Case::uuid is null or payment_id = any(array({OfCase} where case_id = @Case)))
            and (@RelatedToCase::uuid is null or payment_id not in ({OfCase} where case_id = @RelatedToCase)
                and (payment_id = any({SharingCause}) or customer_id = any(array(
                    select customer_id from cases where case_id = @RelatedToCase
                    union
                    select r.customer_id from alerts join ring_customers r using (ring_id)
                    where case_id = @RelatedToCase and occurrences > 1
                    union
                    select customer_id from decisions where payment_id in ({OfCase} where case_id = @RelatedToCase)))))
            and (@Ring::uuid is null
                or customer_id = any(array(select customer_id from ring_customers where ring_id = @Ring)))
            and (@Imported::boolean is null or backfill = @Imported)
            and (@From::timestamptz is null or attempted_at >= @From)
            and (@To::timestamptz is null or attempted_at < @To)
        """;

    public Task<(IReadOnlyList<DecisionSummary> Items, long Total)> ListAsync(
        DecisionFilter filter, string sort, int offset, int limit, CancellationToken cancellation)
    {
        var arguments = new DynamicParameters(filter);
        arguments.AddDynamicParams(new { offset, limit, now = clock.GetUtcNow() });

        // With "nulls last", PostgreSQL could not read the index of times backwards.
        var (column, isDescending) = SortFields.Parse(sort);
        var order = $"{column} {(isDescending ? "desc" : "asc")}, attempted_at desc, payment_id";
        return database.ReadPageAsync<DecisionSummary>(Columns, Matching, order, arguments, cancellation);
    }

    public Task<DecisionSummary?> FindAsync(string paymentId, CancellationToken cancellation) =>
        database.QuerySingleOrDefaultAsync<DecisionSummary>(
            $"select {Columns} from decisions d where payment_id = @paymentId",
            new { paymentId, now = clock.GetUtcNow() },
            cancellation);
}
