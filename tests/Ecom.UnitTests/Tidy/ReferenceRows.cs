using System.Collections;
using System.CommandLine;
using System.CommandLine.Completions;
using System.ComponentModel.DataAnnotations;
using System.Globalization;
using System.Reflection;
using Ecom.Cli.Commands;
using Ecom.Hosting.OpenApi;
using Ecom.Lab.Commands;
using Ecom.UnitTests.Architecture;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Ecom.UnitTests.Tidy;

/// <summary>A row of a reference page. Its name decides which table it belongs to.</summary>
internal sealed record ReferenceRow(string Name, params string[] Cells);

/// <summary>Reads the reference from XML comments, the commands' help and the descriptions of metrics.</summary>
internal static class ReferenceRows
{
    private static readonly Type[] _types =
    [
        .. ReferenceTable.Services.Concat(ReferenceTable.ServiceLibraries)
            .SelectMany(name => Assembly.Load(name).GetTypes()),
    ];

    public static IEnumerable<ReferenceRow> Settings() =>
        from type in _types
        let section = type.GetField("Section")
        where section is { IsLiteral: true } && !type.IsEnum
        from row in Settings(Activator.CreateInstance(type)!, (string)section.GetRawConstantValue()!)
        select row;

    public static IEnumerable<ReferenceRow> Commands()
    {
        var installed = typeof(UpCommand).Assembly.GetTypes()
            .Select(type => type.GetMethod("Create", Type.EmptyTypes))
            .Where(create => create?.ReturnType == typeof(Command))
            .Select(create => (Command)create!.Invoke(null, null)!);
        Command[] laboratory = [BenchCommand.Create(), EvaluateCommand.Create(), ConsoleCommands.Screenshots()];
        return installed.SelectMany(command => Commands(command, command.Name, withOptions: true))
            .Concat(laboratory.SelectMany(command => Commands(command, command.Name, withOptions: false)));
    }

    public static IEnumerable<ReferenceRow> Metrics(IEnumerable<TelemetryName> names) =>
        from metric in names.OrderBy(one => one.Name, StringComparer.Ordinal)
        where metric.Section == TelemetryNames.Metrics
        let call = (InvocationExpressionSyntax)metric.Node
        let literals = call.ArgumentList.Arguments.Last(argument => argument.NameColon is null)
            .DescendantNodes().OfType<LiteralExpressionSyntax>()
        let parts = string.Concat(literals.Select(literal => literal.Token.ValueText)).Split(" Attributes: ")
        let attributes = parts.Length > 1 ? parts[1].TrimEnd('.') : ""
        select new ReferenceRow(metric.Name, $"`{metric.Name}`", GetMetricType(call), parts[0], attributes);

    // A collection of types can only be set in code.
    private static IEnumerable<ReferenceRow> Settings(object options, string section) =>
        from property in options.GetType().GetProperties().OrderBy(one => one.MetadataToken)
        where property.CanWrite && property.PropertyType != typeof(IReadOnlyCollection<Type>)
        let name = $"{section}:{property.Name}"
        from row in property.PropertyType.IsClass && _types.Contains(property.PropertyType)
            ? Settings(property.GetValue(options)!, name)
            : [DescribeSetting(name, property, property.GetValue(options))]
        select row;

    // A default that depends on the shop or the machine is stated in the last sentence of the comment.
    private static ReferenceRow DescribeSetting(string name, PropertyInfo property, object? value)
    {
        var parts = XmlComments.GetDescription(property)?.Split(" The default is ")
            ?? throw new InvalidOperationException($"{name} needs a summary.");
        var text = parts is [_, var stated] ? stated.TrimEnd('.') : Format(value);
        var missing = property.IsDefined(typeof(RequiredAttribute)) ? "required" : "none";
        return new ReferenceRow(name, $"`{name}`", text.Length > 0 ? text : missing, parts[0]);
    }

    private static string Format(object? value) => value switch
    {
        null or "" => "",
        bool flag => flag ? "`true`" : "`false`",
        TimeSpan { TotalDays: > 1 } time => $"{Format(time.TotalDays)} days",
        TimeSpan { TotalHours: >= 1 } time => $"{Format(time.TotalHours)} h",
        TimeSpan { TotalMinutes: >= 1 } time => $"{Format(time.TotalMinutes)} min",
        TimeSpan time => $"{Format(time.TotalSeconds)} s",
        IDictionary map => string.Join(", ", map.Keys.Cast<object>().Select(key => $"`{key}`: {Format(map[key])}")),
        IEnumerable items when value is not string => string.Join(", ", items.Cast<object>().Select(Format)),
        IFormattable number when value is not Enum => number.ToString("#,0.######", CultureInfo.InvariantCulture),
        _ => $"`{value}`",
    };

    private static IEnumerable<ReferenceRow> Commands(Command command, string name, bool withOptions)
    {
        var usage = string.Join(' ', command.Arguments.Select(GetUsage).Prepend(name));
        var inputs = command.Arguments.Select(argument => $"`{GetUsage(argument)}`: {argument.Description}")
            .Concat(command.Options.Select(DescribeOption));
        var lines = (withOptions ? inputs : []).Prepend(command.Description!.Split('\n')[0]);
        return command.Subcommands.Where(child => !child.Hidden)
            .SelectMany(child => Commands(child, $"{name} {child.Name}", withOptions))
            .Prepend(new ReferenceRow(name, $"`ecom {usage}`", string.Join("<br>", lines)));
    }

    private static string GetUsage(Argument argument) =>
        (argument.Arity.MinimumNumberOfValues == 0 ? $"[{argument.Name}]" : argument.Name).ToUpperInvariant();

    private static string DescribeOption(Option option)
    {
        var choices = option is Option<string> ? option.GetCompletions(CompletionContext.Empty) : [];
        var usage = $"{option.Name} {string.Join('|', choices.Select(choice => choice.Label))}".TrimEnd();
        var note = option switch
        {
            { Required: true } => " Required.",
            Option<int> { HasDefaultValue: true } => $" Default: {Format(option.GetDefaultValue())}.",
            _ => "",
        };
        return $"`{usage}`: {option.Description}{note}";
    }

    private static string GetMetricType(InvocationExpressionSyntax call) => call.Expression.ToString() switch
    {
        var method when method.Contains("UpDownCounter", StringComparison.Ordinal) => "up-down counter",
        var method when method.Contains("Counter", StringComparison.Ordinal) => "counter",
        var method when method.Contains("Histogram", StringComparison.Ordinal) => "histogram",
        _ => "gauge",
    };
}
