using System.CommandLine;

namespace Ecom.Cli.Commands;

/// <summary>
/// Placeholders that list the laboratory's commands in the help. The script runs tests/Ecom.Lab for them, which has
/// dependencies that shops do not need.
/// </summary>
internal static class LabCommands
{
    public static Command Bench() => Placeholder("bench", "Measures the running system.");

    public static Command Evaluate() =>
        Placeholder("evaluate", "Measures the quality of models on files in known formats.");

    public static Command Screenshots() =>
        Placeholder("screenshots", "Takes the manual's screenshots from the running demo.");

    private static Command Placeholder(string name, string description)
    {
        var command = new Command(name, description) { TreatUnmatchedTokensAsErrors = false };
        command.SetAction((Func<ParseResult, int>)(_ => throw new SetupException(
            $"{name} is a separate program that is not in this package. Run it in a clone of the repository.")));
        return command;
    }
}
