using System.Security.Claims;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Hosting.Http;

/// <summary>Creates common error responses and identifies the caller.</summary>
public static class ApiErrors
{
    /// <summary>Creates a 404 response that points to the route that lists the resources.</summary>
    /// <param name="resource">The kind of resource, for example "rule".</param>
    /// <param name="list">The path that lists these resources.</param>
    public static ProblemHttpResult NotFound(string resource, string list) => TypedResults.Problem(
        title: $"No such {resource}", detail: $"GET {list} lists them.", statusCode: StatusCodes.Status404NotFound);

    /// <summary>Creates a 409 response for an operation that the current state does not allow.</summary>
    public static ProblemHttpResult Conflict(string detail) => TypedResults.Problem(
        title: "Not allowed in the current state", detail: detail, statusCode: StatusCodes.Status409Conflict);

    /// <summary>Creates a 400 response for one invalid field.</summary>
    public static ValidationProblem Field(string field, string problem) =>
        TypedResults.ValidationProblem(new Dictionary<string, string[]> { [field] = [problem] });

    /// <summary>Returns the caller's name for audit records.</summary>
    public static string GetCallerName(ClaimsPrincipal user) => user.Identity?.Name ?? "unknown";
}
