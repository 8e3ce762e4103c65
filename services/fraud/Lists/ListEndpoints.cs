using System.Security.Claims;
using Ecom.Fraud.Decisions;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Shops.Privacy;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Fraud.Lists;

/// <summary>
/// The endpoints for lists of cards, devices, addresses and other values. Rules can query a list, or the list can have
/// its own action.
/// </summary>
internal static class ListEndpoints
{
    private const int MaxReasonLength = 500;

    public static void MapLists(this IEndpointRouteBuilder app)
    {
        var group = app.MapGroup("/v1/lists").RequireScope(Scopes.Fraud);
        group.MapGet("", (ListStore lists, CancellationToken cancellation) => lists.ListAsync(cancellation))
            .WithName("GetLists")
            .WithSummary("Returns all lists.");
        group.MapPost("", PostList)
            .WithName(nameof(PostList))
            .ProducesErrors(409)
            .WithSummary("Creates a list.");
        group.MapGet("/{name}/entries", GetListEntries)
            .WithName(nameof(GetListEntries))
            .ProducesErrors(404)
            .WithSummary("Returns the entries of a list, oldest first.");
        group.MapPost("/{name}/entries", PostListEntry)
            .WithName(nameof(PostListEntry))
            .ProducesErrors(404, 409)
            .WithSummary("Adds a value to a list, or updates its reason and expiry.");
        group.MapDelete("/{name}/entries/{position:long}", DeleteListEntry)
            .WithName(nameof(DeleteListEntry))
            .ProducesErrors(404)
            .WithSummary("Removes an entry from a list.");
        group.MapGet("/{name}/changes", (
            string name, ChangeLogStore changes, CancellationToken cancellation) =>
            changes.ListAsync("list", name, 200, cancellation))
            .WithName("GetListChanges")
            .WithSummary("Returns the audit log of a list, newest first.");
    }

    private static async Task<Results<Created<EntityList>, ValidationProblem, ProblemHttpResult>> PostList(
        ListRequest request, ListStore lists, ClaimsPrincipal user, CancellationToken cancellation)
    {
        var problems = request.Validate();
        if (problems.Count > 0)
        {
            return TypedResults.ValidationProblem(problems);
        }

        var list = new EntityList
        {
            Name = request.Name!,
            Entity = request.Entity!,
            Action = request.Action is RuleAction.Score ? null : request.Action,
            Description = request.Description!,
            Author = ApiErrors.GetCallerName(user),
            CreatedAt = default,
            Entries = 0,
        };
        return await lists.CreateAsync(list, cancellation) is { } created
            ? TypedResults.Created($"/v1/lists/{list.Name}/entries", created)
            : ApiErrors.Conflict("There is already a list with this name.");
    }

    private static async Task<Results<Ok<Page<ListEntry>>, ValidationProblem, ProblemHttpResult>> GetListEntries(
        string name,
        ListStore lists,
        [AsParameters] PositionPaging paging,
        CancellationToken cancellation,
        int limit = 100)
    {
        var problems = paging.Validate(limit);
        if (problems.Count > 0)
        {
            return TypedResults.ValidationProblem(problems);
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
        TimeProvider clock,
        ClaimsPrincipal user,
        CancellationToken cancellation)
    {
        if (await lists.FindEntityAsync(name, cancellation) is not { } entity)
        {
            return NotFound();
        }

        var value = ListedText.Parse(entity, request, personal);
        if (value is null)
        {
            return ApiErrors.Field("value", ListedText.GetRequirement(entity));
        }

        if (string.IsNullOrWhiteSpace(request.Reason) || request.Reason.Length > MaxReasonLength)
        {
            return ApiErrors.Field("reason", $"Required: why it is on the list, at most {MaxReasonLength} characters.");
        }

        if (request.ExpiresAt <= clock.GetUtcNow())
        {
            return ApiErrors.Field("expiresAt", "It has already expired: give a time in the future, or none.");
        }

        var entry = new ListEntry
        {
            Position = 0,
            List = name,
            Value = value,
            Reason = request.Reason,
            Author = ApiErrors.GetCallerName(user),
            AddedAt = default,
            ExpiresAt = request.ExpiresAt,
        };
        return await lists.AddAsync(name, entry, cancellation) switch
        {
            { Changed: { } added } => TypedResults.Ok(added),
            { Rejection: { } rejection } => ApiErrors.Conflict(rejection),
            _ => NotFound(),
        };
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> DeleteListEntry(
        string name, long position, ListStore lists, ClaimsPrincipal user, CancellationToken cancellation) =>
        await lists.RemoveAsync(name, position, ApiErrors.GetCallerName(user), cancellation)
            ? TypedResults.NoContent()
            : ApiErrors.NotFound("entry", $"/v1/lists/{name}/entries");

    private static ProblemHttpResult NotFound() => ApiErrors.NotFound("list", "/v1/lists");
}
