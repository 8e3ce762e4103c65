using System.CommandLine;
using System.Globalization;
using System.IO.Compression;
using System.Text;
using System.Text.Json;
using Ecom.Lab.Commands;
using Ecom.Lab.Evaluate.Customers;

namespace Ecom.UnitTests.Lab.Evaluate;

/// <summary>The commands <c>evaluate rules</c>, <c>segments</c> and <c>basket</c>.</summary>
[Trait("Category", "Slow")]
public sealed class CustomerCommandsTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("ecom-customers").FullName;

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Theory]
    [InlineData("whole milk\nbread,cream cheese \nbread,whole milk\n")]
    [InlineData("\uFEFFwhole milk\r\n\r\n\"bread\",\"cream cheese \"\r\nbread, whole milk,,\r\n,,\r\n")]
    [InlineData("whole milk\nbread;cream cheese \nbread;whole milk;")]
    [InlineData("whole milk\nbread\tcream cheese \nbread\twhole milk")]
    public void Baskets_are_read_in_common_file_formats(string text)
    {
        var file = BasketFile.Read(Write("baskets.csv", text));

        Assert.Equal(["whole milk", "bread", "cream cheese "], file.Items);
        Assert.Equal<int[]>([[0], [1, 2], [1, 0]], file.Baskets);
        Assert.Empty(file.Twins);
    }

    [Fact]
    public void A_name_with_and_without_a_blank_at_the_end_is_one_item_and_is_reported()
    {
        var file = BasketFile.Read(Write("baskets.csv", "cream cheese ,soda\ncream cheese\nsoda"));

        Assert.Equal(["cream cheese ", "soda"], file.Items);
        Assert.Equal(["cream cheese "], file.Twins);
    }

    [Fact]
    public void Blanks_separate_items_where_nothing_else_does()
    {
        var path = Path.Combine(_directory, "retail.dat.gz");
        using (var zip = new GZipStream(File.Create(path), CompressionMode.Compress))
        {
            zip.Write("30 31 32 \n31 \"4\"\n"u8);
        }

        var file = BasketFile.Read(path);

        Assert.Equal(["30", "31", "32", "4"], file.Items);
        Assert.Equal<int[]>([[0, 1, 2], [1, 3]], file.Baskets);
    }

    [Theory]
    [InlineData("", "no basket")]
    [InlineData("a,b\na,\"b\n", "line 2")]
    public void A_file_without_baskets_is_rejected(string text, string reason) => Assert.Contains(
        reason,
        Assert.Throws<SetupException>(() => BasketFile.Read(Write("bad.csv", text))).Message,
        StringComparison.Ordinal);

    [Fact]
    public async Task Item_sets_and_rules_are_counted_and_a_limit_is_reported()
    {
        var path = Write("baskets.csv", "a,b\na,b\na,b,c\nc\n");

        var all = (await EvaluateAsync("rules", "--baskets", path, "--support", "0.5", "--confidence", "0.9"))["eclat"];
        Assert.Equal((4, 2), (all.GetProperty("itemsets").GetInt32(), all.GetProperty("rules").GetInt32()));
        Assert.False(all.TryGetProperty("limitReached", out _));

        var cut = (await EvaluateAsync("rules", "--baskets", path, "--support", "0.5", "--max-itemsets", "3"))["eclat"];
        Assert.Equal((3, 1), (cut.GetProperty("itemsets").GetInt32(), cut.GetProperty("limitReached").GetInt32()));
    }

    [Fact]
    public async Task A_pair_that_is_always_bought_together_is_completed()
    {
        // Every basket has products 10001 and 10002 and random others. A hidden one of the pair is the first
        // suggestion.
        var random = new Random(3);
        var sales = WriteSales(400, number => [10001, 10002, 10003 + random.Next(40)]);

        var rows = await EvaluateAsync("basket", "--log", sales, "--threads", "1");

        Assert.InRange(rows["service"].GetProperty("hr@5").GetDouble(), 0.66, 0.9);
        Assert.Equal(1, rows["service"].GetProperty("answered").GetDouble());
    }

    [Fact]
    public async Task Customers_of_two_kinds_form_two_clusters_without_error()
    {
        var sales = WriteSales(
            120, number => number < 60 ? [10001] : [10001, 10002, 10003, 10004], customers: 120);

        var rows = await EvaluateAsync("segments", "--log", sales, "--threads", "1");

        var inertia = rows["k-means, 2 clusters"].GetProperty("inertia").GetDouble();
        Assert.InRange(inertia, rows["k-means, 3 clusters"].GetProperty("inertia").GetDouble(), 120);
    }

    // Four invoices a day.
    private string WriteSales(int invoices, Func<int, int[]> codes, int customers = 20)
    {
        var text = new StringBuilder(
            "InvoiceNo,StockCode,Description,Quantity,InvoiceDate,UnitPrice,CustomerID,Country\n");
        for (var number = 0; number < invoices; number++)
        {
            var day = new DateOnly(2026, 1, 1).AddDays(number / 4);
            foreach (var code in codes(number))
            {
                text.Append(CultureInfo.InvariantCulture,
                    $"{500_000 + number},{code},THING,1,{day:yyyy-MM-dd} 10:00,2.5,{number % customers},France\n");
            }
        }

        return Write("sales.csv", text.ToString());
    }

    private string Write(string name, string text)
    {
        var path = Path.Combine(_directory, name);
        File.WriteAllText(path, text);
        return path;
    }

    private async Task<Dictionary<string, JsonElement>> EvaluateAsync(params string[] arguments)
    {
        var json = Path.Combine(_directory, "result.json");
        var configuration = new InvocationConfiguration { EnableDefaultExceptionHandler = false };
        var command = EvaluateCommand.Create().Parse([.. arguments, "--json", json]);
        Assert.Equal(0, await command.InvokeAsync(configuration));
        using var result = JsonDocument.Parse(await File.ReadAllTextAsync(json));
        return result.RootElement.GetProperty("results").EnumerateArray().ToDictionary(
            row => row.GetProperty("model").GetString()!, row => row.GetProperty("metrics").Clone());
    }
}
