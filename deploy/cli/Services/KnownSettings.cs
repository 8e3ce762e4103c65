using System.Reflection;
using System.Runtime.Loader;

namespace Ecom.Cli.Services;

/// <summary>The settings that the services support, read from the properties of their options classes.</summary>
/// <param name="options">The classes that declare their configuration section in a <c>Section</c> constant.</param>
internal sealed class KnownSettings(IEnumerable<Type> options)
{
    private const string Separator = "__";

    private static readonly string[] _libraries =
        ["Shops", "Hosting", "Storage", "Messaging", "OnlineState", "Webhooks"];

    private readonly Dictionary<string, Type> _sections = options
        .Select(type => (Section: GetSection(type), Type: type))
        .Where(known => known.Section is not null)
        .DistinctBy(known => known.Section, StringComparer.OrdinalIgnoreCase)
        .ToDictionary(known => known.Section!, known => known.Type, StringComparer.OrdinalIgnoreCase);

    /// <summary>
    /// Reads the settings from in-memory copies of the built services, without running or locking them.
    /// </summary>
    public static KnownSettings FromPrograms()
    {
        var programs = new AssemblyLoadContext("settings", isCollectible: true);
        var folders = ServiceDefinition.All
            .Select(service => Path.GetDirectoryName(ServicePrograms.BuiltProgram(service))!).ToArray();
        programs.Resolving += (_, name) => folders
            .Select(folder => Path.Combine(folder, name.Name + ".dll"))
            .Where(File.Exists).Select(Load).FirstOrDefault();
        string[] files =
        [
            .. ServiceDefinition.All.Select(ServicePrograms.BuiltProgram),
            .. _libraries.Select(library => folders
                .Select(folder => Path.Combine(folder, $"Ecom.{library}.dll")).First(File.Exists)),
        ];
        return new KnownSettings([.. files.Select(Load).SelectMany(GetTypes)]);

        Assembly Load(string path)
        {
            using var copy = new MemoryStream(File.ReadAllBytes(path));
            return programs.Assemblies.FirstOrDefault(loaded =>
                loaded.GetName().Name == Path.GetFileNameWithoutExtension(path)) ?? programs.LoadFromStream(copy);
        }
    }

    /// <summary>Returns whether a section name is a known section or a likely misspelling of one.</summary>
    public bool MatchesSection(string section) =>
        _sections.Keys.Any(known => SettingNames.GetDistance(known, section) <= 2);

    /// <summary>The known setting that is nearest to a variable; null if the variable itself is one.</summary>
    public string? Suggest(string variable)
    {
        var path = variable.Split(Separator);
        var section = _sections.Keys.MinBy(known => SettingNames.GetDistance(known, path[0]))!;
        var correct = string.Join(Separator, [section, .. SettingNames.FindNearest(_sections[section], path[1..])]);
        return correct.Equals(variable, StringComparison.OrdinalIgnoreCase) ? null : correct;
    }

    private static string? GetSection(Type type) => type
        .GetField("Section", BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Static)
        ?.GetRawConstantValue() as string;

    private static IEnumerable<Type> GetTypes(Assembly assembly)
    {
        try
        {
            return assembly.GetTypes();
        }
        catch (ReflectionTypeLoadException error)
        {
            // Types with unavailable dependencies are not options classes.
            return error.Types.OfType<Type>();
        }
    }
}
