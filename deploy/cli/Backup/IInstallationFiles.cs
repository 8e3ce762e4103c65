using Ecom.Cli.Setup;

namespace Ecom.Cli.Backup;

/// <summary>The secrets and settings that an installation keeps outside its database.</summary>
internal interface IInstallationFiles
{
    /// <summary>The folder that holds them.</summary>
    string Root { get; }

    /// <summary>Returns the installation's database and roles, given PostgreSQL's administrator.</summary>
    InstallationIdentity Identify(string administrator);

    /// <summary>Whether a restore can replace them.</summary>
    bool IsWritable();

    BackupSecrets ReadSecrets();

    /// <summary>Copies the files that are no secrets into a backup's folder of files.</summary>
    /// <param name="folder">The backup's folder of files.</param>
    /// <param name="except">The files that the database has too, relative to <see cref="Root"/>.</param>
    void Save(string folder, params string[] except);

    /// <summary>Replaces the files and secrets with those of a backup.</summary>
    /// <param name="folder">The backup's folder of files.</param>
    /// <param name="secrets">Null if they are lost, or if this shop took the backup.</param>
    /// <param name="savedAt">
    /// The time at which this shop took the backup; null if another shop did. Keys changed since then are kept, so that
    /// revoked keys stay revoked.
    /// </param>
    void Restore(string folder, BackupSecrets? secrets, DateTimeOffset? savedAt);
}
