namespace Ecom.Ingestion.Products;

/// <summary>Describes stored products.</summary>
internal static class CatalogueEntries
{
    public static CatalogueEntry From(ProductRow row) => new()
    {
        ProductId = row.ProductId,
        Aliases = row.Aliases,
        Name = row.Name,
        Brand = row.Brand,
        Category = row.Category,
        Price = row.PriceMinor,
        Currency = row.PriceCurrency,
        Stock = row.Stock,
        Active = row.Active,
        Listed = row.IsListed,
        ListedReason = row.ListedChoice is not null ? ListingReasons.Choice
            : row.Listed is not null ? ListingReasons.Shop
            : row.Inference,
        BackordersAllowed = row.BackordersAllowed,
        RequiresShipping = row.RequiresShipping,
        DisplayPrice = row.DisplayPriceMinor,
        Type = row.Type,
        Names = row.Names,
        Group = row.GroupId,
        GroupName = row.GroupName,
        Options = row.Options,
        Categories = row.GetCategories() ?? [],
        Attributes = row.Attributes,
        Description = row.Description,
        ImageUrl = row.ImageUrl,
        Url = row.Url,
        Cost = row.CostMinor,
        CostCurrency = row.CostCurrency,
        StockByLocation = row.StockReports?.GetLocations(),
        Components = row.Components,
        AvailableFrom = row.AvailableFrom,
        AvailableUntil = row.AvailableUntil,
        ChangedAt = row.ChangedAt.ToUniversalTime(),
    };
}
