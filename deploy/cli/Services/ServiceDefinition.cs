using Ecom.Cli.Infrastructure;

namespace Ecom.Cli.Services;

/// <summary>The static description of a service.</summary>
/// <param name="Name">Kebab case: folder below <c>services/</c>, process name, log file.</param>
/// <param name="Key">
/// Its name in configuration, for example <c>Services:FeatureStore</c>; the assembly is <c>Ecom.</c> + this.
/// </param>
internal sealed record ServiceDefinition(string Name, string Key)
{
    /// <summary>All services, in the order in which they are listed.</summary>
    public static readonly IReadOnlyList<ServiceDefinition> All =
    [
        new("ingestion", "Ingestion"),
        new("feature-store", "FeatureStore"),
        new("training", "Training"),
        new("recommendation", "Recommendation"),
        new("forecasting", "Forecasting"),
        new("profiling", "Profiling"),
        new("fraud", "Fraud"),
        new("analytics", "Analytics") { Client = "analytics-service" },
        new("console", "Console"),
    ];

    /// <summary>The name of its own API key.</summary>
    public string Client { get; private init; } = Name;

    public string Assembly => "Ecom." + Key;

    public string Schema => Name.Replace('-', '_');

    public SchemaOwner GetOwner(string database, string password) =>
        new(Schema, DatabaseName.GetRole(database, Schema), password);

    /// <summary>Reads the environment variables from deploy/helm/settings, which Compose passes too.</summary>
    public IEnumerable<KeyValuePair<string, string>> ReadSettings() => new[] { "services.env", $"{Name}.env" }
        .Where(DeploymentFiles.Exists)
        .SelectMany(file => DeploymentFiles.ReadSettings(file));
}
