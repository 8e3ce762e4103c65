using System.CommandLine;
using Ecom.Cli.Commands;

namespace Ecom.UnitTests.Cli;

public sealed class TestOptionTests
{
    [Theory]
    [InlineData("--all")]
    [InlineData("--unit")]
    public void The_system_tests_run_on_their_own(string option)
    {
        var errors = new RootCommand { TestCommand.Create() }.Parse($"test --system {option}").Errors;

        Assert.StartsWith($"{option} cannot be combined", Assert.Single(errors).Message, StringComparison.Ordinal);
    }
}
