using System.Globalization;
using Spectre.Console;

namespace Ecom.Lab.Evaluate.Forecast;

/// <summary>The errors of the next four weeks on each date, beside those of the plain rule.</summary>
/// <remarks>
/// The plain rule is the mean that does better in this shop, for the products and for the total apart.
/// </remarks>
internal sealed class DateComparison
{
    private const double UsualLimit = 1.25;

    private readonly string _productRule;
    private readonly string _totalRule;

    /// <param name="dates">The last known day and the scores of each date after which something sold.</param>
    public DateComparison(IReadOnlyList<(DateOnly Origin, PeriodScore Score)> dates)
    {
        string[] means = [PeriodScore.Mean28, PeriodScore.Mean56];
        _productRule = means.MinBy(rule => dates.Average(date => date.Score.GetError(rule)))!;
        _totalRule = means.MinBy(rule => dates.Average(date => Math.Abs(date.Score.GetBias(rule))))!;
        Rows =
        [
            .. dates.Select(date => new Row(
                date.Origin,
                date.Score.Sold,
                date.Score.GetError(PeriodScore.Served),
                date.Score.GetError(_productRule),
                date.Score.GetBias(PeriodScore.Served),
                date.Score.GetBias(_totalRule))),
        ];
    }

    public IReadOnlyList<Row> Rows { get; }

    public void Print()
    {
        var table = new Table().RoundedBorder().AddColumn("known until")
            .Title("Ecom's errors in the next 28 days, each followed by that of the plain rule");
        foreach (var name in new[] { "sold", "products", _productRule, "ratio", "total", _totalRule })
        {
            table.AddColumn(new TableColumn(name).RightAligned());
        }

        foreach (var row in Rows)
        {
            Add($"{row.Date:O}|{row.Sold:N0}|{row.Error:F2}|{row.PlainError:F2}|{row.Ratio:F2}",
                $"{row.Bias:+0%;-0%;0%}|{row.PlainBias:+0%;-0%;0%}");
        }

        var (error, plain) = (Rows.Average(row => row.Error), Rows.Average(row => row.PlainError));
        Add($"mean||{error:F3}|{plain:F3}|{GetRatio(error, plain):F2}",
            $"{Rows.Average(row => Math.Abs(row.Bias)):0.0%}|{Rows.Average(row => Math.Abs(row.PlainBias)):0.0%}");
        AnsiConsole.Write(table);
        var worst = Rows.MaxBy(row => row.Ratio)!;
        AnsiConsole.WriteLine(string.Create(
            CultureInfo.InvariantCulture,
            $"The products' error is above {UsualLimit} times the plain rule's on "
                + $"{Rows.Count(row => row.Ratio > UsualLimit)} of {Rows.Count} dates. "
                + $"The worst is {worst.Date:O}, with {worst.Ratio:F2} times."));

        void Add(params FormattableString[] cells) =>
            table.AddRow([.. cells.SelectMany(some => FormattableString.Invariant(some).Split('|'))]);
    }

    // Errors below a thousandth are rounding.
    private static double GetRatio(double error, double plain) => Math.Max(0.001, error) / Math.Max(0.001, plain);

    /// <summary>
    /// One date. Errors are shares of the units sold, and a positive bias is a total that was too high.
    /// </summary>
    internal sealed record Row(
        DateOnly Date, double Sold, double Error, double PlainError, double Bias, double PlainBias)
    {
        public double Ratio => GetRatio(Error, PlainError);
    }
}
