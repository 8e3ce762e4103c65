using System.Text.Json;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Simulator;
using Ecom.Import.Products;
using Ecom.Import.Reading;
using Catalogue = Ecom.Import.Products.Catalogue;

namespace Ecom.Cli.Import;

/// <summary>Stores the last loaded shop, so that the simulator can continue from it.</summary>
internal static class SavedShop
{
    private const string FileName = "shop.json";

    public static void Save(string folder, ImportedShop shop) =>
        AtomicFile.Replace(Path.Combine(folder, FileName), file => JsonSerializer.Serialize(file, shop));

    /// <summary>Saves an imported shop, unless it lacks the products or customers that the simulator needs.</summary>
    public static void Save(string folder, History history)
    {
        var shop = new ImportedShop { Products = history.Catalogue.ToShop(), CustomerIds = history.People.CustomerIds };
        if (shop.Products.Count > 0 && shop.CustomerIds.Count > 0)
        {
            Save(folder, shop);
        }
    }

    /// <summary>Returns the products that were sold at a price, ordered by id.</summary>
    public static IReadOnlyList<ShopProduct> ToShop(this Catalogue catalogue)
    {
        var categories = NameCategories.Create(catalogue.Items.Values.Select(item => item.Name));
        var sold = catalogue.Items.Where(item => item.Value is { Sales: > 0, Price: > 0 });
        return
        [
            .. sold.OrderBy(item => item.Key, StringComparer.Ordinal).Select(item => new ShopProduct
            {
                ProductId = item.Key,
                Name = item.Value.Name ?? item.Key,
                Brand = item.Value.Brand,
                Category = item.Value.Category ?? categories(item.Value.Name),
                Price = item.Value.Price,
                Popularity = item.Value.Sales,
            }),
        ];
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
