using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Profiling.Audiences;
using Ecom.Profiling.Destinations.Tools;
using Ecom.Shops.Cleaning;
using Ecom.Storage.Audit;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Profiling.Destinations;

/// <summary>The endpoints that send audiences and campaigns to the lists of a destination.</summary>
internal sealed class SyncEndpoints(
    DestinationStore store, DestinationStatusReader status, ListReader lists, ToolClient client)
{
    private const string Taken = "Another audience or campaign is already sent to this list.";

    public void Map(RouteGroupBuilder destinations)
    {
        var group = destinations.MapGroup("/{id:guid}").RequireScope(Scopes.Ops, Scopes.Marketing);
        group.AddEndpointFilter(ExplainToolErrorAsync);
        group.MapGet("/lists", GetDestinationLists)
            .ProducesErrors(404, 409)
            .WithSummary("Returns up to 500 lists of the tool.");
        group.MapPost("/syncs", CreateSync)
            .ProducesErrors(404, 409)
            .WithSummary("Keeps a list of the tool in step with an audience or a campaign.").Audited();
        group.MapGet("/syncs/{syncId:guid}/unmatched", GetUnmatchedCustomers)
            .ProducesErrors(404)
            .WithSummary("Lists the ids of the members who have no contact in the tool.");
        group.MapDelete("/syncs/{syncId:guid}", DeleteSync)
            .ProducesErrors(404)
            .WithParameter("force", "Deletes the sync at once, and leaves the members in the tool's list.")
            .WithSummary("Empties the tool's list, and then deletes the sync.").Audited();
    }

    private static async ValueTask<object?> ExplainToolErrorAsync(
        EndpointFilterInvocationContext context, EndpointFilterDelegate next)
    {
        try
        {
            return await next(context);
        }
        catch (ToolException error)
        {
            return ApiErrors.Conflict("The request to the tool failed", error.Message);
        }
    }

    private async Task<Results<Ok<List<RemoteList>>, ProblemHttpResult>> GetDestinationLists(
        Guid id, CancellationToken cancellation) =>
        await store.FindAsync(id, cancellation) is { } destination
            ? TypedResults.Ok<List<RemoteList>>(
                client.Connect(destination) is IMailTool tool ? await tool.ReadListsAsync(cancellation) : [])
            : DestinationEndpoints.NotFound();

    private async Task<Results<Created<SyncResponse>, ValidationProblem, ProblemHttpResult>> CreateSync(
        Guid id, SyncRequest request, CancellationToken cancellation)
    {
        if (await store.FindAsync(id, cancellation) is not { IsDeleting: false } destination
            || await status.ReadAsync(id, cancellation) is not [{ Syncs: var syncs }])
        {
            return DestinationEndpoints.NotFound();
        }

        if (await lists.FindAsync(request.ListId ?? Guid.Empty, cancellation) is not { } list)
        {
            return ApiErrors.Invalid("listId", "Must be the id of an active audience or campaign.");
        }

        var (remoteId, name) = (CleanText.Clean(request.RemoteListId), CleanText.Clean(request.RemoteListName));
        if (remoteId?.Length > CleanText.MaxIdLength || name?.Length > CleanText.MaxIdLength)
        {
            return ApiErrors.Invalid(
                name?.Length > CleanText.MaxIdLength ? "remoteListName" : "remoteListId", "At most 100 characters.");
        }

        var conflict = syncs.Any(sync => sync.ListId == list.ListId) ? $"\"{list.Name}\" is already sent to this tool."
            : syncs.Any(sync => sync.RemoteListId == remoteId) ? Taken
            : syncs.Count < DestinationStore.MaxSyncs ? null
            : $"A destination has at most {DestinationStore.MaxSyncs} syncs. Delete those that have ended.";
        if (conflict is not null)
        {
            return ApiErrors.Conflict(conflict);
        }

        var tool = client.Connect(destination) as IMailTool;
        var remote = tool is null ? new RemoteList(remoteId ?? $"{list.ListId}", name ?? list.Name)
            : remoteId is null ? await tool.CreateListAsync(name ?? $"Ecom: {list.Name}", cancellation)
            : remoteId.All(one => char.IsAsciiLetterOrDigit(one) || one is '-' or '_')
                ? await tool.FindListAsync(remoteId, cancellation)
            : null;
        if (remote is null)
        {
            return ApiErrors.Invalid("remoteListId", $"{destination.ToolName} has no list with this id.");
        }

        if (tool is not null && remoteId is not null && !request.ReplaceMembers
            && await tool.ReadMembersAsync(remote, null, cancellation) is { Items.Length: > 0 })
        {
            return ApiErrors.Conflict($"The list \"{remote.Name}\" has members, and Ecom would remove all who are not "
                + $"in \"{list.Name}\". Use a new list, or confirm that its members are replaced (replaceMembers).");
        }

        var syncId = Guid.CreateVersion7();
        return await store.TryAddSyncAsync(id, syncId, list.ListId, remote, cancellation)
            && await FindAsync(id, syncId, cancellation) is { } created
            ? TypedResults.Created($"/v1/destinations/{id}", created)
            : ApiErrors.Conflict(Taken);
    }

    private async Task<Results<Ok<Api.Profiling.Page<string>>, ValidationProblem, ProblemHttpResult>>
        GetUnmatchedCustomers(
        Guid id, Guid syncId, [AsParameters] Paging paging, CancellationToken cancellation, int limit = 100)
    {
        if (Paging.Validate(limit, AudienceEndpoints.MaxLimit) is { Count: > 0 } problem)
        {
            return ApiErrors.Invalid(problem);
        }

        if (await FindAsync(id, syncId, cancellation) is null)
        {
            return ApiErrors.NotListed("sync", "/v1/destinations");
        }

        var found = await status.ReadUnmatchedAsync(syncId, paging.Cursor ?? "", limit, cancellation);
        return TypedResults.Ok(new Api.Profiling.Page<string>(found, paging.LinkNext(found, limit, one => one)));
    }

    private async Task<Results<Accepted<DeletionResponse>, ProblemHttpResult>> DeleteSync(
        Guid id, Guid syncId, CancellationToken cancellation, bool force = false)
    {
        if (await FindAsync(id, syncId, cancellation) is not { } sync)
        {
            return ApiErrors.NotListed("sync", "/v1/destinations");
        }

        await store.DeleteSyncAsync(sync, force, cancellation);
        return TypedResults.Accepted($"/v1/destinations/{id}", new DeletionResponse(RemovesMembers: !force));
    }

    private async Task<SyncResponse?> FindAsync(Guid id, Guid syncId, CancellationToken cancellation) =>
        (await status.ReadAsync(id, cancellation)).SelectMany(one => one.Syncs)
            .FirstOrDefault(sync => sync.SyncId == syncId);
}
