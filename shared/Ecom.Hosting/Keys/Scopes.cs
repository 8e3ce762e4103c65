using System.Security.Claims;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Authorization.Infrastructure;
using Microsoft.AspNetCore.Builder;

namespace Ecom.Hosting.Keys;

/// <summary>The permissions that a key can have.</summary>
public static class Scopes
{
    /// <summary>Type of the claim that carries a scope; one claim per scope.</summary>
    public const string ClaimType = "scope";

    /// <summary>Send events and catalogue changes.</summary>
    public const string Ingest = "ingest";

    /// <summary>
    /// Send visitor events and request recommendations, but nothing that a stranger could abuse. A key with only this
    /// scope can be embedded in a page or an app.
    /// </summary>
    public const string Collect = "collect";

    /// <summary>Read decisions and features.</summary>
    public const string Read = "read";

    /// <summary>Only assess payments. This is the scope for a checkout.</summary>
    public const string Assess = "assess";

    /// <summary>Assess payments, handle alerts, and write and approve rules.</summary>
    public const string Fraud = "fraud";

    /// <summary>Monitor and operate: rejected events, jobs, models and traces.</summary>
    public const string Ops = "ops";

    /// <summary>Everything, erasure included. Implies all other scopes.</summary>
    public const string Admin = "admin";

    /// <summary>Every scope.</summary>
    public static IReadOnlyList<string> All { get; } = [Ingest, Collect, Read, Assess, Fraud, Ops, Admin];

    /// <summary>Returns whether the caller's key has the scope or admin.</summary>
    public static bool HasScope(this ClaimsPrincipal caller, string scope)
    {
        ArgumentNullException.ThrowIfNull(caller);
        return caller.HasClaim(ClaimType, scope) || caller.HasClaim(ClaimType, Admin);
    }

    /// <summary>
    /// Requires a key with one of the scopes, or admin. A missing key gets 401 and a key with other scopes gets 403.
    /// </summary>
    public static TBuilder RequireScope<TBuilder>(this TBuilder endpoint, params string[] scopes)
        where TBuilder : IEndpointConventionBuilder =>
        endpoint.RequireAuthorization(policy => policy
            .RequireAuthenticatedUser()
            .RequireClaim(ApiKeyHandler.ScopeClaim, [.. scopes, Admin]));

    /// <summary>Returns the scopes that grant access to an endpoint, given its metadata.</summary>
    internal static string[] GetRequired(IEnumerable<object> metadata) =>
    [
        .. metadata.OfType<AuthorizationPolicy>()
            .SelectMany(policy => policy.Requirements.OfType<ClaimsAuthorizationRequirement>())
            .SelectMany(requirement => requirement.AllowedValues!)
            .Distinct(),
    ];
}
