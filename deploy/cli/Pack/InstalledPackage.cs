using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;

namespace Ecom.Cli.Pack;

/// <summary>The package that the command was installed from; a checkout has none.</summary>
internal static class InstalledPackage
{
    /// <summary>Folder in the package, with the programs of all services and <see cref="VersionFile"/>.</summary>
    public const string ProgramFolder = "services";

    public const string VersionFile = "version";

    private static readonly string _programs = Path.Combine(AppContext.BaseDirectory, ProgramFolder);

    /// <summary>The programs of the services that came with the command; null in a checkout.</summary>
    public static string? Programs { get; } = File.Exists(Path.Combine(_programs, VersionFile)) ? _programs : null;

    /// <summary>Where it runs: the folder of the shop.</summary>
    /// <exception cref="SetupException">It would write among the files of other programs.</exception>
    public static string Folder
    {
        get
        {
            var folder = Directory.GetCurrentDirectory();
            return folder != Environment.GetFolderPath(Environment.SpecialFolder.UserProfile)
                ? folder
                : throw new SetupException(
                    "A shop needs a folder of its own: .local of your home folder belongs to other programs. "
                    + "Run: mkdir shop && cd shop");
        }
    }

    public static string ReadVersion() => File.ReadAllText(Path.Combine(_programs, VersionFile)).Trim();

    /// <summary>
    /// The library of the deep models, if the package Ecom.Deep was downloaded into an instance; null if not.
    /// </summary>
    /// <param name="instance">Folder of the instance.</param>
    public static string? FindTorch(string instance)
    {
        var package = Path.Combine(instance, "packages", "ecom.deep");
        return Directory.Exists(package)
            ? Directory.EnumerateDirectories(package)
                .Select(version => Path.Combine(version, "torch"))
                .Where(Directory.Exists)
                .MaxBy(Directory.GetCreationTimeUtc)
            : null;
    }

    /// <summary>File names of all migrations that the packaged services bring.</summary>
    public static IReadOnlyList<string> ReadMigrations() =>
        [.. Directory.EnumerateFiles(_programs, "Ecom.*.dll").SelectMany(MigrationsIn)];

    /// <summary>File names of the migrations in an assembly, which is not loaded.</summary>
    public static IReadOnlyList<string> MigrationsIn(string assembly)
    {
        using var file = new PEReader(File.OpenRead(assembly));
        var metadata = file.GetMetadataReader();
        return [.. metadata.ManifestResources
            .Select(resource => metadata.GetString(metadata.GetManifestResource(resource).Name))
            .Select(name => name.Split(".Migrations."))
            .Where(parts => parts.Length == 2)
            .Select(parts => parts[1])];
    }

    /// <summary>Refuses a command that works on the sources.</summary>
    /// <exception cref="SetupException">They are not here.</exception>
    public static void RequireSources(string command)
    {
        if (Programs is not null)
        {
            throw new SetupException(
                $"{command} needs Ecom's sources, which are not in this package: run it in a clone of the repository.");
        }
    }
}
