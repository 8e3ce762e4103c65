using System.Text.Json;
using Ecom.Api;
using Ecom.Contracts.Customers;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Ingestion.Connectors.Deliveries;
using Ecom.Ingestion.Imports;
using Ecom.Shops.Cleaning;
using Ecom.Storage.Audit;
using Ecom.Storage.Erasure;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Ingestion.Privacy;

/// <summary>Maps the endpoints for exporting and erasing a customer's data.</summary>
internal static class PrivacyEndpoints
{
    public static void MapPrivacy(this IEndpointRouteBuilder app)
    {
        var group = app.MapGroup("/v1/customers/{customerId}").RequireScope(Scopes.Privacy).WithTags("Privacy");
        group.MapGet("/export", ExportCustomer).Audited()
            .ProducesErrors(404)
            .WithSummary("Exports all data that ingestion stores about a customer.");
        group.MapPost("/erase", EraseCustomer).Audited()
            .WithSummary("Erases a customer in every service.")
            .WithDescription(
                "Later events of this customer are rejected. A person must give a reason in the header "
                + $"{AuditContext.ReasonHeader}, and a key may.");
        app.MapErasureStatus();
    }

    private static async Task<Results<Ok<CustomerResponse>, ProblemHttpResult>> ExportCustomer(
        string customerId, CustomerDataStore customers, CancellationToken cancellation) =>
        CleanText.Clean(customerId) is { } id && await customers.ExportAsync(id, cancellation) is { } export
            ? TypedResults.Ok(export)
            : ApiErrors.NotFound("No data is stored about this customer");

    private static async Task<Results<Accepted<Erasure>, ProblemHttpResult>> EraseCustomer(
        string customerId, CustomerDataStore customers, CancellationToken cancellation) =>
        AuditContext.Current is { IsPerson: true } audit && string.IsNullOrWhiteSpace(audit.Reason)
            ? ApiErrors.Create(StatusCodes.Status400BadRequest, "Give a reason for the erasure.", "No reason")
        : CleanText.Clean(customerId) is { Length: <= CleanText.MaxIdLength } id
            ? TypedResults.Accepted((string?)null, await customers.EraseAsync(id, cancellation))
            : ApiErrors.Create(StatusCodes.Status400BadRequest, "1 to 100 characters.", "Not a customer id");
}

/// <summary>All data that ingestion stores about a customer.</summary>
internal sealed record CustomerResponse(
    string CustomerId,
    IReadOnlyList<string> MergedIds,
    IReadOnlyList<HashedKey> Keys,
    IReadOnlyList<UploadedRow> UploadedRows,
    ExportedCustomer? Customer,
    IReadOnlyList<Consent> Consents,
    IReadOnlyList<ExportedDelivery> Deliveries,
    IReadOnlyList<string> AnonymousIds,
    IReadOnlyList<OrderResponse> Orders,
    IReadOnlyList<ExportedRejection> Rejections,
    IReadOnlyList<JsonElement> Events,
    CustomerContact? Contact);
