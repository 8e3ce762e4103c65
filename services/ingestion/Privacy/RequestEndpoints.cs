using System.Text;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Ingestion.Privacy;

/// <summary>Reads the register of privacy requests.</summary>
internal static class RequestEndpoints
{
    public const string Path = "/v1/privacy/requests";

    private const string Kinds = "export, erasure or reinstatement";
    private const string States = "pending, completed, failed or cancelled";

    public static void MapPrivacyRequests(this IEndpointRouteBuilder app)
    {
        var group = app.MapGroup(Path).RequireScope(Scopes.Privacy).WithTags("Privacy");
        group.MapGet("", ListPrivacyRequests)
            .WithParameter("kind", $"Only requests of this kind: {Kinds}.")
            .WithParameter("state", $"Only requests in this state: {States}.")
            .WithSummary("Lists the exports, erasures and reinstatements, newest first.");
        group.MapGet("/{id:guid}", GetPrivacyRequest).ProducesErrors(404)
            .WithSummary("Returns a request with the confirmation of each service and destination.");
        group.MapGet("/{id:guid}/confirmation", GetPrivacyConfirmation)
            .Produces<string>(contentType: "text/plain").ProducesErrors(404, 409)
            .WithSummary("Returns the confirmation of a completed request as a text file.");
    }

    private static async Task<Results<Ok<IReadOnlyList<PrivacyRequest>>, ValidationProblem>> ListPrivacyRequests(
        [AsParameters] OffsetPaging paging,
        RequestStore requests,
        string? kind,
        string? state,
        CancellationToken cancellation,
        int limit = 50)
    {
        var errors = Paging.Validate(limit);
        if (kind is not (null or PrivacyRequest.Export or PrivacyRequest.Erasure or PrivacyRequest.Reinstatement))
        {
            errors[nameof(kind)] = [$"Must be {Kinds}."];
        }

        if (state is not (null or PrivacyRequest.Pending or PrivacyRequest.Completed or PrivacyRequest.Failed
            or PrivacyRequest.Cancelled))
        {
            errors[nameof(state)] = [$"Must be {States}."];
        }

        if (errors.Count > 0)
        {
            return ApiErrors.Invalid(errors);
        }

        var (items, total) = await requests.ListAsync(kind, state, Math.Max(0, paging.Offset), limit, cancellation);
        paging.SetTotal(total);
        return TypedResults.Ok(paging.Page(items, limit));
    }

    private static async Task<Results<Ok<PrivacyRequest>, ProblemHttpResult>> GetPrivacyRequest(
        Guid id, RequestStore requests, CancellationToken cancellation) =>
        await requests.ReadAsync(id, cancellation) is { } request
            ? TypedResults.Ok(request)
            : ApiErrors.NotListed("request", Path);

    private static async Task<IResult> GetPrivacyConfirmation(
        Guid id, RequestStore requests, CancellationToken cancellation) =>
        await requests.ReadAsync(id, cancellation) switch
        {
            null => ApiErrors.NotListed("request", Path),
            { State: PrivacyRequest.Completed } request => Results.File(
                Encoding.UTF8.GetBytes(ConfirmationText.Write(request)),
                "text/plain; charset=utf-8",
                $"{request.Kind}-{id}.txt"),
            var request => ApiErrors.Conflict($"The request's state is {request.State}, so it has no confirmation."),
        };
}
