using System.Security.Claims;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.ServiceDefaults.Http;

/// <summary>How endpoints say no, and whom they answer.</summary>
public static class Refusals
{
    /// <summary>404, with where to look.</summary>
    /// <param name="what">"rule".</param>
    /// <param name="list">Path that lists them.</param>
    public static ProblemHttpResult Missing(string what, string list) => TypedResults.Problem(
        title: $"No such {what}", detail: $"GET {list} lists them.", statusCode: StatusCodes.Status404NotFound);

    /// <summary>409: not possible in the present state.</summary>
    public static ProblemHttpResult Conflict(string detail) => TypedResults.Problem(
        title: "Not in this state", detail: detail, statusCode: StatusCodes.Status409Conflict);

    /// <summary>400 for one field.</summary>
    public static ValidationProblem Field(string field, string problem) =>
        TypedResults.ValidationProblem(new Dictionary<string, string[]> { [field] = [problem] });

    /// <summary>Who changes something, for the record.</summary>
    public static string NameOf(ClaimsPrincipal user) => user.Identity?.Name ?? "unknown";
}
