using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Shops.Cleaning;
using Ecom.Shops.Lookups;
using Ecom.Shops.Privacy;
using Ecom.Storage.Audit;
using Ecom.Uploads;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Ingestion.Lookups;

/// <summary>Manages the files from which the missing fields of payments are filled.</summary>
internal static class LookupEndpoints
{
    private static readonly string _names = $"One of: {string.Join(", ", PaymentLookups.Names)}.";

    public static void MapLookups(this IEndpointRouteBuilder app)
    {
        app.ServiceProvider.GetRequiredService<LookupPublisher>().Map(app);
        app.MapGet("/v1/shared-settings/lookups/{name}/{version}", GetTable)
            .RequireScope(Scopes.Service).ExcludeFromDescription();

        var group = app.MapGroup("/v1/lookups").WithTags("Look-ups").RequireScope(Scopes.Fraud);
        group.MapGet("", (LookupStore store, CancellationToken cancellation) => store.ListAsync(cancellation))
            .WithName("GetLookupFiles")
            .WithSummary("Returns the look-up files that are in use.");
        group.MapPut("/{name}", PutLookupFile).Audited()
            .WithOwnBodyLimit()
            .WithParameter("name", _names)
            .WithBody<Stream>("application/octet-stream", """ "prefix,country,funding\n999001,GB,debit" """)
            .WithSummary("Uploads or replaces a look-up file.")
            .WithDescription(
                "IP databases are in MaxMind's format (256 MiB), card ranges are CSV (64 MiB), and domains are one "
                + "per line (16 MiB). A file may be compressed with gzip. If it is rejected, the previous one stays.");
        group.MapDelete("/{name}", DeleteLookupFile).Audited()
            .ProducesErrors(404)
            .WithParameter("name", _names)
            .WithSummary("Removes a look-up file.");
        group.MapPost("/search", SearchLookupFiles)
            .WithSummary("Looks up one value, as a payment would.");
    }

    private static async Task<IResult> GetTable(
        string name, string version, LookupStore store, CancellationToken cancellation) =>
        await store.ReadAsync(name, version, cancellation) is { } table ? Results.Bytes(table) : Results.NotFound();

    private static async Task<Results<Ok<LookupFile>, ValidationProblem, ProblemHttpResult>> PutLookupFile(
        string name,
        string? separator,
        HttpContext context,
        LookupCompiler compiler,
        LookupStore store,
        LookupPublisher publisher,
        CancellationToken cancellation)
    {
        if (context.Features.Get<IHttpMaxRequestBodySizeFeature>() is { IsReadOnly: false } bodySize)
        {
            bodySize.MaxRequestBodySize = null;
        }

        if (!PaymentLookups.Names.Contains(name))
        {
            return ApiErrors.Invalid("name", _names);
        }

        try
        {
            var request = context.Request;
            var file = request.ContentType?.StartsWith("multipart/", StringComparison.OrdinalIgnoreCase) == true
                ? throw new InvalidDataException("Send the file itself as the body, as curl --upload-file does.")
                : await compiler.CompileAsync(
                    name, request.Body, request.ContentLength, Upload.GetFormat(request, separator), cancellation);
            var saved = await store.SaveAsync(name, file, ApiErrors.GetCallerName(context.User), cancellation);
            await publisher.ReloadAsync(cancellation);
            return TypedResults.Ok(saved);
        }
        catch (InvalidDataException invalid)
        {
            return ApiErrors.Create(StatusCodes.Status400BadRequest, invalid.Message, "The file was rejected");
        }
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> DeleteLookupFile(
        string name, LookupStore store, LookupPublisher publisher, CancellationToken cancellation)
    {
        if (!PaymentLookups.Names.Contains(name) || !await store.DeleteAsync(name, cancellation))
        {
            return ApiErrors.NotListed("look-up file", "/v1/lookups");
        }

        await publisher.ReloadAsync(cancellation);
        return TypedResults.NoContent();
    }

    private static Results<Ok<LookupResult>, ValidationProblem> SearchLookupFiles(
        LookupRequest request, PaymentLookups lookups, PersonalData personal)
    {
        var value = CleanText.Clean(request.Value) ?? "";
        var bin = PaymentChecks.Bin(value.Replace(" ", "", StringComparison.Ordinal))
            ?? PaymentChecks.ExtractLongBin(value);
        var domain = DomainFile.Parse(personal.Email(value)?.Derived ?? value);
        if (bin is null && domain is null && personal.Ip(value) is null)
        {
            return ApiErrors.Invalid(
                "value", "Enter a public IP address, a card's first six to eight digits, or an e-mail domain.");
        }

        var (country, isProxy) = lookups.FindIp(value);
        var card = lookups.FindCard(bin);
        return TypedResults.Ok(new LookupResult
        {
            IpCountry = country,
            IpIsProxy = isProxy,
            CardCountry = card?.Country,
            CardFunding = card?.Funding,
            CardScheme = card?.Scheme,
            EmailIsDisposable = lookups.IsDisposable(domain),
        });
    }
}
