using System.CommandLine;

namespace Ecom.Cli.Commands;

/// <summary>
/// <c>./ecom bench</c> and <c>./ecom evaluate</c>, for the list of commands: the script starts tests/Ecom.Lab for them,
/// which needs what no shop runs.
/// </summary>
internal static class LabCommands
{
    public static Command Bench() => Of("bench", "Measures the running system.");

    public static Command Evaluate() => Of("evaluate", "Measures the quality of models on files of known form.");

    private static Command Of(string name, string description)
    {
        var command = new Command(name, description) { TreatUnmatchedTokensAsErrors = false };
        command.SetAction((Func<ParseResult, int>)(_ => throw new SetupException(
            $"{name} is a program of its own, which is not in this package: run it in a clone of the repository.")));
        return command;
    }
}
