namespace Ecom.Cli.Pack;

/// <summary>The package that the command was installed from; a checkout has none.</summary>
internal static class InstalledPackage
{
    /// <summary>Folder in the package, with the programs of all services and <see cref="VersionFile"/>.</summary>
    public const string ProgramFolder = "services";

    public const string VersionFile = "version";

    private static readonly string _programs = Path.Combine(AppContext.BaseDirectory, ProgramFolder);

    /// <summary>The folder of the service programs that ship with the command; null in a checkout.</summary>
    public static string? Programs { get; } = File.Exists(Path.Combine(_programs, VersionFile)) ? _programs : null;

    /// <summary>The current directory, which is the shop's folder.</summary>
    /// <exception cref="SetupException">
    /// It is the home folder, whose .local folder belongs to other programs.
    /// </exception>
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
    /// Returns the folder of the deep-learning library if the package Ecom.Deep is in the instance; null otherwise.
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

    /// <summary>Throws if the command runs from a package rather than a checkout.</summary>
    /// <exception cref="SetupException">The sources are not available.</exception>
    public static void RequireSources(string command)
    {
        if (Programs is not null)
        {
            throw new SetupException(
                $"{command} needs Ecom's sources, which are not in this package: run it in a clone of the repository.");
        }
    }
}
