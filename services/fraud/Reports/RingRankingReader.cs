using Ecom.Fraud.Api;
using Ecom.Hosting.Http;
using Npgsql;

namespace Ecom.Fraud.Reports;

/// <summary>Ranks rings by their size, age or confirmed frauds.</summary>
internal sealed class RingRankingReader(NpgsqlDataSource database)
{
    public static readonly SortFields<string> SortFields = new(
        ("customers", "customers"), ("formed", "formed_at"), ("grown", "grown_at"), ("frauds", "frauds"),
        ("fraudAmount", "fraud_amount"));

    private const string Columns = """
        ring_id, position, customers, formed_at, grown_at, coalesce(payments, 0) as frauds,
        coalesce(amount, 0)::bigint as fraud_amount
        """;

    // Frauds are rare, so this starts from their labels and not from the payments of all rings.
    private const string Matching = $"""
        from rings left join (
            select r.ring_id, count(*) as payments, sum(base_amount) as amount
            from decisions d join ring_customers r using (customer_id)
            where payment_id = any(array(select payment_id from labels where fraud)) and ({DecisionListReader.Label})
            group by r.ring_id) as confirmed using (ring_id)
        where merged_into is null
        """;

    /// <summary>Returns a page of the sorted rings, and the number of all rings.</summary>
    public Task<(IReadOnlyList<RankedRing> Items, long Total)> RankAsync(
        string sort, int offset, int limit, CancellationToken cancellation) => database.ReadPageAsync<RankedRing>(
        Columns, Matching, $"{SortFields.ToSql(sort)}, position desc", new { offset, limit }, cancellation);
}
