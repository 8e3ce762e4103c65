using Ecom.Storage.Artefacts;
using Npgsql;

namespace Ecom.Recommendation.Lists;

/// <summary>Deletes old copies of models that were replaced.</summary>
internal sealed class ModelCopyStore(
    NpgsqlDataSource database, ArtefactCache cache, TimeProvider clock, ILogger<ModelCopyStore> logger)
    : ArtefactSweep(Needed, database, cache, clock, logger)
{
    private const string Needed = """
        select artefact_sha256 from generations where state in ('pending', 'running', 'current', 'kept')
        union all select artefact_sha256 from rating_models
        """;
}
