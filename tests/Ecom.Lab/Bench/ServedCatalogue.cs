using System.Text.Json;
using Ecom.Cli.Import;
using Ecom.Cli.Simulator;

namespace Ecom.Lab.Bench;

/// <summary>Gives a shop's products the fields of a real catalogue, and adds variants.</summary>
/// <param name="shop">The shop. Its products become the first parents, and copies of them the others.</param>
/// <param name="variants">The number of variants to add.</param>
internal sealed class ServedCatalogue(ImportedShop shop, int variants)
{
    private const int BatchSize = 500;

    private static readonly (string Colour, string Size)[] _options =
        [.. from colour in "navy sand".Split(' ') from size in "S M L XL".Split(' ') select (colour, size)];

    /// <summary>The ids of the variants or, if there are none, of the products.</summary>
    public string[] GetIds() => variants == 0
        ? [.. shop.Products.Select(product => product.ProductId)]
        : [.. Enumerable.Range(0, variants).Select(GetVariantId)];

    public async Task SendAsync(IngestionGateway gateway, CancellationToken cancellation)
    {
        var products = shop.Products.Select(product => Describe(product.ProductId, product.ProductId))
            .Concat(Enumerable.Range(0, variants).Select(DescribeVariant))
            .Select(product => (ReadOnlyMemory<byte>)JsonSerializer.SerializeToUtf8Bytes(product));
        foreach (var batch in products.Chunk(BatchSize))
        {
            var results = await gateway.PutProductsAsync(batch, cancellation);
            if (results.FirstOrDefault(result => result.Status == "rejected") is { } rejected)
            {
                throw new SetupException($"Ingestion rejected a product of the benchmark: {rejected}");
            }
        }
    }

    private static Dictionary<string, object?> Describe(string id, string group) => new()
    {
        ["product_id"] = id,
        ["url"] = $"https://shop.example/products/{Uri.EscapeDataString(group)}?variant={Uri.EscapeDataString(id)}",
        ["image_url"] = $"https://images.shop.example/products/{Uri.EscapeDataString(id)}-front-800x800.jpg",
        ["attributes"] = new { material = "organic cotton", origin = "Portugal", returnable = true },
    };

    private Dictionary<string, object?> DescribeVariant(int number)
    {
        var product = shop.Products[number / _options.Length % shop.Products.Count];
        var (colour, size) = _options[number % _options.Length];
        return new(Describe(GetVariantId(number), GetGroupId(number)))
        {
            ["name"] = $"{product.Name} - {colour} / {size}",
            ["names"] = new { de = $"{product.Name} in {colour}, Größe {size}" },
            ["group"] = GetGroupId(number),
            ["group_name"] = product.Name,
            ["options"] = new { colour, size },
            ["brand"] = product.Brand,
            ["category"] = product.Category,
            ["price"] = product.Price,
            ["stock"] = number % 7 * 10,
        };
    }

    private string GetVariantId(int number) => $"{GetGroupId(number)}-v{number % _options.Length}";

    private string GetGroupId(int number) => number / _options.Length is var group && group < shop.Products.Count
        ? shop.Products[group].ProductId
        : $"bench-style-{group}";
}
