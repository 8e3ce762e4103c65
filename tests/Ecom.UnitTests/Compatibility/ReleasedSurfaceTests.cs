using System.CommandLine;
using System.Reflection;
using System.Security.Cryptography;
using System.Text;
using Ecom.Cli.Commands;
using Ecom.Client;
using Ecom.Hosting.Settings;
using Ecom.Lab.Commands;
using Ecom.UnitTests.Architecture;

namespace Ecom.UnitTests.Compatibility;

/// <summary>
/// Each file in the folder of a release lists what that release offered. Later versions may only add to it.
/// </summary>
public sealed class ReleasedSurfaceTests
{
    private const BindingFlags Declared =
        BindingFlags.Public | BindingFlags.Instance | BindingFlags.Static | BindingFlags.DeclaredOnly;

    private static readonly Assembly[] _programs = [typeof(ImportCommand).Assembly, typeof(EvaluateCommand).Assembly];

    private static readonly Assembly[] _services =
    [
        .. ReferenceTable.Services.Concat(ReferenceTable.ServiceLibraries).Select(Assembly.Load),
    ];

    [Fact]
    public void Released_commands_and_options_exist() => AssertIncludes("commands.txt",
        from type in _programs.SelectMany(program => program.GetTypes())
        let create = type.GetMethod("Create", Declared, Type.EmptyTypes)
        where create?.ReturnType == typeof(Command)
        from line in Describe((Command)create.Invoke(null, null)!, "ecom")
        select line);

    [Fact]
    public void Released_client_members_keep_their_signatures() => AssertIncludes("client.txt",
        from type in typeof(IngestionClient).Assembly.GetExportedTypes()
        from member in type.GetMembers(Declared)
        where member is not MethodInfo { IsSpecialName: true }
            && member.Name is not ("Equals" or "GetHashCode" or "ToString" or "<Clone>$")
        select $"{type.Name}: {member}");

    [Fact]
    public void Released_settings_exist() => AssertIncludes("settings.txt",
        from type in _services.SelectMany(service => service.GetTypes())
        let section = type.GetField("Section", Declared | BindingFlags.NonPublic)
        where section is { IsLiteral: true }
        from property in type.GetProperties()
        where property.CanWrite
        let name = property.GetCustomAttribute<FormerNameAttribute>()?.Name ?? property.Name
        select $"{section.GetRawConstantValue()}:{name}");

    [Fact]
    public void Released_migrations_are_unchanged() => AssertIncludes("migrations.txt",
        from service in _services
        from name in service.GetManifestResourceNames()
        where name.EndsWith(".sql", StringComparison.Ordinal)
        select $"{name} {Hash(service.GetManifestResourceStream(name)!)}");

    private static void AssertIncludes(string file, IEnumerable<string> current)
    {
        var path = Path.Combine(Repository.Root, "tests/Ecom.UnitTests/Compatibility/284be759", file);
        Guard.Holds(File.ReadLines(path).Except(current).Select(line => $"Removed or changed: {line}"));
    }

    private static IEnumerable<string> Describe(Command command, string parent)
    {
        var path = $"{parent} {command.Name}";
        return
        [
            path,
            .. command.Options.SelectMany(option => option.Aliases.Append(option.Name), (_, name) => $"{path} {name}"),
            .. command.Subcommands.SelectMany(child => Describe(child, path)),
        ];
    }

    private static string Hash(Stream script)
    {
        using var reader = new StreamReader(script);
        var text = reader.ReadToEnd().ReplaceLineEndings("\n");
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)))[..16];
    }
}
