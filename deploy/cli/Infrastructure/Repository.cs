using Ecom.Cli.Pack;

namespace Ecom.Cli.Infrastructure;

/// <summary>The checkout that the command belongs to; for an installed command, the folder where it runs.</summary>
internal static class Repository
{
    private const string Mark = "Ecom.sln";
    private static readonly string? _checkout = Find(AppContext.BaseDirectory);

    /// <summary>False if the command was shipped alone, as in its container image.</summary>
    public static bool Exists => InstalledPackage.Programs is not null || _checkout is not null;

    /// <summary>The nearest folder above the program that contains the solution.</summary>
    public static string Root => InstalledPackage.Programs is not null
        ? InstalledPackage.Folder
        : _checkout ?? throw new SetupException("This command needs a clone of Ecom's repository.");

    /// <summary>The folder of the main instance.</summary>
    public static string MainInstance => Path.Combine(Root, ".local");

    /// <summary>The folder of the test servers, separate from the running system.</summary>
    public static string TestInstance => Path.Combine(Root, ".local", "test");

    /// <summary>Servers that single tests stop, start and kill.</summary>
    public static string OwnTestInstances => Path.Combine(Root, ".local", "test-own");

    /// <summary>The system that <c>./ecom bench faults</c> breaks.</summary>
    public static string FaultInstance => Path.Combine(Root, ".local", "faults");

    /// <summary>The system with the short history in <c>./ecom bench growth</c>.</summary>
    public static string ComparedInstance => Path.Combine(Root, ".local", "compared");

    private static string? Find(string folder)
    {
        for (var at = new DirectoryInfo(folder); at is not null; at = at.Parent)
        {
            if (File.Exists(Path.Combine(at.FullName, Mark)))
            {
                return at.FullName;
            }
        }

        return null;
    }
}
