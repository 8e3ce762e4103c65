using Ecom.ServiceDefaults.Jobs;
using Microsoft.Extensions.Logging;
using Npgsql;

namespace Ecom.ServiceDefaults.Storage;

/// <summary>Deletes a replica's copies of models that it no longer needs. Training keeps the originals.</summary>
/// <param name="needed">A query for the checksums of the models that serve, or may soon.</param>
/// <param name="database">The service's database.</param>
/// <param name="cache">The copies.</param>
/// <param name="clock">Tells how old a copy is.</param>
/// <param name="logger">Where failures are logged.</param>
public abstract class ArtefactSweep(
    string needed, NpgsqlDataSource database, ArtefactCache cache, TimeProvider clock, ILogger logger)
    : Follower("the model files", TimeSpan.FromMinutes(1), logger)
{
    // A recent model can be rolled back to without a download.
    private static readonly TimeSpan _kept = TimeSpan.FromDays(7);

    /// <inheritdoc />
    protected sealed override async Task FollowAsync(CancellationToken cancellation) =>
        cache.DeleteUnused(await database.QueryAsync<string>(needed, null, cancellation), clock.GetUtcNow() - _kept);
}
