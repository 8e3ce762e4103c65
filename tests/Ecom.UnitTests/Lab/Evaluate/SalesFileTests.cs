using Ecom.Lab.Evaluate.Forecast;

namespace Ecom.UnitTests.Lab.Evaluate;

/// <summary>The formats of the sales that forecasts are evaluated on.</summary>
public sealed class SalesFileTests : IDisposable
{
    private readonly FileInfo _file = new(Path.Combine(Path.GetTempPath(), $"ecom-sales-{Guid.NewGuid():N}.csv"));

    public void Dispose() => _file.Delete();

    [Fact]
    public void A_Shopify_export_gives_variants_with_their_style()
    {
        var shop = Read("""
            Name,Created at,Lineitem quantity,Lineitem name,Lineitem price,Lineitem sku
            #2,2026-03-03 23:30:00 -0500,2,Oxford shirt - Blue / M,80.00,ox-m
            #1,2026-03-01 09:00:00 -0500,1,Oxford shirt - Blue / M,80.00,ox-m
            #1,2026-03-01 09:00:00 -0500,1,Gift card,50.00,
            """);

        var shirt = shop.Products.Single(product => product.Id == "ox-m");
        Assert.Equal((new DateOnly(2026, 3, 1), "Oxford shirt"), (shop.FirstDay, shirt.Group));
        Assert.Equal([1, 0, 2], shirt.Demand);
        Assert.Null(shop.Products.Single(product => product.Id == "Gift card").Group);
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
    }

    private ShopDemand Read(string text, int thin = 1)
    {
        File.WriteAllText(_file.FullName, text);
        return SalesFile.Read(_file, thin);
    }
}
