using System.Text.Json;
using Ecom.Profiling.Customers;
using Ecom.Profiling.Destinations;
using Ecom.Profiling.Disputes;
using Ecom.Profiling.Events;
using Ecom.Profiling.Predictions;
using Ecom.Profiling.Profiles;
using Ecom.Storage.Customers;

namespace Ecom.Profiling.Privacy;

/// <summary>Collects the data stored about a customer or guest.</summary>
internal sealed class CustomerExporter(
    ProfileReader profiles,
    ProfileCache cache,
    LivePredictions predictions,
    CustomerExportStore holdings,
    CustomerListStore customers,
    EventStore events,
    PaymentOutcomeStore outcomes,
    DestinationExportReader destinations)
    : ICustomerExportStore<CustomerExport>
{
    public async Task<CustomerExport?> ExportAsync(DataSubject subject, CancellationToken cancellation)
    {
        var customerId = subject.Id;
        var known = (await cache.TryFindAsync(customerId))?.Read()
            ?? await profiles.FindAsync(customerId, cancellation);
        var behaviour = await events.ExportAsync(subject, cancellation);
        if (known is null && behaviour.EnumerateObject().All(part => part.Value.GetRawText() == "[]"))
        {
            return null;
        }

        return new CustomerExport(
            known,
            behaviour,
            await outcomes.ListAsync(customerId, cancellation),
            await holdings.ReadReplenishmentsAsync(customerId, cancellation),
            await predictions.PredictAsync(customerId, cancellation),
            await customers.ReadAudiencesAsync(customerId, cancellation),
            await holdings.ReadCampaignsAsync(customerId, cancellation),
            await destinations.ReadAsync(customerId, cancellation),
            await holdings.ReadProductsAsync(customerId, cancellation));
    }
}

/// <summary>The data stored about a customer.</summary>
/// <param name="Profile">The customer's profile, with interests and predictions. A guest has none.</param>
/// <param name="Behaviour">The events, orders and cart that conditions read, with amounts in minor units.</param>
/// <param name="PaymentOutcomes">The disputed, fraudulent and suspected payments.</param>
/// <param name="Replenishments">When the customer is expected to need products again.</param>
/// <param name="Predictions">The current predictions with their reasons, or null if there are none.</param>
/// <param name="Audiences">The audiences that the customer belongs to.</param>
/// <param name="Campaigns">The campaigns that include the customer.</param>
/// <param name="Destinations">The customer's contacts in connected tools.</param>
/// <param name="Products">
/// The products that the customer viewed, added to the cart or rated, highest weight first.
/// </param>
internal sealed record CustomerExport(
    CustomerProfile? Profile,
    JsonElement Behaviour,
    IReadOnlyList<PaymentOutcome> PaymentOutcomes,
    IReadOnlyList<ExportedReplenishment> Replenishments,
    PredictionResponse? Predictions,
    IReadOnlyList<ExportedAudience> Audiences,
    IReadOnlyList<ExportedCampaign> Campaigns,
    IReadOnlyList<ExportedContact> Destinations,
    IReadOnlyList<ExportedProduct> Products);
