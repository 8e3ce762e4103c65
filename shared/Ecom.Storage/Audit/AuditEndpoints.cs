using System.ComponentModel;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Storage.Audit;

/// <summary>Lists the changes that people and keys made in this service.</summary>
internal static class AuditEndpoints
{
    public static void Map(WebApplication app)
    {
        app.Use(AuditContext.FlowAsync);
        app.MapGet("/v1/audit", ListAuditRecords).WithTags("Audit")
            .RequireScope(
                Scopes.Fraud, Scopes.Ops, Scopes.Planning, Scopes.Marketing, Scopes.Merchandising, Scopes.Models,
                Scopes.System, Scopes.Privacy)
            .WithSummary("Lists the changes made in this service, newest first.")
            .WithDescription("The scope admin sees every record. Other scopes see the changes that they could make.");
        app.MapGet("/v1/audit/configuration", ListConfigurationChanges)
            .WithTags("Audit")
            .RequireScope(Scopes.Service)
            .WithSummary("Lists who changed settings that can affect sales, newest first.")
            .WithDescription("Analytics reads this to explain changes in sales. It covers the shop's settings, "
                + "connectors, placements, experiments, rules, lists, models and promotions.");
    }

    private static async Task<Results<Ok<IReadOnlyList<ConfigurationChange>>, ValidationProblem>>
        ListConfigurationChanges(
            AuditStore store,
            [Description("The earliest time, inclusive.")] DateTimeOffset? from,
            [Description("The latest time, exclusive.")] DateTimeOffset? to,
            [AsParameters] OffsetPaging paging,
            CancellationToken cancellation,
            int limit = 50)
    {
        if (Paging.Validate(limit) is { Count: > 0 } errors)
        {
            return ApiErrors.Invalid(errors);
        }

        var changes = await store.ListConfigurationAsync(
            from ?? DateTimeOffset.MinValue, to ?? DateTimeOffset.MaxValue, paging.Offset, limit, cancellation);
        return TypedResults.Ok(paging.Page(changes, limit));
    }

    private static async Task<Results<Ok<IReadOnlyList<AuditRecord>>, ValidationProblem>> ListAuditRecords(
        AuditStore store,
        [Description("A kind and id such as supplier:acme, or only a kind such as supplier.")] string? subject,
        [Description("A person's e-mail address, or the name of a key.")] string? actor,
        [Description("The earliest time, inclusive.")] DateTimeOffset? from,
        [Description("The latest time, exclusive.")] DateTimeOffset? to,
        [AsParameters] OffsetPaging paging,
        CancellationToken cancellation,
        int limit = 50)
    {
        if (Paging.Validate(limit) is { Count: > 0 } errors)
        {
            return ApiErrors.Invalid(errors);
        }

        var caller = paging.Context.User;
        string[]? scopes = caller.HasScope(Scopes.Admin)
            ? null
            : [.. caller.FindAll(Scopes.ClaimType).Select(claim => claim.Value)];
        var (records, total) = await store.ListAsync(
            new AuditFilter(subject, actor, from, to, scopes), paging.Offset, limit, cancellation);
        paging.SetTotal(total);
        return TypedResults.Ok(paging.Page(records, limit));
    }
}
