using System.Security.Claims;
using System.Text.Json.Serialization;
using Ecom.Forecasting.Api;
using Ecom.Forecasting.Purchasing;
using Ecom.Forecasting.Suppliers;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Storage.Audit;
using Ecom.Storage.Postgres;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Forecasting.Reorders;

/// <summary>Endpoints to list, accept and dismiss reorder proposals.</summary>
internal static class ReorderEndpoints
{
    private const int MaxAccepted = 1_000;

    private static readonly string[] _states = ["open", "accepted", "dismissed", "no_longer_due"];

    public static void MapReorders(this IEndpointRouteBuilder app)
    {
        app.MapGet("/v1/reorder-proposals", GetReorderProposals)
            .WithParameter("search", TextSearch.ProductDescription)
            .WithParameter("sort", ProposalStore.SortFields.Description)
            .WithSummary("Lists the reorder proposals, by default newest first.")
            .WithDescription("`state` is open, accepted, dismissed or no_longer_due; omit it to list all proposals. "
                + "`format=csv` returns a CSV file.")
            .RequireScope(Scopes.Read, Scopes.View);
        app.MapPost("/v1/reorder-proposals/accept", AcceptReorderProposals)
            .ProducesErrors(409)
            .WithSummary("Accepts several reorder proposals together.")
            .WithDescription($"A request contains up to {MaxAccepted} proposals. If any of them is not open, none is "
                + "accepted. They become one purchase order for each supplier.")
            .WithPurchaseErrors()
            .RequireScope(Scopes.Ops, Scopes.Planning).Audited();
        app.MapPost("/v1/reorder-proposals/{proposalId:guid}/accept", AcceptReorderProposal)
            .ProducesErrors(409)
            .WithSummary("Accepts a reorder proposal.")
            .WithDescription("The optional body overrides `quantity` or `expectedAt`. To change them later, accept the "
                + "proposal again. The order counts as stock from its expected day.")
            .RequireScope(Scopes.Ops, Scopes.Planning).Audited();
        app.MapPost("/v1/reorder-proposals/{proposalId:guid}/received", ReceiveReorderProposal)
            .ProducesErrors(409)
            .WithSummary("Records the total number of units received for an accepted proposal.")
            .WithDescription("The units count as stock, unless a stock report has already included them.")
            .RequireScope(Scopes.Ops, Scopes.Planning).Audited();
        app.MapPost("/v1/reorder-proposals/{proposalId:guid}/dismiss", DismissReorderProposal)
            .ProducesErrors(409)
            .WithSummary("Dismisses a reorder proposal.")
            .WithDescription("No new proposal is made for the product for one day.")
            .RequireScope(Scopes.Ops, Scopes.Planning).Audited();
    }

    private static async Task<Results<Ok<IReadOnlyList<ReorderProposal>>, FileContentHttpResult, ValidationProblem>>
        GetReorderProposals(
        ProposalStore proposals,
        SupplierStore suppliers,
        [AsParameters] OffsetPaging paging,
        CancellationToken cancellation,
        string? state = null,
        string? supplier = null,
        string? search = null,
        string? sort = null,
        string format = CsvFile.Json,
        int? limit = null)
    {
        var problem = ListQuery.Validate(_states, state, format, limit)
            ?? await SupplierQuery.ValidateAsync(suppliers, supplier, cancellation);
        if (problem is not null)
        {
            return ApiErrors.Invalid(problem);
        }

        var count = ListQuery.MaxRows(format, limit);
        var filter = new StockFilter(state, supplier, search, sort);
        var rows = await paging.PageAsync(
            await proposals.ReadAsync(filter, paging.Offset, count, cancellation),
            count,
            () => proposals.CountAsync(filter, cancellation));
        return format == CsvFile.Json ? TypedResults.Ok(rows) : ReorderSheet.Create(rows);
    }

    private static async Task<Results<Ok<ReorderProposal>, NotFound, ValidationProblem, ProblemHttpResult>>
        AcceptReorderProposal(
        Guid proposalId,
        ProposalStore proposals,
        ClaimsPrincipal user,
        TimeProvider clock,
        CancellationToken cancellation,
        PlacedOrder? order = null)
    {
        if (OrderRules.Validate(order?.Quantity, order?.ExpectedAt, clock) is { } problem)
        {
            return ApiErrors.Invalid(problem);
        }

        var accepted = new AcceptedProposal
        {
            ProposalId = proposalId,
            Quantity = order?.Quantity,
            ExpectedAt = order?.ExpectedAt,
        };
        return await proposals.AcceptAsync(accepted, user.Identity?.Name ?? "unknown", cancellation) switch
        {
            null => TypedResults.NotFound(),
            { OrderState: "cancelled" } => OrderRules.Cancelled(),
            { State: "accepted", ReceivedQuantity: var arrived } when arrived > order?.Quantity =>
                OrderRules.TooFew(arrived),
            { State: "accepted" } proposal => TypedResults.Ok(proposal),
            { } proposal => Reject(proposal),
        };
    }

    private static async Task<Results<Ok<List<ReorderProposal>>, ValidationProblem, ProblemHttpResult>>
        AcceptReorderProposals(
        AcceptProposalsRequest sent,
        ProposalStore proposals,
        ClaimsPrincipal user,
        TimeProvider clock,
        CancellationToken cancellation)
    {
        if (sent.Proposals is not { Count: >= 1 and <= MaxAccepted } orders
            || orders.OfType<AcceptedProposal>().DistinctBy(order => order.ProposalId).Count() < orders.Count)
        {
            return ApiErrors.Invalid("proposals", $"Select 1 to {MaxAccepted} different proposals.");
        }

        var problems = orders.Select(order => OrderRules.Validate(order.Quantity, order.ExpectedAt, clock));
        if (problems.FirstOrDefault(one => one is not null) is { } problem)
        {
            return ApiErrors.Invalid(problem);
        }

        var (isAccepted, found) = await proposals.AcceptAllAsync(
            sent, user.Identity?.Name ?? "unknown", cancellation);
        return isAccepted ? TypedResults.Ok(found)
            : found.Find(proposal => proposal.State != "open") is { } closed ? Reject(closed)
            : ApiErrors.Invalid("proposals", "Some of these proposals do not exist.");
    }

    private static async Task<Results<Ok<ReorderProposal>, NotFound, ProblemHttpResult>> DismissReorderProposal(
        Guid proposalId, ProposalStore proposals, ClaimsPrincipal user, CancellationToken cancellation)
    {
        var proposal = await proposals.DismissAsync(proposalId, user.Identity?.Name ?? "unknown", cancellation);
        return proposal is null ? TypedResults.NotFound()
            : proposal.State == "dismissed" ? TypedResults.Ok(proposal)
            : Reject(proposal);
    }

    private static async Task<Results<Ok<ReorderProposal>, NotFound, ValidationProblem, ProblemHttpResult>>
        ReceiveReorderProposal(
        Guid proposalId, ReceivedUnits received, ProposalStore proposals, CancellationToken cancellation)
    {
        if (received.Quantity < 0)
        {
            return ApiErrors.Invalid("quantity", "At least 0: all units received so far.");
        }

        return await proposals.ReceiveAsync(proposalId, received.Quantity, cancellation) switch
        {
            null => TypedResults.NotFound(),
            { OrderState: null, State: var state } =>
                ApiErrors.Conflict("Not ordered", $"The proposal is {state}: accept it first."),
            { OrderState: "cancelled" } => OrderRules.Cancelled(),
            { OrderedQuantity: { } ordered } when ordered < received.Quantity => OrderRules.TooMany(ordered),
            { } proposal => TypedResults.Ok(proposal),
        };
    }

    private static ProblemHttpResult Reject(ReorderProposal proposal) => proposal.State == "no_longer_due"
        ? ApiErrors.Conflict(
            "Withdrawn", $"{proposal.Name ?? proposal.ProductId} is no longer due: {ReorderReason.Withdrawn(proposal)}")
        : ApiErrors.Conflict(
            "Already decided",
            $"{proposal.Name ?? proposal.ProductId}: the proposal was {proposal.State} "
                + $"by {proposal.DecidedBy}.");
}

/// <summary>The proposals to accept together.</summary>
/// <example>{"proposals": [{"proposalId": "92bf3d6d-665a-1977-8c41-c8de3371503f", "quantity": 144}]}</example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record AcceptProposalsRequest
{
    /// <summary>The proposals, each at most once.</summary>
    public required IReadOnlyList<AcceptedProposal> Proposals { get; init; }

    /// <summary>The delivery address. The default is the last one used. "" means none.</summary>
    public string? DeliveryAddress { get; init; }

    /// <summary>A note for the suppliers.</summary>
    public string? Note { get; init; }
}

/// <summary>A proposal with the quantity and delivery time of its order.</summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record AcceptedProposal
{
    /// <summary>The ID of the proposal.</summary>
    public required Guid ProposalId { get; init; }

    /// <summary>The number of units. The default is the proposed quantity.</summary>
    public int? Quantity { get; init; }

    /// <summary>The expected delivery time. The default is the end of the lead time.</summary>
    public DateTimeOffset? ExpectedAt { get; init; }
}

/// <summary>The received quantity of an order.</summary>
/// <example>{"quantity": 120}</example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record ReceivedUnits
{
    /// <summary>The total number of units received so far. Sending the same number again changes nothing.</summary>
    public required int Quantity { get; init; }
}

/// <summary>The quantity and delivery time of an order placed from a proposal.</summary>
/// <example>{"quantity": 144}</example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record PlacedOrder
{
    /// <summary>The number of units. The default is the proposed quantity.</summary>
    public int? Quantity { get; init; }

    /// <summary>The expected delivery time. The default is the end of the lead time.</summary>
    public DateTimeOffset? ExpectedAt { get; init; }
}
