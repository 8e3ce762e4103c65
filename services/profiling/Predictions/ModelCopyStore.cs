using Ecom.Storage.Artefacts;
using Npgsql;

namespace Ecom.Profiling.Predictions;

/// <summary>Deletes the cached files of models that have been replaced.</summary>
internal sealed class ModelCopyStore(
    NpgsqlDataSource database, ArtefactCache cache, TimeProvider clock, ILogger<ModelCopyStore> logger)
    : ArtefactSweep(Needed, database, cache, clock, logger)
{
    private const string Needed = """
        select artefact_sha256 from segment_models union all select artefact_sha256 from promoted_models
        """;
}
