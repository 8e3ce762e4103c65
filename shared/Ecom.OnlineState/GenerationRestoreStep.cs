using Ecom.Storage.Postgres;
using Ecom.Storage.Restores;

namespace Ecom.OnlineState;

/// <summary>Has the online state rebuilt, because a backup does not include Redis.</summary>
internal sealed class GenerationRestoreStep : IRestoreStep
{
    public Task RecoverAsync(Restore restore, CancellationToken cancellation) => restore.Connection.ExecuteAsync(
        "update generations set lost_at = now() where state = 'active'", null, cancellation);
}
