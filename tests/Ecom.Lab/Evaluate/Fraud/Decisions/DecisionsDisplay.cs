using System.Globalization;
using Spectre.Console;

namespace Ecom.Lab.Evaluate.Fraud.Decisions;

/// <summary>Figures of situations as a table.</summary>
internal static class DecisionsDisplay
{
    /// <param name="title">The table title, which names the decision method.</param>
    /// <param name="rows">A row a situation.</param>
    public static void Show(string title, IReadOnlyList<SituationFigures> rows)
    {
        var table = new Table().RoundedBorder().Title(Markup.Escape(title)).AddColumn("situation");
        foreach (var column in new[] { "payments", "refused", "held", "allowed", "missed", "caught at", "lost before" })
        {
            table.AddColumn(new TableColumn(column).RightAligned());
        }

        foreach (var part in rows.GroupBy(row => row.IsAttack))
        {
            foreach (var row in part)
            {
                table.AddRow(
                    Markup.Escape(row.Situation),
                    row.Payments.ToString("N0", CultureInfo.InvariantCulture),
                    Share(row.Refused),
                    Share(row.Held),
                    Share(row.Allowed),
                    row.Missed is { } missed ? Share(missed) : "",
                    row.CaughtAt?.ToString("N0", CultureInfo.InvariantCulture) ?? "",
                    row.Lost is { } lost ? (lost / 100).ToString("N0", CultureInfo.InvariantCulture) : "");
            }

            var all = part.Sum(row => row.Payments);
            table.AddRow(
                part.Key ? "[bold]all attacks[/]" : "[bold]all genuine customers[/]",
                all.ToString("N0", CultureInfo.InvariantCulture),
                Share(part.Sum(row => row.Refused * row.Payments) / all),
                Share(part.Sum(row => row.Held * row.Payments) / all),
                Share(part.Sum(row => row.Allowed * row.Payments) / all),
                part.Key ? Share(part.Average(row => row.Missed!.Value)) : "",
                "",
                "");
            table.AddEmptyRow();
        }

        AnsiConsole.Write(table);
    }

    private static string Share(double share) => share.ToString("0.0 %", CultureInfo.InvariantCulture);
}
