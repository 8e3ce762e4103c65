using Microsoft.AspNetCore.Diagnostics;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Mvc;

namespace Ecom.Hosting.Http;

/// <summary>Responds with 503 and Retry-After, instead of 500, when another service is unavailable.</summary>
public sealed class UnavailableDependency(IProblemDetailsService problems) : IExceptionHandler
{
    private const string RetrySeconds = "2";

    public async ValueTask<bool> TryHandleAsync(
        HttpContext httpContext, Exception exception, CancellationToken cancellationToken) =>
        exception is HttpRequestException
        && await TryWriteAsync(problems, httpContext, exception, "Another service cannot be reached");

    /// <summary>Writes the 503 response, with a title that names the unavailable dependency.</summary>
    public static ValueTask<bool> TryWriteAsync(
        IProblemDetailsService problems,
        HttpContext httpContext,
        Exception exception,
        string title,
        bool mayTakeEffect = false)
    {
        httpContext.Response.StatusCode = StatusCodes.Status503ServiceUnavailable;
        httpContext.Response.Headers.RetryAfter = RetrySeconds;
        return problems.TryWriteAsync(new ProblemDetailsContext
        {
            HttpContext = httpContext,
            Exception = exception,
            ProblemDetails = new ProblemDetails
            {
                Status = StatusCodes.Status503ServiceUnavailable,
                Title = title,
                Detail = mayTakeEffect
                    ? "The request may still take effect. Repeat it with the same id after the seconds in Retry-After."
                    : "Nothing was changed. Try again after the seconds in Retry-After.",
            },
        });
    }
}
