using System.Collections;
using System.CommandLine;
using System.CommandLine.Completions;
using System.ComponentModel.DataAnnotations;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Ecom.Cli.Commands;
using Ecom.Client;
using Ecom.Hosting.Settings;
using Ecom.Lab.Commands;
using Ecom.Testing.Compatibility;
using Ecom.UnitTests.Architecture;
using Ecom.UnitTests.Contracts;
using static Ecom.Testing.Compatibility.Snapshot;

namespace Ecom.UnitTests.Compatibility;

/// <summary>What was released is only added to. Integration tests check the routes and the browser package.</summary>
public sealed partial class ReleasedInterfaceTests
{
    private const BindingFlags Declared =
        BindingFlags.Public | BindingFlags.Instance | BindingFlags.Static | BindingFlags.DeclaredOnly;

    private static readonly Assembly[] _services =
    [
        .. ReferenceTable.Services.Concat(ReferenceTable.ServiceLibraries).Select(Assembly.Load),
    ];

    [Fact]
    public void Commands_keep_their_options_and_arguments() => Check(Repository.Root, "commands",
        FindCommands(typeof(EvaluateCommand).Assembly, "tests/Ecom.Lab/Program.cs")
            .UnionBy(FindCommands(typeof(ImportCommand).Assembly, "deploy/cli/Program.cs"), command => command.Name)
            .SelectMany(command => DescribeCommand(command, $"ecom {command.Name}")));

    [Fact]
    public void Client_members_keep_their_signatures() =>
        Check(Repository.Root, "client", typeof(IngestionClient).Assembly.GetExportedTypes().SelectMany(DescribeType));

    [Fact]
    public void Messages_keep_their_exchanges_and_fields() => Check(
        Repository.Root, "messages", new ApiDocument(JsonNode.Parse(AsyncApiDocument.Generate())!).ListMessages());

    [Fact]
    public void Settings_keep_their_names_and_types() => Check(Repository.Root, "settings",
        from type in _services.SelectMany(service => service.GetTypes())
        let section = type.GetField("Section", Declared | BindingFlags.NonPublic)
        where section is { IsLiteral: true } && !type.IsEnum
        from member in DescribeSection($"{section.GetRawConstantValue()}", type)
        select member);

    [Fact]
    public void Migrations_are_unchanged() => Check(Repository.Root, "migrations",
        from service in _services
        from name in service.GetManifestResourceNames()
        where name.EndsWith(".sql", StringComparison.Ordinal)
        select new Member(service.GetName().Name!, name, Hash(service.GetManifestResourceStream(name)!)));

    // A command counts only if its program registers it.
    private static IEnumerable<Command> FindCommands(Assembly assembly, string program) =>
        from type in assembly.GetTypes()
        from create in type.GetMethods(Declared)
        where create.ReturnType == typeof(Command) && create.GetParameters() is []
            && Repository.Read(program).Contains($" {type.Name}.{create.Name}()", StringComparison.Ordinal)
        select (Command)create.Invoke(null, null)!;

    private static IEnumerable<Member> DescribeCommand(Command command, string path) =>
    [
        new(path, "names", string.Join(' ', command.Aliases.Prepend(command.Name))),
        .. from option in command.Options
           from name in option.Aliases.Append(option.Name)
           select new Member(path, name, DescribeInput(option, option.ValueType, option.Required)
               + When(option.Arity.MinimumNumberOfValues == 0, " needs-no-value")),
        .. command.Arguments.Select((argument, index) => new Member(path, $"argument {index + 1}", DescribeInput(
            argument, argument.ValueType, argument.Arity.MinimumNumberOfValues > 0 && !argument.HasDefaultValue))),
        .. command.Subcommands.SelectMany(child => DescribeCommand(child, $"{path} {child.Name}")),
    ];

    private static string DescribeInput(Symbol input, Type type, bool isRequired)
    {
        var choices = type == typeof(bool) ? [] : input.GetCompletions(CompletionContext.Empty);
        return $"{DescribeValue(type, choices.Select(choice => choice.Label))} {When(isRequired, "required")}";
    }

    private static string DescribeValue(Type type, IEnumerable<string> choices)
    {
        type = Nullable.GetUnderlyingType(type) ?? type;
        return type.IsEnum
            ? string.Join(' ', Enum.GetNames(type).Select(name => $"={name}"))
            : string.Join(' ', choices.Select(choice => $"={choice}").Prepend(Shorten(type)));
    }

    // A collection of types can only be set in code.
    private static IEnumerable<Member> DescribeSection(string section, Type options) =>
        from property in options.GetProperties()
        where property.CanWrite && property.PropertyType != typeof(IReadOnlyCollection<Type>)
        from name in new[] { property.Name, property.GetCustomAttribute<FormerNameAttribute>()?.Name }.OfType<string>()
        let required = When(property.IsDefined(typeof(RequiredAttribute)), "required")
        from member in DescribeSetting(new(section, name, required), property.PropertyType)
        select member;

    private static IEnumerable<Member> DescribeSetting(Member setting, Type type)
    {
        if (type != typeof(string) && type.IsAssignableTo(typeof(IEnumerable)))
        {
            var name = $"{setting.Name}:{(type.GenericTypeArguments.Length == 2 ? "<key>" : "<index>")}";
            var item = type.GetElementType() ?? type.GenericTypeArguments[^1];
            return DescribeSetting(setting with { Name = name }, item);
        }

        return type.IsClass && type.FullName!.StartsWith("Ecom.", StringComparison.Ordinal)
            ? DescribeSection($"{setting.Owner}:{setting.Name}", type)
            : [setting with { Traits = $"{DescribeValue(type, [])} {setting.Traits}" }];
    }

    private static IEnumerable<Member> DescribeType(Type type) =>
    [
        new(type.FullName!, "is", string.Join(' ', (type.IsEnum ? [] : type.GetInterfaces())
            .Prepend(type.BaseType).Select(Shorten).Append(When(!type.IsSealed, "unsealed")))),
        .. from member in type.GetMembers(Declared)
           where member.Name is not ("Equals" or "GetHashCode" or "ToString" or "<Clone>$")
               && (member is not MethodInfo { IsSpecialName: true } || member.Name is "op_Implicit" or "op_Explicit")
           select new Member(type.FullName!, Shorten(member), string.Join(' ', GetTraits(member))),
    ];

    // Callers may name arguments, so the names of parameters count.
    private static IEnumerable<string> GetTraits(MemberInfo member) => member switch
    {
        MethodBase method =>
        [
            string.Join(',', method.GetParameters().Select(one => one.Name)),
            .. method.GetParameters().Where(one => one.IsOptional).Select(one => $"[{one.Name}]"),
            When(method.IsStatic, "static"),
            When(method.IsDefined(typeof(ExtensionAttribute)), "extension"),
            When(method.IsAbstract, "required"),
        ],
        PropertyInfo property =>
        [
            .. property.GetAccessors().Select(accessor => When(accessor.IsStatic, "static-")
                + (accessor.ReturnParameter.GetRequiredCustomModifiers() is [] ? accessor.Name[..3] : "init")),
            When(property.IsDefined(typeof(RequiredMemberAttribute)), "required"),
            When(new NullabilityInfoContext().Create(property).ReadState == NullabilityState.Nullable, "nullable"),
        ],
        FieldInfo { IsLiteral: true } constant => [$"={constant.GetRawConstantValue()}"],
        _ => [],
    };

    private static string Shorten(MemberInfo? member) => NamespaceOrArity().Replace($"{member}", "");

    private static string Hash(Stream script)
    {
        using var reader = new StreamReader(script);
        var text = reader.ReadToEnd().ReplaceLineEndings("\n");
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)))[..16];
    }

    [GeneratedRegex(@"\w+\.|`\d")]
    private static partial Regex NamespaceOrArity();
}
