using Ecom.Hosting.Keys;
using Ecom.Storage.Audit;
using Npgsql;

namespace Ecom.Training.Models;

/// <summary>Records the steps that the service takes by itself in the audit trail.</summary>
internal sealed class AutomaticAuditWriter(IServiceProvider services)
{
    /// <summary>Records a step in the connection's transaction. An audited request keeps its own actor.</summary>
    public async Task WriteAsync(
        NpgsqlConnection connection,
        string action,
        string subject,
        object after,
        string? reason,
        CancellationToken cancellation,
        object? before = null,
        string actor = "training")
    {
        AuditContext.Current ??= new AuditContext
        {
            Actor = actor,
            IsPerson = false,
            Action = action,
            Scopes = [Scopes.Ops, Scopes.Models],
            Services = services,
        };
        await connection.AuditAsync(subject, before, after, cancellation, reason);
    }
}
