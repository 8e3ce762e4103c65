using System.Text.Json;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Diagnostics;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Mvc;

namespace Ecom.Hosting.Http;

/// <summary>Explains which part of a request could not be parsed instead of returning an empty 400.</summary>
public sealed partial class BadRequestHandler(IProblemDetailsService problems) : IExceptionHandler
{
    public async ValueTask<bool> TryHandleAsync(
        HttpContext httpContext, Exception exception, CancellationToken cancellationToken) =>
        exception is BadHttpRequestException unreadable && await TryWriteAsync(problems, httpContext, unreadable);

    /// <summary>Writes the response that rejects an unreadable request, with its data as further fields.</summary>
    public static ValueTask<bool> TryWriteAsync(
        IProblemDetailsService problems, HttpContext httpContext, BadHttpRequestException unreadable)
    {
        httpContext.Response.StatusCode = unreadable.StatusCode;
        return problems.TryWriteAsync(new ProblemDetailsContext
        {
            HttpContext = httpContext,
            ProblemDetails = new ProblemDetails
            {
                Status = unreadable.StatusCode,
                Title = unreadable.StatusCode == StatusCodes.Status503ServiceUnavailable
                    ? "The request took too long"
                    : "The request cannot be read",
                Detail = Describe(unreadable),
                Extensions = unreadable.Data.Keys.OfType<string>()
                    .ToDictionary(name => name, name => unreadable.Data[name]),
            },
        });
    }

    /// <summary>Describes the error in terms of the request's fields and parameters.</summary>
    internal static string Describe(BadHttpRequestException unreadable)
    {
        if (unreadable.InnerException is JsonException json)
        {
            var field = json.Path is { Length: > 2 } path ? path[2..] : null;
            return json.Message.Contains("could not be mapped", StringComparison.Ordinal)
                    ? $"{field} is not a known field."
                : MissingFields().Match(json.Message) is { Success: true } missing
                    ? $"The body is missing {missing.Groups[1].Value.Replace("'", "", StringComparison.Ordinal)}."
                : field is not null ? $"{field} has a value of the wrong type.{GetHint(field)}"
                : json.Message.Contains("could not be converted", StringComparison.Ordinal)
                    ? "The body is the wrong kind of JSON value, such as an array where one object is expected."
                : $"The body is not valid JSON from line {json.LineNumber + 1} on.";
        }

        return Value().Match(unreadable.Message) is { Success: true } value
                ? $"{value.Groups[1].Value}: '{value.Groups[2].Value}' cannot be read.{GetHint(value.Groups[1].Value)}"
            : Parameter().Match(unreadable.Message) is { Success: true } parameter
                ? $"{parameter.Groups[1].Value} is missing."
            : MissingBody().IsMatch(unreadable.Message) ? "A JSON body is required."
            : unreadable.Message;
    }

    // Products are sent with prices in major units, so callers expect the same of the price filters.
    private static string GetHint(string name) => name.Split('.')[^1].ToLowerInvariant() is "pricemin" or "pricemax"
        ? " Use a whole number in minor units, such as 1999 for 19.99."
        : "";

    [GeneratedRegex("""^Failed to bind parameter "\S+ (\w+)" from "(.*)"\.$""", RegexOptions.Singleline)]
    private static partial Regex Value();

    [GeneratedRegex("""^Required parameter "\S+ (\w+)" was not provided from (?!body)""")]
    private static partial Regex Parameter();

    [GeneratedRegex("no body was provided|not provided from body")]
    private static partial Regex MissingBody();

    [GeneratedRegex("missing required properties including: (.+?)\\.")]
    private static partial Regex MissingFields();
}
