using Ecom.Algorithms.Recommendation;
using Ecom.Storage.Postgres;
using Ecom.Training.Models;
using Ecom.Training.Trainers.Fraud;
using Ecom.Training.Trainers.Recommenders;
using Npgsql;

namespace Ecom.Training.Monitoring;

/// <summary>
/// Finds the simple model that stands in for the blend or the fraud trees when those produce no champion. With more
/// data, they may win.
/// </summary>
internal static class FallbackQuery
{
    /// <summary>Returns the configuration that the champion substitutes for.</summary>
    /// <returns>
    /// Null if the champion is not a fallback, or if someone requested its configuration or promoted its trainer
    /// manually.
    /// </returns>
    public static async Task<(string Trainer, string Options)?> FindReplacedAsync(
        NpgsqlConnection connection, VersionRow champion, CancellationToken cancellation)
    {
        const string Sql = """
            with recipe as (
                select position, reason from runs where trainer = @Trainer and options = @Options::jsonb
            )
            select earlier.options::text
            from recipe
            join runs earlier on earlier.trainer = @preferred and recipe.reason in (earlier.reason, 'baseline')
                and earlier.position < recipe.position
            where recipe.reason in ('import', 'demo', 'baseline')
              and not exists (
                select from recipe
                where reason not in ('import', 'demo', 'baseline', 'schedule', 'volume', 'drift', 'degradation'))
              and not exists (
                select from promotions p
                join versions v on v.model = p.model and v.version = p.version
                where p.model = @Model and v.trainer = @Trainer and p.promoted_by <> @Gatekeeper)
            order by earlier.position desc
            limit 1
            """;

        var preferred = champion.Trainer switch
        {
            FraudLogisticTrainer.TrainerName => FraudTreesTrainer.TrainerName,
            ItemNeighbours.KindName or PopularityTrainer.TrainerName => BlendTrainer.TrainerName,
            _ => null,
        };
        var values = new { champion.Model, champion.Trainer, champion.Options, preferred, ChampionStore.Gatekeeper };
        return preferred is not null
            && await connection.ExecuteScalarAsync<string?>(Sql, values, cancellation) is { } options
            ? (preferred, options)
            : null;
    }
}
