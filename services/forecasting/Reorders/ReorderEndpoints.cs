using System.Security.Claims;
using System.Text.Json.Serialization;
using Ecom.Forecasting.Api;
using Ecom.Forecasting.Suppliers;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Forecasting.Reorders;

/// <summary>Endpoints to list, accept and dismiss reorder proposals.</summary>
internal static class ReorderEndpoints
{
    private static readonly string[] _states = ["open", "accepted", "dismissed", "no_longer_due"];

    public static void MapReorders(this IEndpointRouteBuilder app)
    {
        app.MapGet("/v1/reorder-proposals", GetReorderProposals)
            .WithName(nameof(GetReorderProposals))
            .WithSummary("Proposals, newest first. state: open, accepted, dismissed or no_longer_due; none means all. "
                + "format=csv gives a file for spreadsheets.")
            .RequireScope(Scopes.Read);
        app.MapPost("/v1/reorder-proposals/{proposalId:guid}/accept", AcceptReorderProposal)
            .WithName(nameof(AcceptReorderProposal))
            .ProducesErrors(409)
            .WithSummary("Accepts a proposal, with another quantity or day if the body says so. The order counts "
                + "as stock until it arrives, or that day is over.")
            .WithDescription("Accept it again to change quantity or expectedAt.")
            .RequireScope(Scopes.Ops);
        app.MapPost("/v1/reorder-proposals/{proposalId:guid}/received", ReceiveReorderProposal)
            .WithName(nameof(ReceiveReorderProposal))
            .ProducesErrors(409)
            .WithSummary("Reports how many units have arrived in all. Send the new stock first.")
            .RequireScope(Scopes.Ops);
        app.MapPost("/v1/reorder-proposals/{proposalId:guid}/dismiss", DismissReorderProposal)
            .WithName(nameof(DismissReorderProposal))
            .ProducesErrors(409)
            .WithSummary("Dismisses a proposal: no new one for this product for a day.")
            .RequireScope(Scopes.Ops);
    }

    private static async Task<Results<Ok<IReadOnlyList<ReorderProposal>>, FileContentHttpResult, ValidationProblem>>
        GetReorderProposals(
        ReorderStore proposals,
        SupplierStore suppliers,
        [AsParameters] OffsetPaging paging,
        CancellationToken cancellation,
        string? state = null,
        string? supplier = null,
        string format = CsvFile.Json,
        int? limit = null)
    {
        var problem = ListQuery.Validate(_states, state, format, paging.Offset, limit)
            ?? await ListQuery.ValidateSupplierAsync(suppliers, supplier, cancellation);
        if (problem is not null)
        {
            return problem;
        }

        var count = ListQuery.MaxRows(format, limit);
        var rows = paging.Page(await proposals.ReadAsync(state, supplier, paging.Offset, count, cancellation), count);
        return format == CsvFile.Json ? TypedResults.Ok(rows) : ReorderSheet.Create(rows);
    }

    private static async Task<Results<Ok<ReorderProposal>, NotFound, ValidationProblem, ProblemHttpResult>>
        AcceptReorderProposal(
        Guid proposalId,
        ReorderStore proposals,
        ClaimsPrincipal user,
        TimeProvider clock,
        CancellationToken cancellation,
        PlacedOrder? order = null)
    {
        if (OrderRules.Validate(order?.Quantity, order?.ExpectedAt, clock) is { } problem)
        {
            return problem;
        }

        return await proposals.AcceptAsync(
            proposalId, order, user.Identity?.Name ?? "unknown", clock.GetUtcNow(), cancellation) switch
        {
            null => TypedResults.NotFound(),
            { OrderState: "cancelled" } => OrderRules.Cancelled(),
            { State: "accepted", ReceivedQuantity: var arrived } when arrived > order?.Quantity => OrderRules.TooFew(arrived),
            { State: "accepted" } proposal => TypedResults.Ok(proposal),
            { } proposal => Reject(proposal),
        };
    }

    private static async Task<Results<Ok<ReorderProposal>, NotFound, ProblemHttpResult>> DismissReorderProposal(
        Guid proposalId,
        ReorderStore proposals,
        ClaimsPrincipal user,
        TimeProvider clock,
        CancellationToken cancellation)
    {
        var proposal = await proposals.DismissAsync(
            proposalId, user.Identity?.Name ?? "unknown", clock.GetUtcNow(), cancellation);
        return proposal is null ? TypedResults.NotFound()
            : proposal.State == "dismissed" ? TypedResults.Ok(proposal)
            : Reject(proposal);
    }

    private static async Task<Results<Ok<ReorderProposal>, NotFound, ValidationProblem, ProblemHttpResult>>
        ReceiveReorderProposal(
        Guid proposalId,
        ReceivedUnits received,
        ReorderStore proposals,
        PurchaseOrderStore orders,
        CancellationToken cancellation)
    {
        if (received.Quantity < 0)
        {
            return OrderRules.TooMany(null);
        }

        if (await proposals.FindAsync(proposalId, cancellation) is not { } proposal)
        {
            return TypedResults.NotFound();
        }

        return await orders.ReceiveAsync(proposalId, received.Quantity, cancellation) switch
        {
            null => TypedResults.Problem(
                title: "Not ordered",
                detail: $"The proposal is {proposal.State}: accept it first.",
                statusCode: StatusCodes.Status409Conflict),
            { State: "cancelled" } => OrderRules.Cancelled(),
            { } order when order.Quantity < received.Quantity => OrderRules.TooMany(order),
            { } order => TypedResults.Ok(
                proposal with { ReceivedQuantity = order.ReceivedQuantity, OrderState = order.State }),
        };
    }

    private static ProblemHttpResult Reject(ReorderProposal proposal) => proposal.State == "no_longer_due"
        ? TypedResults.Problem(
            title: "Withdrawn",
            detail: "The proposal is no longer due: stock or forecast has changed. See state=open for current ones.",
            statusCode: StatusCodes.Status409Conflict)
        : TypedResults.Problem(
            title: "Already decided",
            detail: $"The proposal was {proposal.State} by {proposal.DecidedBy}.",
            statusCode: StatusCodes.Status409Conflict);
}

/// <summary>The received quantity of an order.</summary>
/// <example>{"quantity": 120}</example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record ReceivedUnits
{
    /// <summary>The total number of units received so far. Sending the same number again changes nothing.</summary>
    public required int Quantity { get; init; }
}
