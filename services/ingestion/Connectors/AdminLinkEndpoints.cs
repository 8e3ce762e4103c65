using Ecom.Hosting.Keys;

namespace Ecom.Ingestion.Connectors;

/// <summary>Returns the links to the shop's admin pages.</summary>
internal static class AdminLinkEndpoints
{
    public static void MapAdminLinks(this IEndpointRouteBuilder app)
    {
        var links = app.ServiceProvider.GetRequiredService<AdminLinkReader>();
        var group = app.MapGroup("/v1").RequireScope(Scopes.Read, Scopes.Customers);
        group.MapGet("/orders/{orderId}/link", links.FindOrderAsync).WithName("GetOrderLink").WithTags("Orders")
            .WithSummary("Returns the address of an order in the shop's admin pages.");
        group.MapGet("/customers/{customerId}/link", links.FindCustomerAsync).WithName("GetCustomerLink")
            .WithTags("Customers").WithSummary("Returns the address of a customer in the shop's admin pages.");
    }
}
