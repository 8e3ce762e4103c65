using Ecom.Fraud.Labels;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Fraud.Rules;

/// <summary>Counts the payments that shadow rules matched.</summary>
internal sealed class ShadowStore(NpgsqlDataSource database, TimeProvider clock)
{
    private const int Days = 30;

    /// <summary>
    /// Counts at most the version's last 30 days in shadow mode. A longer period would take seconds to read.
    /// </summary>
    /// <returns>Null if the version never ran in shadow mode.</returns>
    public async Task<ShadowCounts?> CountAsync(StoredRule rule, CancellationToken cancellation)
    {
        const string Evaluated = """
            select count(*) from decisions
            where decided_at >= @since and (@until::timestamptz is null or decided_at < @until)
            """;
        const string Held = $$"""
            select ({{Evaluated}}) as judged, count(*) as held,
                count(*) filter (where fraud) as held_fraud,
                count(*) filter (where not fraud) as held_genuine,
                count(*) filter (where decision = 'Allow') as held_allowed
            from decisions
            left join lateral (
                select fraud from labels
                where labels.payment_id = decisions.payment_id
                order by {{LabelStore.Newest}}
                limit 1) label on true
            where shadow <> '{}' and shadow @> @names and decided_at >= @since
            """;

        if (rule.ShadowAt is not { } at)
        {
            return null;
        }

        var until = (rule.State == "shadow" ? null : rule.ActivatedAt > at ? rule.ActivatedAt : rule.RetiredAt)
            ?.UtcDateTime;
        var newest = (until ?? clock.GetUtcNow().UtcDateTime).AddDays(-Days);
        var since = at.UtcDateTime > newest ? at.UtcDateTime : newest;
        return await database.QuerySingleAsync<ShadowCounts>(
            Held, new { names = new[] { rule.ToNamed().Name }, since, until }, cancellation);
    }
}
