using Ecom.Storage.Postgres;
using Ecom.Training.Models;
using Ecom.Training.Trainers.Fraud;
using Npgsql;

namespace Ecom.Training.Monitoring;

/// <summary>
/// Detects a logistic regression that an import or the demo trained because the tree model produced no champion. With
/// more fraud cases, the trees may win.
/// </summary>
internal static class FraudFallbackQuery
{
    /// <summary>Returns the options of the tree model that the champion substitutes for.</summary>
    /// <returns>
    /// Null if the champion is not a fallback, or if someone requested its configuration or promoted its trainer
    /// manually.
    /// </returns>
    public static async Task<string?> FindReplacedAsync(
        NpgsqlConnection connection, VersionRow champion, CancellationToken cancellation)
    {
        const string Sql = """
            with recipe as (
                select position, reason from runs where trainer = @Trainer and options = @Options::jsonb
            )
            select trees.options::text
            from recipe
            join runs trees on trees.trainer = @Trees and trees.reason = recipe.reason
                and trees.position < recipe.position
            where recipe.reason in ('import', 'demo')
              and not exists (
                select from recipe
                where reason not in ('import', 'demo', 'schedule', 'volume', 'drift', 'degradation'))
              and not exists (
                select from promotions p
                join versions v on v.model = p.model and v.version = p.version
                where p.model = @Model and v.trainer = @Trainer and p.promoted_by <> @Gatekeeper)
            order by trees.position desc
            limit 1
            """;

        const string Trees = FraudTreesTrainer.TrainerName;
        return champion.Trainer != FraudLogisticTrainer.TrainerName ? null
            : await connection.ExecuteScalarAsync<string?>(
                Sql,
                new { champion.Model, champion.Trainer, champion.Options, Trees, ChampionStore.Gatekeeper },
                cancellation);
    }
}
