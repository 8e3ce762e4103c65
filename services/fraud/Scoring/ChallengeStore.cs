using Ecom.Fraud.Labels;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Fraud.Scoring;

/// <summary>Compares the challenger's decisions with the champion's.</summary>
internal sealed class ChallengeStore(NpgsqlDataSource database, TimeProvider clock)
{
    /// <summary>The number of recent days that are counted. A longer period would take seconds to read.</summary>
    private const int Days = 30;

    public async Task<ChallengeCounts> CountAsync(ModelRole challenger, CancellationToken cancellation)
    {
        const string Sql = $"""
            select count(*) as payments,
                count(*) filter (where challenger_decision = 'Review') as review,
                count(*) filter (where challenger_decision = 'Block') as block,
                count(*) filter (where challenger_decision is distinct from model_decision) as differing,
                count(*) filter (where challenger_decision <> 'Allow' and label.fraud) as caught,
                count(*) filter (where challenger_decision <> 'Allow' and not label.fraud) as insulted,
                count(*) filter (where challenger_decision = 'Allow' and label.fraud) as missed
            from decisions
            left join lateral (
                select fraud from labels
                where labels.payment_id = decisions.payment_id
                order by {LabelStore.Newest}
                limit 1) label on true
            where decided_at >= @since and challenger_version = @Version
            """;

        var newest = clock.GetUtcNow().AddDays(-Days);
        var since = challenger.Since > newest ? challenger.Since : newest;
        return await database.QuerySingleAsync<ChallengeCounts>(
            Sql, new { challenger.Version, since = since.UtcDateTime }, cancellation);
    }
}
