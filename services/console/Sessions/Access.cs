using System.Security.Claims;
using Ecom.Hosting.Keys;
using Microsoft.AspNetCore.Authorization;

namespace Ecom.Console.Sessions;

/// <summary>The authorization policies that decide which pages and buttons the console offers.</summary>
internal static class Access
{
    public const string View = Scopes.View;
    public const string Customers = Scopes.Customers;
    public const string Contacts = Scopes.Contacts;
    public const string Fraud = Scopes.Fraud;
    public const string Planning = Scopes.Planning;
    public const string Marketing = Scopes.Marketing;
    public const string Merchandising = Scopes.Merchandising;
    public const string Models = Scopes.Models;
    public const string System = Scopes.System;
    public const string Privacy = Scopes.Privacy;
    public const string Admin = Scopes.Admin;

    // Each policy accepts the scope of its name, and the broad scopes that keys may have instead.
    private static readonly Dictionary<string, string[]> _broadScopes = new()
    {
        [View] = [Scopes.Read],
        [Customers] = [Scopes.Read],
        [Contacts] = [],
        [Fraud] = [],
        [Planning] = [Scopes.Ops],
        [Marketing] = [Scopes.Ops],
        [Merchandising] = [Scopes.Ops],
        [Models] = [Scopes.Ops],
        [System] = [Scopes.Ops],
        [Privacy] = [],
        [Admin] = [],
    };

    public static bool Allows(ClaimsPrincipal user, string access) =>
        user.HasScope(access) || _broadScopes[access].Any(user.HasScope);

    public static bool AllowsAnything(ClaimsPrincipal user) =>
        _broadScopes.Keys.Any(access => access != Contacts && Allows(user, access));

    public static void AddPolicies(AuthorizationOptions options)
    {
        foreach (var access in _broadScopes.Keys)
        {
            options.AddPolicy(access, policy => policy.RequireAssertion(context => Allows(context.User, access)));
        }
    }
}
