using System.Globalization;
using Spectre.Console;

namespace Ecom.Lab.Evaluate.Fraud.Decisions;

/// <summary>Prints the figures of situations as a table.</summary>
internal static class DecisionsDisplay
{
    private static readonly string[] _columns =
        ["payments", "blocked", "held", "stepped up", "caught by 5th", "lost before", "lost in total"];

    public static void Show(string title, IEnumerable<SituationFigures> rows)
    {
        var table = new Table().RoundedBorder().Title(Markup.Escape(title)).AddColumn("");
        table.AddColumns([.. _columns.Select(column => new TableColumn(column).RightAligned())]);
        foreach (var part in rows.GroupBy(row => (row.IsHeldOut, row.IsAttack)).OrderBy(part => part.Key))
        {
            var (isHeldOut, isAttack) = part.Key;
            table.AddRow($"[bold]{(isHeldOut ? "Held-out" : "Tuned")} {(isAttack ? "attacks" : "customers")}[/]");
            foreach (var row in part)
            {
                table.AddRow(
                    Markup.Escape($"  {row.Situation}"),
                    Format(row.Payments, "N0"),
                    Format(row.Refused, "0.00 %"),
                    Format(row.Held, "0.0 %"),
                    Format(row.SteppedUp, "0.0 %"),
                    Format(row.CaughtByFifth, "0.0 %"),
                    Format(row.Lost / 100, "£#,0"),
                    Format(row.LostInTotal / 100, "£#,0"));
            }
        }

        AnsiConsole.Write(table);
    }

    private static string Format(double? value, string format) =>
        value?.ToString(format, CultureInfo.InvariantCulture) ?? "";
}
