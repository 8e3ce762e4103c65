using System.CommandLine;
using System.Text.Json.Nodes;
using Ecom.Cli.Demo;
using Ecom.Cli.Services;
using Spectre.Console;

namespace Ecom.Cli.Commands;

/// <summary><c>./ecom shop</c></summary>
internal static class ShopCommand
{
    private static readonly Option<bool> _json = new("--json") { Description = "Prints JSON." };

    public static Command Create()
    {
        var command = new Command(
            "shop",
            """
            Shows or changes the shop's settings. All services apply changes within seconds.

            Example: ./ecom shop --name "Tea & Co" --country DE --time-zone Europe/Berlin --currency EUR --rate USD=0.92
            """)
        {
            ShopCommandOptions.Languages, ShopCommandOptions.Rates, ShopCommandOptions.Events,
            ShopCommandOptions.Birthdays, ShopCommandOptions.Contacts,
            ShopCommandOptions.TaxIncluded, ShopCommandOptions.TaxRate, _json,
        };
        foreach (var (option, _, _) in ShopCommandOptions.Texts)
        {
            command.Add(option);
        }

        command.SetAction(RunAsync);
        return command;
    }

    private static async Task RunAsync(ParseResult parsed, CancellationToken cancellation)
    {
        using var system = new SystemClient(Installation.Resolve());
        var shop = await system.GetAsync<JsonObject>("ingestion", "/v1/shop", cancellation);
        var events = shop["events"]?.DeepClone();
        if (ShopCommandOptions.Apply(parsed, shop))
        {
            shop = (await system.PutAsync("ingestion", "/v1/shop", shop, cancellation))!.AsObject();
        }

        Terminal.Show(shop, parsed.GetValue(_json), () =>
        {
            Show(shop);
            if ((bool?)shop["currencyChosen"] is false)
            {
                Terminal.Write("Nobody has chosen the currency yet. Choose it with --currency.");
            }

            if (!JsonNode.DeepEquals(events, shop["events"]))
            {
                Terminal.Write("The feature store and fraud now restart. ./ecom status shows when they are ready.");
            }
        });
    }

    private static void Show(JsonObject shop)
    {
        var table = new Table().Border(TableBorder.Rounded).HideHeaders().AddColumns("", "");
        foreach (var (_, field, label) in ShopCommandOptions.Texts)
        {
            table.AddRow(label, Markup.Escape($"{shop[field]}" is { Length: > 0 } value ? value : "–"));
        }

        table.AddRow("languages", Markup.Escape(Joined(shop["languages"]!, language => $"{language}")));
        table.AddRow("rates", Markup.Escape(Joined(shop["rates"]!, row =>
            $"{row["currency"]} {row["rate"]}{((string?)row["from"] == "0001-01-01" ? "" : $" from {row["from"]}")}")));
        table.AddRow("counted events", Markup.Escape(Joined(shop["events"]!, name => $"{name}")));
        table.AddRow("prices include tax", $"{shop["pricesIncludeTax"] ?? "not set"}");
        table.AddRow("tax rate", $"{shop["taxRate"] ?? "not set"}");
        table.AddRow("stores contact details", (bool?)shop["storeContacts"] is true ? "yes" : "no");
        table.AddRow("stores birthdays", (bool?)shop["storeBirthdays"] is true ? "yes" : "no");
        AnsiConsole.Write(table);
    }

    private static string Joined(JsonNode rows, Func<JsonNode, string> format) =>
        rows.AsArray() is { Count: > 0 } items ? string.Join(", ", items.Select(row => format(row!))) : "–";
}
