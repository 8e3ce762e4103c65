using Ecom.Import.Sending;
using Ecom.Lab.Evaluate.Forecast;

namespace Ecom.UnitTests.Lab.Evaluate;

/// <summary>The formats of the sales that forecasts are evaluated on.</summary>
public sealed class SalesFileTests : IDisposable
{
    private readonly FileInfo _file = new(Path.Combine(Path.GetTempPath(), $"ecom-sales-{Guid.NewGuid():N}.csv"));

    public void Dispose() => _file.Delete();

    [Fact]
    public void An_export_gives_what_an_import_would_store_and_sizes_share_a_style()
    {
        var shop = Read("""
            Name,Financial Status,Created at,Cancelled at,Lineitem quantity,Lineitem name,Lineitem price,Lineitem sku
            #3,voided,2026-03-03 10:00:00 -0500,2026-03-03 11:00:00 -0500,5,Oxford shirt - Blue / M,80.00,ox-m
            #2,paid,2026-03-03 09:30:00 -0500,,2,Oxford shirt - Blue / M,80.00,ox-m
            #1,paid,2026-03-01 09:00:00 -0500,,1,Oxford shirt - Blue / M,80.00,ox-m
            #1,,2026-03-01 09:00:00 -0500,,1,Toner - Mini,50.00,toner
            """);

        var shirt = shop.Products.Single(product => product.Id == "ox-m");
        Assert.Equal((new DateOnly(2026, 3, 1), "Oxford shirt"), (shop.FirstDay, shirt.Style));
        Assert.Equal([1, 0, 2], shirt.Demand);
        Assert.Null(shop.Products.Single(product => product.Id == "toner").Style);
    }

    [Fact]
    public void Receipts_have_a_row_for_each_piece_and_can_be_thinned()
    {
        const string Receipts = """
            Date,Time,Transaction,Item
            01-02-2026,09:00:00,1,Bread
            01-02-2026,09:00:00,1,Bread
            01-02-2026,09:00:00,1,Scone
            02-02-2026,09:00:00,2,Bread
            03-02-2026,09:00:00,3,Bread
            """;

        Assert.Equal([2, 1, 1], Read(Receipts).Products.Single(product => product.Id == "Bread").Demand);
        Assert.Equal([2, 0, 1], Assert.Single(Read(Receipts, thin: 2).Products).Demand);
        Assert.Throws<SetupException>(() => Read(Receipts, thin: 0));
        Assert.Contains(
            "--dates",
            Assert.Throws<SetupException>(() => Read(Receipts, dates: null)).Message, StringComparison.Ordinal);
    }

    private ShopDemand Read(string text, int thin = 1, string? dates = "day-first")
    {
        File.WriteAllText(_file.FullName, text);
        return SalesFile.Read([_file.FullName], new ImportOptions { Dates = dates }, thin);
    }
}
