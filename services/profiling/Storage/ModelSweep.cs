using Ecom.ServiceDefaults.Storage;
using Npgsql;

namespace Ecom.Profiling.Storage;

/// <summary>Deletes the cached files of models that have been replaced.</summary>
internal sealed class ModelSweep(
    NpgsqlDataSource database, ArtefactCache cache, TimeProvider clock, ILogger<ModelSweep> logger)
    : ArtefactSweep(Needed, database, cache, clock, logger)
{
    private const string Needed = """
        select artefact_sha256 from segment_models union all select artefact_sha256 from promoted_models
        """;
}
