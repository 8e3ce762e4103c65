using System.CommandLine;
using System.CommandLine.Parsing;
using Ecom.Cli.Commands;
using Ecom.Lab.Commands;

namespace Ecom.UnitTests.Cli;

public sealed class UsageErrorTests
{
    private static readonly RootCommand _root =
    [
        BackupCommand.Create(), DemoCommand.Create(), ErrorsCommand.Create(), RebuildCommand.Create(),
        SimulateCommand.Create(), TestCommand.Create(), VerifyCommand.Create(), BenchCommand.Create(),
        EvaluateCommand.Create(),
    ];

    [Theory]
    [InlineData("errors list --limit x", "'x'")]
    [InlineData("errors list --limit", "--limit")]
    [InlineData("errors list --limit 0", "--limit must be from 1 to 500.")]
    [InlineData("simulate --days x", "'x'")]
    [InlineData("simulate --days 99999999999", "'99999999999'")]
    [InlineData("simulate --days", "--days")]
    [InlineData("simulate --days 3", "--days must be at least 14.")]
    [InlineData("simulate --shop fashion --live x", "'x'")]
    [InlineData("verify --sample x", "'x'")]
    [InlineData("rebuild fraud --verify x", "'x'")]
    [InlineData("rebuild --from-log", "--from-log")]
    [InlineData("backup --secrets", "--secrets")]
    public void An_invalid_value_is_a_usage_error(string line, string message) =>
        Assert.Contains(_root.Parse(line).Errors, error => error.Message.Contains(message, StringComparison.Ordinal));

    [Fact]
    public void No_option_throws_on_a_value_that_is_unreadable_missing_or_repeated()
    {
        var thrown =
            from line in GetLines(_root, "")
            where Record.Exception(() => ReadValues(line)) is not null
            select line;

        Assert.Empty(thrown);
    }

    // Without an error, the command would run and read its options.
    private static object?[] ReadValues(string line) => _root.Parse(line) is { Errors: [] } parsed
        ? [.. parsed.CommandResult.Children.OfType<OptionResult>().Select(one => one.GetValueOrDefault<object>())]
        : [];

    private static IEnumerable<string> GetLines(Command command, string path) => command.Options
        .SelectMany(option => new[] { " x", "=x", "", $" 1 {option.Name} 2" }, (option, rest) => option.Name + rest)
        .Select(option => $"{path} {option}")
        .Concat(command.Subcommands.SelectMany(inner => GetLines(inner, $"{path} {inner.Name}")));
}
