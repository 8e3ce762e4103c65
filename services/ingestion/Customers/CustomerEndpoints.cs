using System.ComponentModel.DataAnnotations;
using System.Security.Claims;
using Ecom.Api;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Shops.Cleaning;
using Ecom.Storage.Audit;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Ingestion.Customers;

/// <summary>Finds customers, and returns their contact details.</summary>
internal static class CustomerEndpoints
{
    private const int MaxSearchLength = 320;
    private const int MaxContacts = 1_000;

    public static void MapCustomers(this IEndpointRouteBuilder app)
    {
        var group = app.MapGroup("/v1/customers").RequireScope(Scopes.Read, Scopes.Customers).WithTags("Customers");
        group.MapPost("/search", SearchCustomers)
            .WithSummary("Finds customers by their complete id, e-mail address or phone number.")
            .WithDescription(
                "The address goes into the body to keep it out of logs. The response has up to "
                + $"{CustomerSearchReader.MaxMatches} customers. With the scope contacts, names match too.");
        app.MapPost("/v1/customers/contacts", ReadContacts).WithTags("Customers")
            .RequireScope(Scopes.Contacts).Audited().WithBodyLimit(BodyLimits.MiB)
            .WithSummary("Returns the contact details of customers.")
            .WithDescription("Customers without stored details are left out.");
    }

    public static async Task<Results<Ok<List<CustomerContact>>, ValidationProblem>> ReadContacts(
        ContactRequest request, ContactStore contacts, CancellationToken cancellation) =>
        request.CustomerIds is { Length: <= MaxContacts } ids
            ? TypedResults.Ok(await contacts.RevealAsync(
                [.. ids.Select(CleanText.Clean).OfType<string>()], request.ShippingAddresses, cancellation))
            : ApiErrors.Invalid("customerIds", $"Must be a list of up to {MaxContacts} ids.");

    private static async Task<Results<Ok<IReadOnlyList<CustomerMatch>>, ValidationProblem>> SearchCustomers(
        CustomerSearch search,
        CustomerSearchReader customers,
        ContactStore contacts,
        ClaimsPrincipal caller,
        CancellationToken cancellation)
    {
        if (CleanText.Clean(search.Text) is not { Length: <= MaxSearchLength } text)
        {
            return ApiErrors.Invalid("text", $"Must have 1 to {MaxSearchLength} characters.");
        }

        var named = caller.HasScope(Scopes.Contacts) ? await contacts.FindAsync(text, cancellation) : [];
        var all = (await customers.FindAsync(text, cancellation)).UnionBy(named, match => match.CustomerId);
        return TypedResults.Ok<IReadOnlyList<CustomerMatch>>([.. all.Take(CustomerSearchReader.MaxMatches)]);
    }
}

/// <summary>A request for contact details.</summary>
/// <example>{"customerIds": ["c-2040"]}</example>
internal sealed record ContactRequest
{
    /// <summary>Up to 1,000 current or former ids.</summary>
    [Required]
    public string[]? CustomerIds { get; init; }

    /// <summary>Whether to add the shipping addresses of the customers' orders and payments.</summary>
    public bool ShippingAddresses { get; init; }
}

/// <summary>A search for customers.</summary>
/// <example>{"text": "ann@example.com"}</example>
internal sealed record CustomerSearch
{
    /// <summary>Any id of a customer, an e-mail address in any case, a phone number, or words of a name.</summary>
    [Required]
    public string? Text { get; init; }
}
