using System.Text.Json;
using Ecom.Cli.Simulator;
using Ecom.Cli.Simulator.Fashion;
using Ecom.Recommendation.Products;
using Ecom.Training.Data;

namespace Ecom.UnitTests.Training;

/// <summary>The fashion shop as training reads it. Views name parents, and purchases name variants.</summary>
internal sealed record FashionFeed(InteractionLine[] Lines, CatalogueProduct[] Catalogue)
{
    public static readonly DateTimeOffset End = new(2026, 2, 16, 0, 0, 0, TimeSpan.Zero);

    /// <summary>Four months with Black Friday, Christmas and the winter sale.</summary>
    public static FashionFeed Usual { get; } = Generate(120);

    /// <summary>Generates a shop that has the incidents in its last week.</summary>
    public static FashionFeed Generate(int days, params IncidentKind[] incidents)
    {
        var last = DateOnly.FromDateTime(End.Date).AddDays(-1);
        Incident[] planted = [.. incidents.Select(kind => new Incident(kind, last.AddDays(-6), last))];
        var shop = FashionShop.Generate(
            new FashionOptions { Customers = 3_000, Days = days, Incidents = planted }, last);
        var catalogue = shop.ProductUpdates.DistinctBy(one => one.ProductId).Select(one => new CatalogueProduct
        {
            ProductId = one.ProductId,
            Name = one.ProductId,
            GroupId = shop.Truth.Variants[one.ProductId].Style.Group,
            Category = shop.Truth.Variants[one.ProductId].Style.Category,
            Price = (long)(100 * one.Price),
            Active = true,
        });
        return new FashionFeed([.. shop.Events.SelectMany(ToLines)], [.. catalogue]);
    }

    public static InteractionLine Line(string visitor, string product, DateTimeOffset at, string kind = "view") =>
        new() { CustomerId = visitor, ProductId = product, Kind = kind, Weight = 1, At = at };

    private static IEnumerable<InteractionLine> ToLines(ShopEvent one)
    {
        if (one.Name is not ("Product Viewed" or "Product Added" or "Order Completed"))
        {
            return [];
        }

        var json = one.Parse();
        var visitor = one.CustomerId ?? $"{json.GetProperty("anonymousId")}";
        var (fields, kind) = (json.GetProperty("properties"), one.Name is "Product Added" ? "cart" : "view");
        return fields.TryGetProperty("products", out var bought)
            ? bought.EnumerateArray().Select(line => Line(visitor, GetId(line), one.At, "purchase"))
            : [Line(visitor, GetId(fields), one.At, kind)];

        static string GetId(JsonElement product) => product.GetProperty("product_id").GetString()!;
    }
}
