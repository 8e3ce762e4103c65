using System.Runtime.CompilerServices;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Profiling.Profiles;
using Ecom.Shops;
using Ecom.Storage.Audit;
using Microsoft.AspNetCore.Http.HttpResults;
using static Ecom.Profiling.Audiences.AudienceEndpoints;

namespace Ecom.Profiling.Audiences;

/// <summary>The endpoints for listing, counting and exporting the members of an audience.</summary>
internal static class MemberEndpoints
{
    private const int Concurrency = 8;

    public static void MapAudienceMembers(this IEndpointRouteBuilder app)
    {
        var group = app.MapGroup("/v1/audiences").WithTags("Audiences");
        group.MapGet("/{id:guid}/members", GetAudienceMembers).WithName(nameof(GetAudienceMembers))
            .ProducesErrors(404)
            .WithSummary("Lists the members of an audience, ordered by id.")
            .RequireScope(Scopes.Read, Scopes.Customers);
        group.MapGet("/{id:guid}/export", ExportAudience).WithName(nameof(ExportAudience))
            .Produces<AudienceMember>(contentType: "application/x-ndjson")
            .ProducesErrors(404)
            .WithParameter("majorUnits", "Writes the amounts of a CSV file in major units, such as 12.5 for 1250.")
            .WithSummary("Exports all members of an audience as CSV or NDJSON.")
            .WithDescription("With nextProduct=true, each member comes with a recommended product.")
            .RequireScope(Scopes.Read, Scopes.Marketing).Audited();
        group.MapGet("/{id:guid}/sizes", GetAudienceSizes).WithName(nameof(GetAudienceSizes))
            .ProducesErrors(404)
            .WithSummary("Lists the daily sizes of an audience over the last year, oldest first.")
            .RequireScope(Scopes.Read, Scopes.View);
    }

    private static async Task<Results<Ok<IReadOnlyList<DailySize>>, ProblemHttpResult>> GetAudienceSizes(
        Guid id, AudienceStore store, AudienceSizeStore sizes, CancellationToken cancellation) =>
        await store.FindAsync(id, cancellation) is { RetiredAt: null } audience
            ? TypedResults.Ok(await sizes.ReadAsync(audience, cancellation))
            : NotFound();

    private static async Task<Results<Ok<Page<AudienceMember>>, ValidationProblem, ProblemHttpResult>>
        GetAudienceMembers(
            Guid id,
            AudienceStore store,
            ProfileStore profiles,
            [AsParameters] Paging paging,
            CancellationToken cancellation,
            int limit = 100)
    {
        if (ValidateLimit(limit) is { } problem)
        {
            return problem;
        }

        if (await store.FindAsync(id, cancellation) is not { RetiredAt: null })
        {
            return NotFound();
        }

        var members = await store.ReadMembersAsync(id, paging.Cursor ?? "", limit, cancellation);
        return TypedResults.Ok(new Page<AudienceMember>(
            await DescribeAsync(members, profiles, cancellation),
            paging.LinkNext(members, limit, member => member.CustomerId)));
    }

    private static async Task<IResult> ExportAudience(
        Guid id,
        AudienceStore store,
        ProfileStore profiles,
        NextProducts products,
        Shop shop,
        CancellationToken cancellation,
        string format = "csv",
        bool nextProduct = false,
        bool majorUnits = false)
    {
        if (format is not ("csv" or "ndjson"))
        {
            return TypedResults.ValidationProblem(
                new Dictionary<string, string[]> { ["format"] = ["Must be csv or ndjson."] });
        }

        if (await store.FindAsync(id, cancellation) is not { RetiredAt: null } audience)
        {
            return NotFound();
        }

        // Check before the first line is sent. After that, a failure can only abort the connection.
        if (nextProduct && await products.TryPreviewAsync(customerId: "", 1, cancellation) is null)
        {
            return TypedResults.Problem(
                title: "Recommendation is unavailable",
                detail: "Recommendations are unavailable. Try again later, or export without products.",
                statusCode: StatusCodes.Status503ServiceUnavailable);
        }

        await store.AuditExportAsync(audience, cancellation);
        var members = ReadAllAsync(id, store, profiles, nextProduct ? products : null, cancellation);
        return format == "csv"
            ? new MemberCsvResult(members, nextProduct, majorUnits ? (decimal)Math.Pow(10, shop.MinorDigits) : 1)
            : new NdjsonResult<AudienceMember>(members);
    }

    private static async IAsyncEnumerable<AudienceMember> ReadAllAsync(
        Guid id,
        AudienceStore store,
        ProfileStore profiles,
        NextProducts? products,
        [EnumeratorCancellation] CancellationToken cancellation)
    {
        var after = string.Empty;
        while (await store.ReadMembersAsync(id, after, MaxLimit, cancellation) is { Count: > 0 } page)
        {
            var members = await DescribeAsync(page, profiles, cancellation);
            foreach (var batch in members.Chunk(Concurrency))
            {
                var offered = products is null ? batch : await Task.WhenAll(batch.Select(async member => member with
                {
                    NextProduct = await products.FindAsync(member.CustomerId, cancellation),
                }));
                foreach (var member in offered)
                {
                    yield return member;
                }
            }

            after = page[^1].CustomerId;
        }
    }

    private static async Task<IReadOnlyList<AudienceMember>> DescribeAsync(
        IReadOnlyList<(string CustomerId, DateTimeOffset EnteredAt)> members,
        ProfileStore profiles,
        CancellationToken cancellation)
    {
        var entered = members.ToDictionary(member => member.CustomerId, member => member.EnteredAt);
        var known = await profiles.ReadAsync([.. entered.Keys], cancellation);
        return [.. known.Select(profile => AudienceMember.From(profile, entered[profile.CustomerId]))];
    }
}
