namespace Ecom.Hosting;

/// <summary>Identifies this service and process.</summary>
/// <param name="Name">The kebab-case name, for example "feature-store". It prefixes queues and Redis keys.</param>
public sealed record ServiceIdentity(string Name)
{
    /// <summary>The service's schema in PostgreSQL, for example "feature_store".</summary>
    public string Schema => Name.Replace('-', '_');

    /// <summary>The unique name of this process among the service's replicas, used as the owner of leases.</summary>
    public string Instance { get; } = $"{Environment.MachineName}/{Environment.ProcessId}/{Guid.NewGuid():N}";
}
