using Ecom.Analytics.Timeline;
using Ecom.Storage.Customers;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Analytics.Privacy;

/// <summary>Exports the data stored about a customer.</summary>
internal sealed class CustomerExportStore(NpgsqlDataSource database, ActivityReader activity)
    : ICustomerExportStore<CustomerExport>
{
    public async Task<CustomerExport?> ExportAsync(DataSubject subject, CancellationToken cancellation)
    {
        const string Segment = "select nullif(segment, '') from customers where customer_id = @customer";

        var customer = subject.Id;
        var guest = await activity.ReadAsGuestAsync(subject, cancellation);

        // On a shared browser, a guest's order counts for the customer who signed in there.
        var guestSales = guest.Sales.Select(sale => sale with { CustomerId = null });
        var export = new CustomerExport(
            customer,
            await database.ExecuteScalarAsync<string?>(Segment, new { customer }, cancellation),
            [.. await activity.ReadVisitsAsync(customer, to: null, limit: null, cancellation), .. guest.Visits],
            [.. await activity.ReadSearchesAsync(customer, cancellation), .. guest.Searches],
            [.. await activity.ReadSalesAsync(customer, to: null, limit: null, cancellation), .. guestSales]);
        return export is { Segment: null, Visits: [], Searches: [], Sales: [] } ? null : export;
    }
}

/// <summary>The data that analytics stores about a customer, newest first.</summary>
internal sealed record CustomerExport(
    string CustomerId,
    string? Segment,
    IReadOnlyList<VisitFacts> Visits,
    IReadOnlyList<SearchFacts> Searches,
    IReadOnlyList<SaleFacts> Sales);
