using System.CommandLine.Parsing;

namespace Ecom.Cli.Commands;

internal static class Validators
{
    /// <summary>Makes a command or an option report an error whenever its input meets a condition.</summary>
    /// <remarks>If the condition reads a value that cannot be parsed, the parser's error is reported.</remarks>
    public static void Refuse<T>(this List<Action<T>> validators, Func<T, bool> isInvalid, string error)
        where T : SymbolResult => validators.Add(result =>
    {
        try
        {
            if (isInvalid(result))
            {
                result.AddError(error);
            }
        }
        catch (InvalidOperationException)
        {
            // Validators run even if a value is missing or of the wrong type, and reading that value throws.
        }
    });
}
