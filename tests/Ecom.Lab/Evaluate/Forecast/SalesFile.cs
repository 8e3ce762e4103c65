using System.CommandLine;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.RegularExpressions;
using Ecom.Cli.Commands;
using Ecom.Forecasting.Prices.History;
using Ecom.Import.Mappings;
using Ecom.Import.Reading;
using Ecom.Import.Sending;
using Ecom.Import.Tables;

namespace Ecom.Lab.Evaluate.Forecast;

/// <summary>Reads a shop's exports through the importer, into the sales that forecasting would store.</summary>
internal static partial class SalesFile
{
    // In the sample of the M5 competition, a product is an item in one store.
    private const string DailyTotals = """
        {
          "name": "daily-totals",
          "holds": "orders",
          "fields": {
            "order": "item + store + day", "time": "day", "product": "item + store", "quantity": "units",
            "price": "price"
          }
        }
        """;

    private static readonly JsonSerializerOptions _json =
        new() { PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower };

    private static readonly Option<string[]> _sales = new("--sales")
    {
        Description =
            "A shop's orders and products, in any files that an import reads. The default is a simulated shop.",
        AllowMultipleArgumentsPerToken = true,
    };

    private static readonly Option<int> _thin = new("--thin")
    {
        Description = "With --sales: keeps every nth order and every nth product, to make a small shop of a large one.",
        DefaultValueFactory = _ => 1,
    };

    [GeneratedRegex(@"^(?<style>.+) - (.+ / )?(\d\d?([.,]5)?|X*[SL]|M|\dXL)( / .+)?$", RegexOptions.NonBacktracking)]
    private static partial Regex SizedName { get; }

    /// <summary>Adds the options that name the files and say how they are read.</summary>
    public static void AddTo(Command command)
    {
        command.Add(_sales);
        command.Add(_thin);
        ReadingOptions.AddTo(command);
    }

    public static bool IsGiven(ParseResult parsed) => parsed.GetValue(_sales) is [_, ..];

    /// <exception cref="SetupException">A file cannot be read, or not without answers, or holds no sale.</exception>
    public static ShopDemand Read(ParseResult parsed) =>
        Read(parsed.GetRequiredValue(_sales), ReadingOptions.Get(parsed), parsed.GetValue(_thin));

    /// <inheritdoc cref="Read(ParseResult)"/>
    public static ShopDemand Read(string[] paths, ImportOptions options, int thin = 1)
    {
        var (reading, now) = (options.ToReadOptions(new("USD", "UTC")), TimeProvider.System.GetUtcNow());
        using var reader = new HistoryReader(reading);
        using var history = reader.Preview(
            [.. paths.Select(ByteSource.FromFile)],
            [.. options.ParseMappings([]), .. MappingFile.Parse(DailyTotals, nameof(DailyTotals))],
            _ => { },
            () => TimeSpan.Zero,
            now);
        reader.RequireAnswers();
        if (ImportReport.Create("", history, "USD").Rejected is > 0 and var rejected)
        {
            Terminal.Write($"{rejected:N0} lines cannot be read. ./ecom import --dry-run lists them.");
        }

        var catalogue = history.Catalogue.ToJson(now, _ => true)
            .Select(json => JsonSerializer.Deserialize<Product>(json.Span, _json)!)
            .ToDictionary(product => product.ProductId);
        Line[] all = [.. ReadLines(history, reading.Zone)];
        var kept = Thin(all.Select(line => line.Id).Distinct(), thin).ToHashSet();
        var lines = all.Where(line => line.Order % thin == 0 && kept.Contains(line.Id)).ToLookup(line => line.Id);
        return ShopDemand.From(
            string.Join(", ", paths.Select(Path.GetFileName)),
            lines.SelectMany(sold => sold).Select(line => (line.Id, line.Day, line.Units)),
            (product, _) => Describe(product, catalogue.GetValueOrDefault(product.Id), lines[product.Id]));
    }

    private static ShopProduct Describe(ShopProduct product, Product? listed, IEnumerable<Line> lines) => product with
    {
        Category = listed?.Category,
        Group = listed?.Group,
        Options = listed?.Options,
        Style = SizedName.Match(listed?.Name ?? "") is { Success: true } name ? name.Groups["style"].Value : null,
        Paid =
        [
            .. lines.Where(line => line.Price > 0).Select(line =>
                new PricedLine(line.Day, line.Order, (long)Math.Round(100 * line.Price), 0, false)),
        ],
    };

    // As in the service, an order has one line of each product, and charges and gift cards are no goods.
    private static IEnumerable<Line> ReadLines(History history, TimeZoneInfo zone) =>
        from order in history.Events
            .Select(one => (one.At, Sent: JsonSerializer.Deserialize<Event>(one.Json.Span, _json)!))
            .Where(one => one.Sent.Name == "Order Completed").Index()
        let day = DateOnly.FromDateTime(TimeZoneInfo.ConvertTime(order.Item.At, zone).DateTime)
        from lines in order.Item.Sent.Properties!.Products!.Where(line => line.Kind is null)
            .GroupBy(line => line.ProductId!)
        select new Line(
            order.Index, lines.Key, day, (int)Math.Ceiling(lines.Sum(line => line.Quantity)), lines.First().Price);

    private static IEnumerable<string> Thin(IEnumerable<string> values, int every) => every < 1
        ? throw new SetupException($"{_thin.Name} must be at least 1.")
        : values.Where((_, at) => at % every == 0);

    private sealed record Line(int Order, string Id, DateOnly Day, int Units, double Price);

    private sealed record Product(
        string ProductId, string? Name, string? Category, string? Group, Dictionary<string, string>? Options);

    private sealed record Event([property: JsonPropertyName("event")] string? Name, Order? Properties);

    private sealed record Order(OrderLine[]? Products);

    private sealed record OrderLine(string? ProductId, double Quantity, double Price, string? Kind);
}
