using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Storage.Audit;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Routing;

namespace Ecom.Storage.Customers;

/// <summary>Reads the data that a service stores about a customer.</summary>
/// <typeparam name="TExport">The service's data.</typeparam>
public interface ICustomerExportStore<TExport>
    where TExport : class
{
    /// <summary>Returns the data under a customer's current id, or null if there is none.</summary>
    Task<TExport?> ExportAsync(DataSubject subject, CancellationToken cancellation);
}

/// <summary>Exports the data stored about a customer, and records who did so in the audit log.</summary>
public static class CustomerExportEndpoints
{
    /// <summary>Maps the endpoint, with a summary for the API reference.</summary>
    public static void MapCustomerExport<TStore, TExport>(this IEndpointRouteBuilder app, string summary)
        where TStore : ICustomerExportStore<TExport>
        where TExport : class =>
        app.MapGet("/v1/customers/{customerId}/export", ExportCustomer<TStore, TExport>)
            .WithName(nameof(ExportCustomer))
            .ProducesErrors(404)
            .WithSummary(summary)
            .WithTags("Privacy")
            .RequireScope(Scopes.Privacy).Audited();

    private static async Task<Results<Ok<TExport>, ProblemHttpResult>> ExportCustomer<TStore, TExport>(
        string customerId, [AsParameters] DataSubjectQuery query, TStore exports, CancellationToken cancellation)
        where TStore : ICustomerExportStore<TExport>
        where TExport : class
    {
        var subject = await query.ReadAsync(customerId, cancellation);
        if (await exports.ExportAsync(subject, cancellation) is not { } export)
        {
            return ApiErrors.NotFound("No data is stored about this customer");
        }

        await using var connection = await query.Database.OpenConnectionAsync(cancellation);
        await connection.AuditAsync($"customer:{subject.Id}", null, null, cancellation);
        return TypedResults.Ok(export);
    }
}
