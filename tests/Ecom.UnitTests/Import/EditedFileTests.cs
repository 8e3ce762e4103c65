using Ecom.Cli.Import;
using Ecom.Import.Reading;

namespace Ecom.UnitTests.Import;

/// <summary>Exports that went through a spreadsheet, a script or an editor.</summary>
public sealed class EditedFileTests : IDisposable
{
    private const string Orders = "InvoiceNo,StockCode,Description,Quantity,InvoiceDate,UnitPrice,CustomerID,Country\n";

    private readonly ShopFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Theory]
    [InlineData("(1)", false)]
    [InlineData("1-", false)]
    [InlineData("-1.0", false)]
    [InlineData("\"(1,00)\"", false)]
    [InlineData("1.0", true)]
    public void A_numeric_flag_means_the_same_in_any_format(string published, bool isActive)
    {
        var history = _files.Read($"SKU,Name,Published,Regular price\nA,Mug,{published},10\n");

        Assert.Equal(isActive, Assert.Single(ShopFiles.Products(history)).GetProperty("active").GetBoolean());
    }

    [Fact]
    public void Yes_and_no_may_be_numbers_with_a_fraction()
    {
        var history = _files.Read("SKU,Name,Price,Active\nA,Mug,10,1.0\nB,Cup,10,0.0\n");

        Assert.Equal(
            [true, false], ShopFiles.Products(history).Select(product => product.GetProperty("active").GetBoolean()));
    }

    [Fact]
    public void A_variant_without_a_price_is_listed_and_its_price_stays_as_it_is()
    {
        var products = ShopFiles.Products(_files.Read(
            "Handle,Title,Option1 Value,Variant SKU,Variant Price\ntee,Tee,S,TEE-S,\ntee,,M,TEE-M,19.90\ntee,,,,\n"));

        Assert.Equal(["Tee - M", "Tee - S"], products.Select(product => product.GetProperty("name").GetString()));
        Assert.False(products[1].TryGetProperty("price", out _));
    }

    [Theory]
    [InlineData("#REF!,90001,Mug,1,2026-03-05,5,K1,Spain")]
    [InlineData("2,#NAME?,Mug,1,2026-03-05,5,K1,Spain")]
    [InlineData("2,90001,Mug,1,2026-03-05,5,#WERT!,Spain")]
    public void A_formula_error_is_not_an_id(string line)
    {
        var history = _files.Read($"{Orders}#1001,90001,Mug,1,2026-03-05,5,K1,Spain\n{line}\n");

        Assert.Equal(1, history.Figures.Orders);
        Assert.Contains("spreadsheet's formula", Assert.Single(history.Rejected.Reasons).Key, StringComparison.Ordinal);
    }

    [Fact]
    public void Null_padding_is_not_part_of_a_field()
    {
        var history = _files.Read($"{Orders}1,90001\0,Mug \0\0,1,2026-03-05,5,K1,Spain\n");

        var product = Assert.Single(ShopFiles.Products(history));
        Assert.Equal(("90001", "Mug"), ($"{product.GetProperty("product_id")}", $"{product.GetProperty("name")}"));
    }

    [Fact]
    public void The_summary_shows_no_control_characters()
    {
        var history = _files.Read($"{Orders}1,90001,\"Big\nred\u001bmug\",1,2026-03-05,5,K1,Spain\n");

        Assert.Contains(
            PreviewText.SampleLines(ReadingSample.Create(history, text => text)).Select(HistoryDisplay.ToPlainText),
            line => line.Contains("Big red mug", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("// orders of March")]
    [InlineData("```json")]
    public void A_line_above_JSON_is_reported(string first)
    {
        var failure = Assert.Throws<SetupException>(() => _files.Read(first + "\n{\"sku\":\"A\",\"price\":5}\n"));

        Assert.Contains("line 1: this is not JSON", failure.Message, StringComparison.Ordinal);
    }
}
