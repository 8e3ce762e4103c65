using System.Security.Claims;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Shops;
using Ecom.Shops.Privacy;
using Ecom.Storage.Audit;
using Ecom.Uploads;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Fraud.Lists;

/// <summary>The endpoints to find, add, import and remove the entries of a list.</summary>
internal static class ListEntryEndpoints
{
    private const int MaxLimit = 500;

    public static void MapListEntries(this IEndpointRouteBuilder app)
    {
        var group = app.MapGroup("/v1/lists").RequireScope(Scopes.Fraud);
        group.MapGet("/{name}/entries", GetListEntries)
            .ProducesErrors(404)
            .WithSummary("Returns the entries of a list, oldest first.");
        group.MapPost("/{name}/entries", PostListEntry)
            .Audited()
            .ProducesErrors(404, 409)
            .WithSummary("Adds a value to a list, or updates its reason and expiry.")
            .WithDescription("To add many values at once, post a CSV file to /v1/lists/{name}/import.");
        group.MapDelete("/{name}/entries/{position:long}", DeleteListEntry)
            .Audited()
            .ProducesErrors(404)
            .WithSummary("Removes an entry from a list.");
        group.MapPost("/{name}/search", SearchListEntries)
            .ProducesErrors(404)
            .WithSummary("Searches and sorts the entries of a list.")
            .WithDescription("The search is in the body, so that a card number never appears in an address.");
        group.MapGet("/{name}/export", ExportListEntries)
            .Audited()
            .ProducesErrors(404)
            .WithParameter("sort", ListStore.Sorts.Description)
            .WithSummary("Returns all unexpired entries of a list, and records the export.");
        group.MapPost("/{name}/import", ImportListEntries)
            .WithBodyLimit(2 * BodyLimits.MiB)
            .Audited()
            .ProducesErrors(404, 409)
            .WithCsvBody("value,reason,expires\nthief@example.com,Three chargebacks,2099-12-31")
            .WithParameter("reason", "The reason for the rows that have none.")
            .WithSummary("Adds the rows of a CSV file to a list.")
            .WithDescription(
                "The file has the column value or hash, and optionally reason and expires. It can have 10,000 rows "
                + "and 2 MiB. Valid rows are saved, and invalid rows are listed in the response.");
    }

    private static async Task<Results<Ok<Page<ListEntry>>, ValidationProblem, ProblemHttpResult>> GetListEntries(
        string name,
        ListStore lists,
        [AsParameters] PositionPaging paging,
        CancellationToken cancellation,
        int limit = 100)
    {
        var problems = Paging.Validate(limit);
        if (problems.Count > 0)
        {
            return ApiErrors.Invalid(problems);
        }

        if (await lists.FindEntityAsync(name, cancellation) is null)
        {
            return NotFound();
        }

        var found = await lists.PageAsync(name, paging.Position, limit, cancellation);
        return TypedResults.Ok(paging.Page(found, limit, one => one.Position));
    }

    private static async Task<Results<Ok<ListEntry>, ValidationProblem, ProblemHttpResult>> PostListEntry(
        string name,
        ListEntryRequest request,
        ListStore lists,
        PersonalData personal,
        Shop shop,
        TimeProvider clock,
        ClaimsPrincipal user,
        CancellationToken cancellation)
    {
        if (await lists.FindEntityAsync(name, cancellation) is not { } entity)
        {
            return NotFound();
        }

        var entry = request.ToEntry(entity, personal, clock.GetUtcNow(), out var error, shop.Description.Country);
        if (entry is null)
        {
            return ApiErrors.Invalid(error.Field, error.Message);
        }

        return await lists.AddAsync(name, [entry], ApiErrors.GetCallerName(user), cancellation) is [var added]
            ? TypedResults.Ok(added)
            : Full();
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> DeleteListEntry(
        string name, long position, ListStore lists, ClaimsPrincipal user, CancellationToken cancellation) =>
        await lists.RemoveAsync(name, position, ApiErrors.GetCallerName(user), cancellation)
            ? TypedResults.NoContent()
            : ApiErrors.NotListed("entry", $"/v1/lists/{name}/entries");

    private static async Task<Results<Ok<FoundEntries>, ValidationProblem, ProblemHttpResult>> SearchListEntries(
        string name,
        EntrySearch search,
        ListStore lists,
        PersonalData personal,
        Shop shop,
        CancellationToken cancellation)
    {
        if (search is { Offset: < 0 } or { Limit: < 1 or > MaxLimit })
        {
            return ApiErrors.Invalid("limit", $"Must be between 1 and {MaxLimit}, with an offset of 0 or more.");
        }

        if (await lists.FindEntityAsync(name, cancellation) is not { } entity)
        {
            return NotFound();
        }

        var value = ListedText.Parse(
            entity, new ListEntryRequest { Value = search.Text }, personal, shop.Description.Country);
        var spelling = ListedText.HashSpelling(entity, search.Text, personal);
        return TypedResults.Ok(await lists.SearchAsync(name, search, value, spelling, cancellation));
    }

    private static async Task<Results<Ok<IReadOnlyList<ListEntry>>, ProblemHttpResult>> ExportListEntries(
        string name, ListStore lists, CancellationToken cancellation, string sort = "addedAt") =>
        await lists.FindEntityAsync(name, cancellation) is null
            ? NotFound()
            : TypedResults.Ok(await lists.ExportAsync(name, sort, cancellation));

    private static async Task<Results<Ok<ListImport>, ProblemHttpResult>> ImportListEntries(
        string name,
        string? reason,
        string? separator,
        string? dates,
        string? ids,
        HttpContext context,
        ListStore lists,
        PersonalData personal,
        Shop shop,
        TimeProvider clock,
        CancellationToken cancellation)
    {
        if (await lists.FindEntityAsync(name, cancellation) is not { } entity)
        {
            return NotFound();
        }

        using var bytes = new MemoryStream();
        await context.Request.Body.CopyToAsync(bytes, cancellation);
        var parser = new ListFileParser(
            entity, reason, personal, shop.TimeZone, clock.GetUtcNow(), shop.Description.Country);
        var (entries, result) = parser.Parse(bytes.ToArray(), Upload.GetFormat(context.Request, separator), dates, ids);
        return await lists.AddAsync(name, entries, ApiErrors.GetCallerName(context.User), cancellation) is null
            ? Full()
            : TypedResults.Ok(result);
    }

    private static ProblemHttpResult Full() =>
        ApiErrors.Conflict($"All lists together can hold {ListStore.MaxEntries} entries. Remove some first.");

    private static ProblemHttpResult NotFound() => ApiErrors.NotListed("list", "/v1/lists");
}
