using System.CommandLine;
using Ecom.Cli.Commands;

namespace Ecom.Lab.Commands;

/// <summary>Creates the options that the benchmarks share.</summary>
internal static class BenchOptions
{
    public static Option<string?> Json() => new("--json")
    {
        Description = "File for the result as JSON; an array if there are several.",
    };

    public static Option<int> Integer(string name, string description, int value, int min, int max)
    {
        var option = new Option<int>(name)
        {
            Description = $"{description} Default {value}.",
            DefaultValueFactory = _ => value,
        };
        option.Validators.Refuse(
            result => result.GetValueOrDefault<int>() is var given && (given < min || given > max),
            $"{name} must be {min} to {max}.");
        return option;
    }
}
