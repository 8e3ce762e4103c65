using System.Security.Claims;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Storage.Audit;

namespace Ecom.Profiling.Audiences;

/// <summary>The endpoints that export the members of an audience or a campaign.</summary>
internal static class ListExportEndpoints
{
    public static void MapListExports(this IEndpointRouteBuilder app)
    {
        Describe(app.MapGet("/v1/audiences/{id:guid}/export", ExportAudience)).WithName(nameof(ExportAudience))
            .WithSummary("Exports all members of an audience as CSV or NDJSON.")
            .WithDescription("With nextProduct=true, each member comes with a recommended product.")
            .WithTags("Audiences");
        Describe(app.MapGet("/v1/campaigns/{id:guid}/export", ExportCampaign)).WithName(nameof(ExportCampaign))
            .WithSummary("Exports the members of a campaign who may be contacted, as CSV or NDJSON.")
            .WithTags("Campaigns");

        static RouteHandlerBuilder Describe(RouteHandlerBuilder route) => route
            .Produces<AudienceMember>(contentType: "application/x-ndjson")
            .ProducesErrors(404, 409)
            .WithParameter("majorUnits", "Writes the amounts of a CSV file in major units, such as 12.5 for 1250.")
            .WithParameter("contacts", "Adds each member's contact details. This needs the scope contacts.")
            .WithParameter("predictions", "Adds each member's predictions.")
            .WithParameter("products", "The number of recommended products for each member, from 0 to 10.")
            .RequireScope(Scopes.Read, Scopes.Marketing).Audited();
    }

    private static async Task<IResult> ExportAudience(
        Guid id,
        ListExport export,
        MemberContacts details,
        ClaimsPrincipal caller,
        CancellationToken cancellation,
        string format = "csv",
        bool nextProduct = false,
        bool majorUnits = false,
        bool predictions = false,
        int products = 0,
        bool contacts = false) =>
        (contacts ? await details.CheckAsync(caller, cancellation) : null) ?? await export.StartAsync(
            id, format, majorUnits, new ExportContent(predictions, products, nextProduct, contacts), cancellation);

    private static async Task<IResult> ExportCampaign(
        Guid id,
        ListExport export,
        MemberContacts details,
        ClaimsPrincipal caller,
        CancellationToken cancellation,
        string format = "csv",
        bool majorUnits = true,
        bool predictions = true,
        int products = 0,
        bool contacts = false) =>
        (contacts ? await details.CheckAsync(caller, cancellation) : null) ?? await export.StartAsync(
            id, format, majorUnits, new ExportContent(predictions, products, Contacts: contacts), cancellation);
}
