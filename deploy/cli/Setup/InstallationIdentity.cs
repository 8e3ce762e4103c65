using Ecom.Cli.Backup;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;

namespace Ecom.Cli.Setup;

/// <summary>What tells an installation apart from others on the same servers.</summary>
internal sealed record InstallationIdentity
{
    private const string IdSecret = "installation";
    private const string NamingSecret = "names-its-database";

    /// <summary>The fingerprint of its first privacy key. It stays when a restore brings another key.</summary>
    public required string Id { get; init; }

    public required string Database { get; init; }

    /// <summary>The value of <c>Privacy:HashKey</c>.</summary>
    public required string HashKey { get; init; }

    /// <summary>The schema of each service, with its role and password.</summary>
    public required IReadOnlyList<SchemaOwner> Owners { get; init; }

    /// <summary>Whether it was created by a release that always used the database ecom and left no claims.</summary>
    public required bool PredatesClaims { get; init; }

    /// <summary>Whether the operator has declared that its database is its own, whatever the database says.</summary>
    public bool TakesOver { get; init; }

    /// <summary>Reads the identity of a local instance, and generates its missing secrets.</summary>
    public static InstallationIdentity FromInstance(InstanceDirectory instance, string administrator)
    {
        var database = GetDatabase(instance, administrator);
        var hashKey = PrivacyKeyText.ToHashKey(instance.Secret(ServiceEnvironment.PrivacyKey));
        if (!HasPasswords(instance))
        {
            instance.SetSecret(NamingSecret, "true");
        }

        if (!instance.HasSecret(IdSecret))
        {
            instance.SetSecret(IdSecret, BackupSecrets.Fingerprint(hashKey));
        }

        return new InstallationIdentity
        {
            Id = instance.Secret(IdSecret),
            Database = database,
            HashKey = hashKey,
            Owners = [.. ServiceDefinition.All.Select(one => one.GetOwner(database, instance.Secret(GetSecret(one))))],
            PredatesClaims = !instance.HasSecret(NamingSecret),
            TakesOver = Installation.GetVariable(DatabaseClaim.TakeOverName) == database,
        };
    }

    /// <summary>Returns the database of a local instance.</summary>
    public static string GetDatabase(InstanceDirectory instance, string? administrator) =>
        DatabaseName.Find(administrator) is { } named && (instance.HasSecret(NamingSecret) || !HasPasswords(instance))
            ? DatabaseName.Validate(named)
            : DatabaseName.Default;

    private static bool HasPasswords(InstanceDirectory instance) =>
        ServiceDefinition.All.Select(GetSecret).Any(instance.HasSecret);

    private static string GetSecret(ServiceDefinition service) => $"ecom_{service.Schema}";
}
