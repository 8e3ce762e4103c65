using System.Net.Http.Headers;
using System.Text;
using System.Text.Encodings.Web;
using Ecom.Hosting.Http;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Microsoft.Net.Http.Headers;

namespace Ecom.Hosting.Keys;

/// <summary>
/// Reads the key from <c>X-Api-Key</c>, <c>Authorization: Bearer</c> or the HTTP Basic user name (as Segment sends it).
/// Endpoints that allow browser calls also accept it in the query string.
/// </summary>
internal sealed class ApiKeyHandler(
    IOptionsMonitor<AuthenticationSchemeOptions> options, ILoggerFactory logger, UrlEncoder encoder, ApiKeys keys)
    : AuthenticationHandler<AuthenticationSchemeOptions>(options, logger, encoder)
{
    public const string RateClaim = "rate";
    public const string VisitorRateClaim = "visitor-rate";

    private string? _rejectedOrigin;

    protected override Task<AuthenticateResult> HandleAuthenticateAsync()
    {
        var presented = PresentedKey(Request);
        if (presented is null)
        {
            return Task.FromResult(AuthenticateResult.NoResult());
        }

        if (keys.Find(presented) is not { } key)
        {
            return Task.FromResult(AuthenticateResult.Fail("Unknown key."));
        }

        if (key.FindRejectedOrigin(Request) is { } origin)
        {
            _rejectedOrigin = origin;
            return Task.FromResult(AuthenticateResult.Fail("Pages of this origin may not use the key."));
        }

        return Task.FromResult(AuthenticateResult.Success(new AuthenticationTicket(key.Principal, ApiKeys.Scheme)));
    }

    protected override Task HandleChallengeAsync(AuthenticationProperties properties)
    {
        if (_rejectedOrigin is not null)
        {
            return ApiErrors.Create(
                StatusCodes.Status403Forbidden,
                $"Pages of {_rejectedOrigin} may not use the key. Add them to its \"origins\" in the console.",
                "Origin not allowed").ExecuteAsync(Context);
        }

        // A Basic challenge to a page's script would make the browser prompt its user for a password.
        Response.Headers.Append(HeaderNames.WWWAuthenticate, "Bearer");
        if (Request.Headers["Sec-Fetch-Mode"] is [] or ["navigate"])
        {
            Response.Headers.Append(HeaderNames.WWWAuthenticate, "Basic realm=\"ecom\", charset=\"UTF-8\"");
        }

        return base.HandleChallengeAsync(properties);
    }

    public static string? PresentedKey(HttpRequest request)
    {
        if (request.Headers.TryGetValue("X-Api-Key", out var header) && header.Count == 1)
        {
            return header[0];
        }

        if (request.Headers.Authorization.Count == 0)
        {
            return PageAccess.GetQueryKey(request);
        }

        if (!AuthenticationHeaderValue.TryParse(request.Headers.Authorization, out var authorization)
            || authorization.Parameter is not { } parameter)
        {
            return null;
        }

        return authorization.Scheme switch
        {
            "Bearer" => parameter,
            "Basic" => ParseBasicUserName(parameter),
            _ => null,
        };
    }

    private static string? ParseBasicUserName(string parameter)
    {
        var buffer = new byte[parameter.Length];
        return Convert.TryFromBase64String(parameter, buffer, out var length)
            ? Encoding.UTF8.GetString(buffer, 0, length).Split(':', 2)[0]
            : null;
    }
}
