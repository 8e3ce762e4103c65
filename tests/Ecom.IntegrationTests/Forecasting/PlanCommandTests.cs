using System.Text;
using System.Text.Json.Nodes;
using Ecom.Api.Forecasting;
using Ecom.Cli.Infrastructure;
using Ecom.Client;
using Ecom.Contracts;
using Ecom.Testing;
using Xunit;

namespace Ecom.IntegrationTests.Forecasting;

/// <summary>Runs <c>./ecom plan</c> as a process, in a separate checkout where only forecasting runs.</summary>
public sealed class PlanCommandTests : IAsyncLifetime
{
    private const string Command = "ecom-cli";

    private readonly string _checkout = Directory.CreateTempSubdirectory("ecom-plan-").FullName;
    private RunningForecasting? _running;

    private RunningForecasting Shop => _running!;

    public async Task InitializeAsync()
    {
        _running = await RunningForecasting.StartAsync();

        // The command searches for its checkout upwards from its own file, so that file cannot be a link.
        foreach (var file in new DirectoryInfo(AppContext.BaseDirectory).EnumerateFileSystemInfos())
        {
            var place = Path.Combine(_checkout, file.Name);
            if (file.Name.StartsWith(Command, StringComparison.Ordinal))
            {
                File.Copy(file.FullName, place);
            }
            else
            {
                File.CreateSymbolicLink(place, file.FullName);
            }
        }

        await File.WriteAllTextAsync(Path.Combine(_checkout, "Ecom.sln"), "");
        var instance = new InstanceDirectory(Path.Combine(_checkout, ".local"));
        instance.Save("state.json", new { forecasting = Shop.Service.Address.Port });
        instance.Save("secrets/keys.json", new { admin = ServiceHost.GetKey("admin") });
    }

    public async Task DisposeAsync()
    {
        await Shop.DisposeAsync();
        Directory.Delete(_checkout, recursive: true);
    }

    [Fact]
    public async Task Every_kind_of_sheet_reaches_the_service()
    {
        await Shop.SellAsync("tea", days: 3, _ => 1);
        var price = new Money { Amount = 999, Currency = "GBP", BaseAmount = 999, BaseCurrency = "GBP" };
        await Shop.PublishAsync(Shop.Product("tea", stock: 5) with { Price = price });
        await Shop.ConsumedAsync();
        (string What, string Sheet, string Stored)[] sheets =
        [
            ("promotions", "id;discount;firstDay;lastDay\nadvent;20 %;2026-12-01;2026-12-07",
                "promotions where discount = 0.2"),
            ("events", "name,kind,firstDay\nStocktaking,closed,2026-12-30", "events where kind = 'closed'"),
            ("prices", "productId;firstDay;price\ntea;2026-12-10;12,99", "planned_prices where price = 1299"),
            ("supply", "productId;supplier;unitCost\ntea;Assam;4,80", "supply where unit_cost = 480"),
            ("restocking", "productId,restocked\ntea,no", "restocking where not restocked"),
            ("suppliers", "supplier;orderCost\nAssam;7,50", "suppliers where order_cost = 750"),
            ("market-prices", "productId,competitor,day,price\ntea,teas.example,2026-11-15,11.50",
                "market_prices where price = 1150"),
            ("corrections", "productId,factor,firstDay,lastDay,reason\ntea,1.5,2026-12-01,2026-12-07,on television",
                "corrections where factor = 1.5"),
        ];
        foreach (var (what, sheet, stored) in sheets)
        {
            var (code, output) = await PlanAsync(what, sheet);

            Assert.True(output.Contains($"1 of 1 lines of {what} taken", StringComparison.Ordinal), output);
            Assert.Equal((what, 0, 1), (what, code, await Shop.CountAsync(stored)));
        }
    }

    [Fact]
    public async Task Invalid_lines_are_reported_and_terms_without_a_column_are_unchanged()
    {
        var planning = new PlanningClient(Shop.Service.CreateClient("admin"));
        await planning.SetSupplierAsync("Müller", new SupplierRequest { Name = "M", LeadTimeDays = 5, PackSize = 6 });
        const string Sheet = "supplier;packSize;orderCost\nMüller;;7,50\nAssam;1;-1\nCeylon;0;2";

        var (code, output) = await PlanAsync("suppliers", Sheet, "--charset", "iso-8859-1", "--json");

        Assert.Equal(1, code);
        Assert.Equal(
            ["3 orderCost", "4 packSize"],
            JsonNode.Parse(output)!["wrong"]!.AsArray().Select(line => $"{line!["line"]} {line["field"]}"));
        var kept = Assert.Single(await planning.GetSuppliersAsync().ToListAsync());
        Assert.Equal(("M", 5, null, 750), (kept.Name, kept.LeadTimeDays, kept.PackSize, kept.OrderCost));

        await AssertRejectedAsync("not text in UTF-8", Sheet);
        await AssertRejectedAsync("At least 0.", Sheet, "--charset", "windows-1252");
        await AssertRejectedAsync("Added: Assam\nIgnored columns: colour", "Vendor;colour\nAssam;red\n;blue");
        await AssertRejectedAsync("'latin 1' is not the name of a code page", Sheet, "--charset", "latin 1");
    }

    private async Task AssertRejectedAsync(string reason, string sheet, params string[] options)
    {
        var (code, output) = await PlanAsync("suppliers", sheet, options);
        Assert.Contains(reason, output, StringComparison.Ordinal);
        Assert.Equal(1, code);
    }

    private async Task<CommandResult> PlanAsync(string what, string sheet, params string[] options)
    {
        var file = Path.Combine(_checkout, "sheet.csv");
        await File.WriteAllTextAsync(file, sheet, Encoding.Latin1);
        return await ExternalCommand.TryRunAsync(
            "dotnet", [Path.Combine(_checkout, $"{Command}.dll"), "plan", what, file, .. options], default);
    }
}
