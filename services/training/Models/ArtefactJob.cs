using Ecom.Hosting.Jobs;
using Microsoft.Extensions.Options;

namespace Ecom.Training.Models;

/// <summary>
/// Deletes the old copies in this replica's folder. A file that PostgreSQL lacks is stored there first.
/// </summary>
internal sealed partial class ArtefactJob(
    ArtefactStore artefacts,
    ArtefactFolder folder,
    IOptions<TrainingOptions> options,
    TimeProvider clock,
    ILogger<ArtefactJob> logger) : PollingCache("the model files", TimeSpan.FromMinutes(1), logger)
{
    private static readonly TimeSpan _retention = TimeSpan.FromDays(7);

    private readonly HashSet<(string Name, DateTime WrittenAt)> _damaged = [];

    protected override async Task RefreshAsync(CancellationToken cancellation)
    {
        var now = clock.GetUtcNow();
        foreach (var artefact in await artefacts.FindAsync(folder.ListFiles(), cancellation))
        {
            var file = new FileInfo(folder.GetPath(artefact.Name));
            if (!file.Exists || _damaged.Contains((artefact.Name, file.LastWriteTimeUtc)))
            {
                continue;
            }

            if (artefact.IsExpired)
            {
                file.Delete();
            }
            else if (artefact.IsStored)
            {
                if (!artefact.IsInUse && file.LastWriteTimeUtc < now - _retention)
                {
                    file.Delete();
                }
            }
            else if (await artefacts.TryAdoptAsync(artefact, cancellation))
            {
                LogAdopted(artefact.Name);
                file.LastWriteTimeUtc = now.UtcDateTime;
            }
            else
            {
                LogDamaged(artefact.Name);
                _damaged.Add((artefact.Name, file.LastWriteTimeUtc));
            }
        }

        folder.DeleteWorkFolders(now - options.Value.RunTimeout - TimeSpan.FromHours(1));
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "Copied the model file {File} into PostgreSQL")]
    private partial void LogAdopted(string file);

    [LoggerMessage(Level = LogLevel.Warning, Message = "The model file {File} is damaged, and PostgreSQL has no copy")]
    private partial void LogDamaged(string file);
}
