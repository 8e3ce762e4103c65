using System.CommandLine;
using Ecom.Lab.Evaluate.Forecast;

namespace Ecom.Lab.Commands;

/// <summary>Options that name the columns of a file with sales and plans.</summary>
/// <param name="planned">Default of <c>--planned</c>; null: none.</param>
internal sealed class PlannedOptions(string? planned)
{
    private readonly Option<string?> _planned = new("--planned")
    {
        Description = "Columns that are known beforehand, such as 'price,deal'.",
        DefaultValueFactory = _ => planned,
    };

    private readonly Option<string?> _within = new("--within")
    {
        Description = "With --planned: column of what series compete in, as a store.",
    };

    private readonly Option<string> _time = new("--time")
    {
        Description = "With --planned: column of the period.",
        DefaultValueFactory = _ => "t",
    };

    private readonly Option<string> _value = new("--value")
    {
        Description = "With --planned: column of what was sold.",
        DefaultValueFactory = _ => "y",
    };

    public void AddTo(Command command)
    {
        command.Options.Add(_planned);
        command.Options.Add(_within);
        command.Options.Add(_time);
        command.Options.Add(_value);
    }

    /// <summary>The planned columns; empty if none are named.</summary>
    public string[] GetPlanned(ParseResult parsed) =>
        [.. (parsed.GetValue(_planned) ?? "")
            .Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            .Distinct()];

    /// <exception cref="SetupException">The file is missing or has an invalid format.</exception>
    public IReadOnlyList<PlannedSeries> Read(ParseResult parsed, FileInfo file) => PlannedSeries.Read(
        file, parsed.GetValue(_time)!, parsed.GetValue(_value)!, GetPlanned(parsed), parsed.GetValue(_within));
}
