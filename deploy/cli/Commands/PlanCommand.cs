using System.CommandLine;
using System.Net.Http.Headers;
using System.Text.Json.Nodes;
using Ecom.Cli.Demo;
using Ecom.Cli.Services;
using Spectre.Console;

namespace Ecom.Cli.Commands;

/// <summary><c>./ecom plan</c></summary>
internal static class PlanCommand
{
    private const int MaxListed = 20;

    private static readonly TimeSpan _timeout = TimeSpan.FromMinutes(10);

    private static readonly Argument<FileInfo> _file = new("file")
    {
        Description = "The sheet as CSV or Excel. Common headings such as SKU and Vendor are recognised.",
    };

    private static readonly Option<string?> _charset = new("--charset")
    {
        Description = "Code page of a file that is not Unicode, such as windows-1252.",
    };

    private static readonly Option<string?>[] _formats =
    [
        new("--separator") { Description = "The separator: comma, semicolon, tab or bar." },
        new("--dates") { Description = "The dates: day-first, month-first, or a language such as de." },
        new("--decimal") { Description = "The decimal separator: point or comma." },
        new("--ids") { Description = "Whether ids such as 4,711 are numbers or stay as-written." },
    ];

    private static readonly Option<bool> _json = new("--json") { Description = "Prints JSON." };

    public static Command Create() =>
        new("plan", "Sends planners' sheets to forecasting: promotions, events, prices, supply, suppliers.")
        {
            Subcommand("promotions", "discount, firstDay, lastDay, an id or name, and a category or products",
                """
                id;discount;firstDay;lastDay;category
                spring;20 %;2027-03-01;2027-03-07;Home / Lights
                """),
            Subcommand("events",
                "kind (holiday, closed or other), firstDay, an id or name; optionally lastDay, category",
                """
                name,kind,firstDay,lastDay
                Spring fair,other,2027-04-02,2027-04-04
                Stocktaking,closed,2027-06-30,
                """),
            Subcommand("prices", "productId, firstDay, price",
                """
                productId;firstDay;price
                85123A;2027-03-01;12,99
                """),
            Subcommand("supply",
                "productId; optionally supplier, leadTimeDays, leadTimeDeviation, coverDays, serviceLevel, "
                + "minimumQuantity, packSize, unitCost, policy, orderQuantity, lastDay, shortageCost, holdingCost, "
                + "orderCost, supplierSku and supplierPrice",
                """
                productId;supplier;leadTimeDays;packSize;unitCost
                85123A;Lamps Ltd;12;6;4,80
                """),
            Subcommand("restocking", "productId (of a product or a group) and restocked (yes or no)",
                """
                productId,restocked
                85123A,no
                """),
            Subcommand("suppliers",
                "supplier; optionally name, leadTimeDays, leadTimeDeviation, minimumQuantity, packSize, address, "
                + "currency, minimumOrderValue, orderDays, closedPeriods and orderCost, "
                + "the fixed cost of ordering one product",
                """
                supplier;leadTimeDays;orderCost
                Lamps Ltd;12;7,50
                """),
            Subcommand("purchase-orders",
                "number, productId, quantity; optionally supplier, placedOn, expectedOn, receivedQuantity, "
                + "outstanding, unitPrice, currency, supplierSku and state",
                """
                number;supplier;productId;quantity;receivedQuantity;expectedOn
                4711;Lamps Ltd;85123A;120;48;2027-03-01
                """),
            Subcommand("market-prices", "productId, competitor, day, price, and optionally currency and source",
                """
                productId,competitor,day,price
                85123A,lamps.example,2027-02-15,11.50
                """),
            Subcommand("corrections", "productId, factor, firstDay, lastDay, reason",
                """
                productId,factor,firstDay,lastDay,reason
                85123A,1.5,2027-03-01,2027-03-07,on television
                """),
        };

    private static Command Subcommand(string what, string columns, string example)
    {
        var command = new Command(
            what,
            $"""
            Sends a sheet of {what} with the columns {columns}.
            It may be sent again. The result lists what was added, replaced and ignored.
            Returns 1 if a line is invalid; the other lines are accepted.

            Example: ./ecom plan {what} {what}.csv, with

            {example}
            """)
        {
            _file, _charset, _json,
        };
        Array.ForEach(_formats, command.Add);
        command.SetAction((parsed, cancellation) => SendAsync(
            what,
            string.Join('&', _formats.Where(one => parsed.GetValue(one) is not null)
                .Select(one => $"{one.Name[2..]}={Uri.EscapeDataString(parsed.GetValue(one)!)}")),
            parsed.GetRequiredValue(_file),
            parsed.GetValue(_charset),
            parsed.GetValue(_json),
            cancellation));
        return command;
    }

    private static async Task<int> SendAsync(
        string what, string formats, FileInfo file, string? charset, bool json, CancellationToken cancellation)
    {
        if (!file.Exists)
        {
            throw new SetupException($"There is no file {file}.");
        }

        if (!MediaTypeHeaderValue.TryParse(charset is null ? "text/csv" : $"text/csv; charset={charset}", out var type))
        {
            throw new SetupException($"'{charset}' is not the name of a code page, such as windows-1250.");
        }

        using var system = new SystemClient(Installation.Resolve()) { Timeout = _timeout };
        using var sheet = new StreamContent(file.OpenRead()) { Headers = { ContentType = type } };

        // Plans replace earlier ones. Market prices are appended.
        var method = what == "market-prices" ? HttpMethod.Post : HttpMethod.Put;
        var response = (await Terminal.RunAsync(
            $"Sending {file.Name}",
            _ => system.ChangeAsync(method, "forecasting", $"/v1/{what}?{formats}", sheet, cancellation),
            silent: json))!;
        Terminal.Show(response, json, () => Show(what, response));
        return response["wrong"]!.AsArray().Count == 0 ? 0 : 1;
    }

    private static void Show(string what, JsonNode response)
    {
        var invalid = response["wrong"]!.AsArray();
        if (invalid.Count > 0)
        {
            var table = new Table().Border(TableBorder.Rounded).AddColumns("line", "column", "reason");
            foreach (var line in invalid)
            {
                table.AddRow(Markup.Escape($"{line!["line"]}"), Markup.Escape($"{line["field"]}"),
                    Markup.Escape($"{line["reason"]}"));
            }

            AnsiConsole.Write(table);
        }

        var (accepted, total) = (response["taken"], response["lines"]);
        AnsiConsole.MarkupLineInterpolated(
            $"[green]{accepted}[/] of {total} lines of {what} taken, read as {response["encoding"]}.");
        ShowList("Added", response["added"]);
        ShowList("Replaced", response["replaced"]);
        if ((int?)response["unchanged"] > 0)
        {
            AnsiConsole.MarkupLineInterpolated($"Unchanged: {response["unchanged"]}");
        }

        ShowList("Ignored columns", response["ignoredColumns"]);
        foreach (var warning in response["warnings"]?.AsArray() ?? [])
        {
            AnsiConsole.MarkupLineInterpolated($"[yellow]{(string?)warning}[/]");
        }
    }

    private static void ShowList(string title, JsonNode? list)
    {
        if (list is JsonArray { Count: > 0 } items)
        {
            var more = items.Count > MaxListed ? $" and {items.Count - MaxListed} more" : "";
            AnsiConsole.MarkupLineInterpolated($"{title}: {string.Join(", ", items.Take(MaxListed))}{more}");
        }
    }
}
