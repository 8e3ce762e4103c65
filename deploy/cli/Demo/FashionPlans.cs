using Ecom.Cli.Simulator.Fashion;

namespace Ecom.Cli.Demo;

/// <summary>Enters the fashion shop's suppliers, coupons and open purchase orders into forecasting.</summary>
internal static class FashionPlans
{
    private const string Service = "forecasting";

    public static async Task AddSuppliersAsync(SystemClient client, TimeProvider clock, CancellationToken cancellation)
    {
        var today = DateOnly.FromDateTime(clock.GetUtcNow().UtcDateTime);
        foreach (var supplier in FashionShop.Suppliers)
        {
            var terms = new { supplier.Name, supplier.LeadTimeDays, supplier.LeadTimeDeviation, supplier.PackSize };
            var body = supplier == Supplier.Overseas ? DemoStock.AddCalendar(terms, today) : terms;
            await client.PutAsync(Service, $"/v1/suppliers/{supplier.Id}", body, cancellation);
        }
    }

    public static async Task AddAsync(
        SystemClient client, FashionHistory shop, TimeProvider clock, CancellationToken cancellation)
    {
        foreach (var (id, variant) in shop.Truth.Variants.Where(one => one.Value.Style.Parts.Count == 0))
        {
            var terms = new { Supplier = variant.Style.Supplier.Id, CoverDays = variant.Style.Supplier.ReviewDays };
            await client.PutAsync(Service, $"/v1/products/{id}/supply", terms, cancellation);
        }

        // A collection whose predecessor has sold replaces it.
        var sold = shop.Truth.Demand.Where(day => day.Value.Units > day.Value.Lost)
            .Select(day => shop.Truth.Variants[day.Key.ProductId].Style.Group).ToHashSet();
        var listed = shop.ProductUpdates.Select(update => shop.Truth.Variants[update.ProductId].Style).Distinct();
        foreach (var style in listed.Where(one => one.Year == clock.GetUtcNow().Year && sold.Contains(one.Replaces!)))
        {
            var launch = new { style.FirstDay, style.Replaces };
            await client.PutAsync(Service, $"/v1/launches/{style.Group}", launch, cancellation);
        }

        // Markdowns are not promotions here, because they change the price in the catalogue.
        foreach (var sale in shop.Truth.Sales.Where(sale => sale.Season is null))
        {
            var promotion = new { sale.Discount, FirstDay = sale.From, LastDay = sale.Until };
            await client.PutAsync(Service, $"/v1/promotions/{sale.Code}", promotion, cancellation);
        }

        // A repeated demo must not order twice.
        if ((await client.GetAsync(Service, "/v1/purchasing/orders?limit=1", cancellation)).Rows().Count > 0)
        {
            return;
        }

        var today = DateOnly.FromDateTime(clock.GetUtcNow().UtcDateTime);
        await DemoPurchases.AddFashionAsync(client, shop, today, cancellation);
    }
}
