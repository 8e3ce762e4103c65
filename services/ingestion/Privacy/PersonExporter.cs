using System.Text.Json;
using Ecom.Api;
using Ecom.Contracts.Customers;
using Ecom.Ingestion.Customers;
using Ecom.Storage.Erasure;

namespace Ecom.Ingestion.Privacy;

/// <summary>Collects what all services know about a person.</summary>
internal sealed class PersonExporter(PersonScopeStore scopes, CustomerDataStore customers, PrivacyServices services)
{
    // Keeps a request line within 8 kB.
    private const int BrowsersPerRequest = 20;

    /// <summary>Returns the documents of every service, starting with ingestion's.</summary>
    public async Task<ServiceReply<object>[]> CollectAsync(PersonScope scope, CancellationToken cancellation)
    {
        // Fraud stores no sign-ins, so it must be told the customer's periods. A merge may still be on its way.
        var periods = await scopes.ReadPeriodsAsync(scope, cancellation);
        var own = await customers.ReadAsync(scope, cancellation);
        var others = await Task.WhenAll(PrivacyServices.Others.Select(async service =>
        {
            var paths = GetPaths(scope, scope.Ids, service == PrivacyServices.Fraud ? periods : scope.Visits, "export");
            var reply = await services.GetAsync<JsonElement>(service, paths, cancellation);
            return new ServiceReply<object>(service, [.. reply.Items.DistinctBy(Identify)], reply.Error);
        }));
        return [new(PrivacyServices.Own, own is null ? [] : [own]), .. others];
    }

    /// <summary>Returns what an erasure would cover and keep.</summary>
    public async Task<ErasurePreview> PreviewAsync(PersonScope scope, CancellationToken cancellation)
    {
        var paths = GetPaths(scope, [scope.CustomerId], await scopes.ReadPeriodsAsync(scope, cancellation), "erasure");
        var fraud = await services.GetAsync<ErasureStatus>(PrivacyServices.Fraud, paths, cancellation);
        return new ErasurePreview(
            scope.KnownBrowsers.Length - scope.Shared.Length,
            scope.Shared.Length,
            fraud.Error is null ? fraud.Items.Sum(status => status.OpenCases) : null,
            Sum(status => status.ExpectedHold))
        {
            CaseHold = Sum(status => status.ExpectedCaseHold),
        };

        LegalHold? Sum(Func<ErasureStatus, LegalHold?> read) =>
            fraud.Items.Select(read).OfType<LegalHold>().ToArray() is [var first, ..] holds
                ? first with { Payments = holds.Sum(hold => hold.Payments) }
                : null;
    }

    /// <summary>Returns whether a connected mail tool may know a person whom no service knows.</summary>
    public async Task<bool> HasMailToolsAsync(string id, CancellationToken cancellation) =>
        (await services.GetAsync<ErasureStatus>(
            PrivacyServices.Profiling, [PrivacyServices.GetPath(id, "erasure")], cancellation))
        .Items is [{ HasMailTools: true }];

    // Every id of a merged customer gives the same document, except for values that depend on the time of reading.
    private static string Identify(JsonElement document) => string.Concat(document.EnumerateObject()
        .Where(part => part.Name is not ("entities" or "predictions")).Select(part => part.Value.GetRawText()));

    private static IEnumerable<string> GetPaths(
        PersonScope scope, string[] ids, IEnumerable<BrowserPeriod> periods, string resource)
    {
        // An empty period keeps out a stranger's browser that has the same id as the customer.
        var none = DateTimeOffset.UnixEpoch;
        var chunks = scope.Exclusive.Chunk(BrowsersPerRequest).ToArray();
        return ids.Select(id => GetPath(id, none, none, chunks.FirstOrDefault([])))
            .Concat(chunks.Skip(1).Select(browsers => GetPath(browsers[0], none, none, browsers)))
            .Concat(periods.Select(period => GetPath(period.AnonymousId, period.From, period.Until, [])));

        string GetPath(string id, DateTimeOffset from, DateTimeOffset until, string[] browsers) =>
            $"{PrivacyServices.GetPath(id, resource)}?from={from.UtcDateTime:O}&until={until.UtcDateTime:O}"
            + string.Concat(browsers.Select(browser => $"&anonymousId={Uri.EscapeDataString(browser)}"));
    }
}
