using System.Text.Json;
using Ecom.Cli.Simulator;
using Ecom.Import.Reading;

namespace Ecom.Cli.Import;

/// <summary>Stores the last loaded shop, so that the simulator can continue from it.</summary>
internal static class SavedShop
{
    private const string FileName = "shop.json";

    public static void Save(string folder, ImportedShop shop) =>
        ImportFiles.Replace(Path.Combine(folder, FileName), file => JsonSerializer.Serialize(file, shop));

    /// <summary>Saves an imported shop, unless it lacks the products or customers that the simulator needs.</summary>
    public static void Save(string folder, History history)
    {
        ShopProduct[] products =
        [
            .. history.Catalogue.ToShop().Select(product => new ShopProduct
            {
                ProductId = product.ProductId,
                Name = product.Name,
                Brand = product.Brand,
                Category = product.Category,
                Price = product.Price,
                Popularity = product.Popularity,
            }),
        ];
        var shop = new ImportedShop { Products = products, CustomerIds = history.People.CustomerIds };
        if (shop.Products.Count > 0 && shop.CustomerIds.Count > 0)
        {
            Save(folder, shop);
        }
    }

    /// <returns>Null if none was loaded.</returns>
    public static ImportedShop? Load(string folder)
    {
        var path = Path.Combine(folder, FileName);
        try
        {
            return File.Exists(path) ? JsonSerializer.Deserialize<ImportedShop>(File.ReadAllText(path)) : null;
        }
        catch (JsonException error)
        {
            throw new SetupException($"{path} cannot be read ({error.Message}). Delete it and load a shop.", error);
        }
    }
}
