using System.Net;
using System.Text.Json;
using Microsoft.AspNetCore.Mvc;

namespace Ecom.Console.Api;

/// <summary>A service rejected a request or is unavailable. The message is written for the person who asked.</summary>
public sealed class ApiException(HttpStatusCode status, string message) : Exception(message)
{
    public const string CorrectFields = "Correct the following, then try again.";
    public const string SubmitAgain = "Submit it again to overwrite theirs, or cancel to see it.";

    public HttpStatusCode Status => status;

    /// <summary>The validation messages, each starting with the name of its field.</summary>
    public IReadOnlyList<string> Details { get; init; } = [];

    /// <summary>What the service must know about the format of an uploaded file, or null.</summary>
    public FormatQuestion? Question { get; init; }

    public static ApiException Unavailable(string service) => new(
        HttpStatusCode.ServiceUnavailable,
        $"The {service.Replace('-', ' ')} service is unavailable. Try again in a moment.");

    public static async Task<ApiException> FromAsync(
        HttpResponseMessage response, string service, CancellationToken cancellation)
    {
        var problem = await ReadProblemAsync(response, cancellation);
        var details = problem.Errors.SelectMany(
            error => error.Value, (error, text) => error.Key is "" ? text : $"{Format.Words(error.Key)}: {text}");
        var message = response.StatusCode switch
        {
            HttpStatusCode.Unauthorized => $"The {service} service does not accept the console's sign-in. "
                + "Its setting Services:Console must name this console.",
            HttpStatusCode.Forbidden when problem.Extensions.ContainsKey("requiredScopes") =>
                "Your role does not allow this. Ask an administrator for access.",
            HttpStatusCode.PreconditionFailed => $"{problem.Detail} {SubmitAgain}",
            _ when problem.Errors.Count > 0 => CorrectFields,

            // Such a detail tells a program which request to send next.
            HttpStatusCode.NotFound when problem.Detail?.Contains("/v1/", StringComparison.Ordinal) != false =>
                $"{problem.Title?.TrimEnd('.') ?? "Not found"}.",
            _ => problem.Detail ?? problem.Title ?? Unavailable(service).Message,
        };
        return new ApiException(response.StatusCode, message)
        {
            Details = [.. details],
            Question = problem.Extensions.TryGetValue("question", out var asked) && asked is JsonElement question
                ? question.Deserialize<FormatQuestion>(JsonSerializerOptions.Web)
                : null,
        };
    }

    private static async Task<ValidationProblemDetails> ReadProblemAsync(
        HttpResponseMessage response, CancellationToken cancellation)
    {
        try
        {
            return await response.Content.ReadFromJsonAsync<ValidationProblemDetails>(cancellation) ?? new();
        }
        catch (JsonException)
        {
            return new ValidationProblemDetails { Title = null };
        }
    }
}
