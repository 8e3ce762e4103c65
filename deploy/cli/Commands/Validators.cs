using System.CommandLine.Parsing;

namespace Ecom.Cli.Commands;

internal static class Validators
{
    /// <summary>Makes a command or an option report an error whenever its input meets a condition.</summary>
    public static void Refuse<T>(this List<Action<T>> validators, Func<T, bool> isInvalid, string error)
        where T : SymbolResult => validators.Add(result =>
    {
        if (isInvalid(result))
        {
            result.AddError(error);
        }
    });
}
