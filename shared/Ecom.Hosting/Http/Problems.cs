using System.Diagnostics;
using Ecom.Hosting.Keys;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Ecom.Hosting.Http;

internal static class Problems
{
    private const int MaxErrors = 50;

    public static void AddProblems(this WebApplicationBuilder builder)
    {
        builder.Services.Configure<RouteHandlerOptions>(routes => routes.ThrowOnBadRequest = true);
        builder.Services.AddExceptionHandler<BadRequestHandler>();
        builder.Services.AddExceptionHandler<UnavailableDependency>();
        builder.Services.AddProblemDetails(problems => problems.CustomizeProblemDetails = context =>
        {
            context.ProblemDetails.Instance ??= context.HttpContext.Request.Path;
            context.ProblemDetails.Extensions["traceId"] =
                Activity.Current?.TraceId.ToHexString() ?? context.HttpContext.TraceIdentifier;
            if (context.HttpContext.Response.StatusCode == StatusCodes.Status401Unauthorized)
            {
                context.ProblemDetails.Detail ??=
                    "Send a valid key in X-Api-Key, as Bearer token, or as user name of HTTP Basic.";
            }

            if (context.HttpContext.Response.StatusCode == StatusCodes.Status403Forbidden
                && context.ProblemDetails.Detail is null)
            {
                var scopes = Scopes.GetRequired(
                    context.HttpContext.GetEndpoint()?.Metadata ?? EndpointMetadataCollection.Empty);
                context.ProblemDetails.Detail =
                    $"This request needs a key with the scope {string.Join(" or ", scopes)}.";
                context.ProblemDetails.Extensions["requiredScopes"] = scopes;
            }

            Shorten(context.ProblemDetails);
        });
        builder.Services.AddSingleton<IProblemDetailsWriter, FallbackWriter>();
    }

    private static void Shorten(ProblemDetails problem)
    {
        problem.Title = ErrorText.Shorten(problem.Title);
        problem.Detail = ErrorText.Shorten(problem.Detail);
        problem.Instance = ErrorText.Shorten(problem.Instance);
        if (problem is HttpValidationProblemDetails validation)
        {
            validation.Errors = validation.Errors
                .SelectMany(error => error.Value, (error, message) => (error.Key, Message: message))
                .Take(MaxErrors)
                .GroupBy(error => ErrorText.Shorten(error.Key), error => ErrorText.Shorten(error.Message))
                .ToDictionary(errors => errors.Key, errors => errors.ToArray());
        }
    }

    /// <summary>Writes the same problem details for clients that do not accept JSON.</summary>
    private sealed class FallbackWriter(IOptions<ProblemDetailsOptions> options) : IProblemDetailsWriter
    {
        public bool CanWrite(ProblemDetailsContext context) => true;

        public async ValueTask WriteAsync(ProblemDetailsContext context)
        {
            var (problem, response) = (context.ProblemDetails, context.HttpContext.Response);
            problem.Status ??= response.StatusCode;
            problem.Title ??= ReasonPhrases.GetReasonPhrase(response.StatusCode);
            options.Value.CustomizeProblemDetails?.Invoke(context);
            await response.WriteAsJsonAsync<object>(problem, options: null, "application/problem+json");
        }
    }
}
