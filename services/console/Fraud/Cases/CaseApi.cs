using System.Net;
using Ecom.Api.Fraud;
using Ecom.Console.Api;
using Ecom.Console.Components;
using Microsoft.AspNetCore.Components;

namespace Ecom.Console.Fraud.Cases;

/// <summary>The requests that the case pages share.</summary>
internal static class CaseApi
{
    /// <summary>The value of the assignee filter that selects unassigned cases.</summary>
    public const string Nobody = "nobody";

    public static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(5);

    private static readonly string[] _filters = ["view", "severity", "assignee", "customer", "identifier"];

    /// <summary>Returns the queue with the filters of the page's address.</summary>
    public static Resource GetQueue(this ServiceApi api, NavigationManager navigation) => _filters.Aggregate(
        api.Fraud($"v1/cases/queue"),
        (queue, name) => (name, navigation.GetQuery(name)) is ("assignee", Nobody)
            ? queue.With("assigned", false)
            : queue.With(name, navigation.GetQuery(name)));

    public static string GetDefaultSort(string? view) => view == "closed" ? "-changed" : "-expectedLoss";

    /// <summary>Returns an address that keeps the filters, order and page of the queue.</summary>
    public static string KeepQueue(this NavigationManager navigation, string path) => path + QueryString.Create(
        _filters.Append("sort").Append("page")
            .Select(name => KeyValuePair.Create(name, navigation.GetQuery(name)))
            .Where(filter => filter.Value is not null));

    public static Task ChangeCaseAsync(this ServiceApi api, Case target, string action, object? body = null) =>
        ExplainConflictAsync(api.Fraud($"v1/cases/{target.CaseId}/{action}").PostAsync(body));

    /// <summary>Replaces the service's messages about versions and locks, which are written for programs.</summary>
    public static async Task ExplainConflictAsync(Task change)
    {
        try
        {
            await change;
        }
        catch (ApiException error) when (error.Status is HttpStatusCode.Conflict or HttpStatusCode.Locked)
        {
            throw new ApiException(error.Status, error.Status == HttpStatusCode.Locked
                ? "Someone else has locked the case, so nothing was saved."
                : "The case has changed in the meantime, so nothing was saved. Check it, then try again.");
        }
    }
}
