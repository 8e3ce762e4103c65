using Ecom.Features;
using Ecom.FeatureStore.Features;
using Ecom.Storage.Audit;
using Npgsql;

namespace Ecom.FeatureStore.TrainingSets;

/// <summary>Audits the export of a training set, whose rows can describe individual customers.</summary>
internal sealed class ExportWriter(NpgsqlDataSource database)
{
    public async Task RecordAsync(EntityKind kind, int rows, CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        await connection.AuditAsync($"training-set:{EntityQuery.GetName(kind)}", null, new { rows }, cancellation);
    }
}
