using System.Diagnostics.CodeAnalysis;
using System.Net;
using Ecom.Console.Api;

namespace Ecom.Console.Components;

/// <summary>Checks and converts the input of forms.</summary>
internal static class FormInput
{
    /// <summary>Stops a submission with a message, unless the input is valid.</summary>
    public static void Require([DoesNotReturnIf(false)] bool isValid, string message)
    {
        if (!isValid)
        {
            throw new ApiException(HttpStatusCode.BadRequest, message);
        }
    }

    /// <summary>Treats an empty form or query string field as absent.</summary>
    public static string? NullIfEmpty(string? text) => string.IsNullOrWhiteSpace(text) ? null : text.Trim();
}
