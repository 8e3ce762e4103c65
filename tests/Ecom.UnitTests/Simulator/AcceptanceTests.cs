using System.Text;
using System.Text.Json;
using Ecom.Cli.Simulator;
using Ecom.Cli.Simulator.Fashion;
using Read = Ecom.UnitTests.Ingestion.Read;

namespace Ecom.UnitTests.Simulator;

/// <summary>Ingestion accepts everything that the simulator sends.</summary>
[Trait("Category", "Slow")]
public sealed class AcceptanceTests
{
    [Fact]
    public void Ingestion_accepts_every_simulated_event_and_product_at_its_own_time()
    {
        var options = new ShopOptions { Customers = 150, Products = 60, Days = 60 };
        var history = ShopSimulator.Generate(options, Read.Now);
        var live = ShopSimulator.OnTop(history.AsImportedShop(), new OnTopOptions { VisitsPerDay = 100 }, Read.Now);

        foreach (var e in history.Events.Concat(live.Events))
        {
            var read = Read.Json(Encoding.UTF8.GetString(e.Json.Span), sentAt: Read.Now);
            Assert.Null(read.Rejection);
            Assert.Empty(read.RejectedLines);
            Assert.Equal(e.At, read.OccurredAt);
            Assert.Equal(e.CustomerId, read.CustomerId);
        }

        Assert.All(history.Catalogue.Concat(live.Catalogue), product =>
            Assert.Null(Read.Product(JsonElement.Parse(product.Span)).Rejection));
    }

    [Fact]
    public void Ingestion_accepts_every_event_and_product_of_the_fashion_shop_and_ignores_no_field()
    {
        var yesterday = DateOnly.FromDateTime(Read.Now.UtcDateTime).AddDays(-1);
        var shop = FashionShop.Generate(new FashionOptions { Customers = 200, LiveDays = 2 }, yesterday);

        var events = shop.Events.Select(e => (e.At, Read.Json(Encoding.UTF8.GetString(e.Json.Span), Read.Now)));
        var products = shop.ProductUpdates.Select(one => (one.At, Read.Product(JsonElement.Parse(one.Json.Span))));
        foreach (var (at, read) in events.Concat(products))
        {
            Assert.Null(read.Rejection);
            Assert.Empty(read.RejectedLines);
            Assert.Empty(read.Ignored);
            Assert.Equal(at, read.OccurredAt);
        }
    }
}
