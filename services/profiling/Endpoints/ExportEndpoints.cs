using Ecom.Profiling.Storage;
using Ecom.ServiceDefaults.Keys;
using Ecom.ServiceDefaults.OpenApi;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Profiling.Endpoints;

/// <summary>Gives a customer what is held about them here.</summary>
internal static class ExportEndpoints
{
    public static void MapExport(this IEndpointRouteBuilder app) =>
        app.MapGet("/v1/customers/{customerId}/export", ExportCustomer)
            .WithName(nameof(ExportCustomer))
            .ProducesErrors(404)
            .WithSummary("Everything that profiling holds about a customer.")
            .WithTags("Privacy")
            .RequireScope(Scopes.Admin);

    private static async Task<Results<Ok<CustomerExport>, ProblemHttpResult>> ExportCustomer(
        string customerId,
        ProfileStore profiles,
        ProfileCache cache,
        CustomerHoldings holdings,
        CancellationToken cancellation)
    {
        var known = (await cache.TryFindAsync(customerId))?.Read()
            ?? await profiles.FindAsync(customerId, cancellation);
        if (known is null)
        {
            return TypedResults.Problem(
                title: "Nothing is held about this customer", statusCode: StatusCodes.Status404NotFound);
        }

        return TypedResults.Ok(new CustomerExport(
            known,
            await holdings.ReadAudiencesAsync(customerId, cancellation),
            await holdings.ReadProductsAsync(customerId, cancellation)));
    }
}

/// <summary>What is held about a customer.</summary>
/// <param name="Profile">Who they are, with interests and predictions.</param>
/// <param name="Audiences">Those that they are in.</param>
/// <param name="Products">What they looked at, put into the cart or rated, heaviest first.</param>
internal sealed record CustomerExport(
    CustomerProfile Profile, IReadOnlyList<HeldAudience> Audiences, IReadOnlyList<HeldProduct> Products);
