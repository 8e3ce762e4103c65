using Ecom.Hosting.Jobs;
using Ecom.Storage.Postgres;
using Microsoft.Extensions.Logging;
using Npgsql;

namespace Ecom.Storage.Artefacts;

/// <summary>Deletes a replica's cached models that it no longer needs. Training retains the originals.</summary>
/// <param name="needed">A query for the checksums of the models that are being served or may be soon.</param>
/// <param name="database">The service's database.</param>
/// <param name="cache">The cache to clean up.</param>
/// <param name="clock">The clock that determines a file's age.</param>
/// <param name="logger">The logger for failures.</param>
public abstract class ArtefactSweep(
    string needed, NpgsqlDataSource database, ArtefactCache cache, TimeProvider clock, ILogger logger)
    : PollingCache("the model files", TimeSpan.FromMinutes(1), logger)
{
    // A recent model can be rolled back to without a download.
    private static readonly TimeSpan _retention = TimeSpan.FromDays(7);

    /// <inheritdoc />
    protected sealed override async Task RefreshAsync(CancellationToken cancellation) =>
        cache.DeleteUnused(await database.QueryAsync<string>(needed, null, cancellation), clock.GetUtcNow() - _retention);
}
