using System.Security.Claims;
using Ecom.Hosting.Http;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Authorization.Infrastructure;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Hosting.Keys;

/// <summary>The permissions that a key or a person can have.</summary>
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

    /// <summary>Read decisions, features, the event log and models.</summary>
    public const string Read = "read";

    /// <summary>Only assess payments. This is the scope for a checkout.</summary>
    public const string Assess = "assess";

    /// <summary>Assess payments, handle alerts, and write and approve rules.</summary>
    public const string Fraud = "fraud";

    /// <summary>Operate the system and change plans, audiences, placements and models.</summary>
    public const string Ops = "ops";

    /// <summary>Request recommendations for any visitor from a shop's server.</summary>
    public const string Recommend = "recommend";

    /// <summary>Read reports, products, plans, placements and model results, but no individual customer.</summary>
    public const string View = "view";

    /// <summary>Find individual customers and read their profiles.</summary>
    public const string Customers = "customers";

    /// <summary>Read and search the names, addresses and phone numbers of customers.</summary>
    public const string Contacts = "contacts";

    /// <summary>Change purchase orders, suppliers, promotions, prices and forecasts.</summary>
    public const string Planning = "planning";

    /// <summary>Build and export audiences.</summary>
    public const string Marketing = "marketing";

    /// <summary>Preview recommendations, and change placements, their rules and experiments.</summary>
    public const string Merchandising = "merchandising";

    /// <summary>Train, promote and roll back models.</summary>
    public const string Models = "models";

    /// <summary>Read the status of the services, senders, connectors and destinations, and change nothing.</summary>
    public const string Monitor = "monitor";

    /// <summary>Monitor and repair the system: rejected events, failed messages, jobs and traces.</summary>
    public const string System = "system";

    /// <summary>Export and erase a customer's data.</summary>
    public const string Privacy = "privacy";

    /// <summary>Send traces and logs to the console.</summary>
    public const string Telemetry = "telemetry";

    /// <summary>
    /// Follow the stored keys and shop settings, and read facts for analytics. Only services have it.
    /// </summary>
    public const string Service = "service";

    /// <summary>Everything, erasure included. Implies all other scopes.</summary>
    public const string Admin = "admin";

    /// <summary>Every scope.</summary>
    public static IReadOnlyList<string> All { get; } =
    [
        Ingest, Collect, Read, Assess, Fraud, Ops, Recommend, View, Customers, Planning, Marketing, Merchandising,
        Models, Monitor, System, Privacy, Contacts, Telemetry, Service, Admin,
    ];

    /// <summary>Returns whether the caller has the scope or admin.</summary>
    public static bool HasScope(this ClaimsPrincipal caller, string scope) =>
        caller.HasClaim(ClaimType, scope) || caller.HasClaim(ClaimType, Admin);

    /// <summary>Returns whether the caller may learn who individual customers are. The broad scopes may.</summary>
    public static bool MayReadCustomers(this ClaimsPrincipal caller) =>
        caller.HasScope(Customers) || caller.HasScope(Read) || caller.HasScope(Ops);

    /// <summary>Returns the response 403 to a request whose content needs a further scope.</summary>
    /// <param name="what">The start of a sentence, such as "A training set of customers".</param>
    /// <param name="scope">The scope that the caller lacks.</param>
    public static ProblemHttpResult Refuse(string what, string scope) =>
        ApiErrors.Create(StatusCodes.Status403Forbidden, $"{what} needs the scope {scope}.");

    /// <summary>Also requires the right to read customers, for a response that names them.</summary>
    public static TBuilder NamesCustomers<TBuilder>(this TBuilder endpoint)
        where TBuilder : IEndpointConventionBuilder => endpoint.AddEndpointFilter((call, next) =>
            call.HttpContext.User.MayReadCustomers()
                ? next(call)
                : ValueTask.FromResult<object?>(Refuse("This response names customers, so it also", Customers)));

    /// <summary>
    /// Requires a key with one of the scopes, or admin. A missing key gets 401 and a key with other scopes gets 403.
    /// </summary>
    public static TBuilder RequireScope<TBuilder>(this TBuilder endpoint, params string[] scopes)
        where TBuilder : IEndpointConventionBuilder =>
        endpoint.RequireAuthorization(policy => policy
            .RequireAuthenticatedUser()
            .RequireClaim(ClaimType, [.. scopes, Admin]));

    /// <summary>Returns the scopes that grant access to an endpoint, given its metadata.</summary>
    public static string[] GetRequired(IEnumerable<object> metadata) =>
    [
        .. metadata.OfType<AuthorizationPolicy>()
            .SelectMany(policy => policy.Requirements.OfType<ClaimsAuthorizationRequirement>())
            .SelectMany(requirement => requirement.AllowedValues!)
            .Distinct(),
    ];
}
