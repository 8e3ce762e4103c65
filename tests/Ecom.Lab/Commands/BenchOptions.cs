using System.CommandLine;

namespace Ecom.Lab.Commands;

/// <summary>Creates the options that the benchmarks share.</summary>
internal static class BenchOptions
{
    public static Option<string?> Json() => new("--json")
    {
        Description = "File for the result as JSON; an array if there are several.",
    };

    public static Option<int> Whole(string name, string description, int value, int least, int most)
    {
        var option = new Option<int>(name)
        {
            Description = $"{description} Default {value}.",
            DefaultValueFactory = _ => value,
        };
        option.Validators.Add(result =>
        {
            if (result.GetValueOrDefault<int>() is var given && (given < least || given > most))
            {
                result.AddError($"{name} must be {least} to {most}.");
            }
        });
        return option;
    }
}
