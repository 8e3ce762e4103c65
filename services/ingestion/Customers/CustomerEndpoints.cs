using System.ComponentModel.DataAnnotations;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Shops.Cleaning;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Ingestion.Customers;

/// <summary>Finds customers.</summary>
internal static class CustomerEndpoints
{
    private const int MaxSearchLength = 320;

    public static void MapCustomers(this IEndpointRouteBuilder app)
    {
        var group = app.MapGroup("/v1/customers").RequireScope(Scopes.Read, Scopes.Customers).WithTags("Customers");
        group.MapPost("/search", SearchCustomers).WithName(nameof(SearchCustomers))
            .WithSummary("Finds customers by their complete id, e-mail address or phone number.")
            .WithDescription(
                "The address goes into the body to keep it out of logs. The response has up to "
                + $"{CustomerSearchReader.MaxMatches} customers.");
    }

    private static async Task<Results<Ok<IReadOnlyList<CustomerMatch>>, ValidationProblem>> SearchCustomers(
        CustomerSearch search, CustomerSearchReader customers, CancellationToken cancellation) =>
        CleanText.Clean(search.Text) is { Length: <= MaxSearchLength } text
            ? TypedResults.Ok(await customers.FindAsync(text, cancellation))
            : ApiErrors.Field("text", $"Must have 1 to {MaxSearchLength} characters.");
}

/// <summary>A search for customers.</summary>
/// <example>{"text": "ann@example.com"}</example>
internal sealed record CustomerSearch
{
    /// <summary>Any id of a customer, an e-mail address in any case, or a phone number.</summary>
    [Required]
    public string? Text { get; init; }
}
