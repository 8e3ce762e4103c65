using System.CommandLine;
using System.Reflection;

namespace Ecom.UnitTests.Tidy;

/// <summary>The reference pages list every setting and every command.</summary>
public sealed class ReferencePagesTests
{
    private const BindingFlags Static = BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Static;

    private static readonly Type[] _types =
    [
        .. Directory.GetFiles(AppContext.BaseDirectory, "Ecom.*.dll")
            .Select(path => Path.GetFileNameWithoutExtension(path))
            .Where(name => !name.StartsWith("Ecom.Algorithms", StringComparison.Ordinal)
                && !name.Contains("Test", StringComparison.Ordinal))
            .Append("ecom-cli")
            .SelectMany(name => Assembly.Load(name).GetTypes()),
    ];

    [Fact]
    public void Every_setting_is_listed() => AssertListed(Repository.Read("docs/reference/settings.md"),
        from type in _types
        let section = type.GetField("Section", Static)
        where section is { IsLiteral: true }
        from name in GetSettings(type, (string)section.GetRawConstantValue()!)
        select $"`{name}`");

    [Fact]
    public void Every_command_is_listed() => AssertListed(Repository.Read("docs/reference/commands.md"),
        from name in GetCommands()
        select $"`ecom {name}`");

    private static void AssertListed(string page, IEnumerable<string> names)
    {
        var expected = names.ToArray();
        Assert.NotEmpty(expected);
        Guard.Holds(expected
            .Where(name => !page.Contains(name, StringComparison.Ordinal))
            .Select(name => $"Add {name} to its page in docs/reference."));
    }

    // A collection of types can only be set in code.
    private static IEnumerable<string> GetSettings(Type type, string section) =>
        from property in type.GetProperties()
        where property.CanWrite && property.PropertyType != typeof(IReadOnlyCollection<Type>)
        let path = $"{section}:{property.Name}"
        from name in property.PropertyType.IsClass && _types.Contains(property.PropertyType)
            ? GetSettings(property.PropertyType, path)
            : [path]
        select name;

    private static IEnumerable<string> GetCommands()
    {
        var commands = _types
            .Select(type => type.GetMethod("Create", Static, Type.EmptyTypes))
            .Where(create => create?.ReturnType == typeof(Command))
            .Select(create => (Command)create!.Invoke(null, null)!)
            .ToArray();

        // Some subcommands have a Create method of their own.
        var nested = commands.SelectMany(command => command.Subcommands).Select(child => child.Name).ToHashSet();
        return commands
            .Where(command => !nested.Contains(command.Name))
            .SelectMany(command => command.Subcommands
                .Where(child => !child.Hidden)
                .Select(child => $"{command.Name} {child.Name}")
                .Append(command.Name));
    }
}
