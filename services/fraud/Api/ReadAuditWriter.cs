using Ecom.Storage.Audit;
using Microsoft.AspNetCore.Http.HttpResults;
using Npgsql;

namespace Ecom.Fraud.Api;

/// <summary>Records who reads payments in bulk.</summary>
internal static class ReadAuditWriter
{
    // Audit records outlive erasure, so they keep only the names of other parameters.
    private static readonly string[] _impersonal = ["from", "to", "limit", "offset", "decision", "fraud", "imported"];

    /// <summary>Records each valid request before its payments are sent.</summary>
    /// <param name="endpoint">An endpoint that returns many payments.</param>
    /// <param name="subject">Names the read in the audit log.</param>
    /// <param name="isBulk">Selects the requests to record. The default is all.</param>
    public static RouteHandlerBuilder AuditedRead(
        this RouteHandlerBuilder endpoint, string subject, Func<IList<object?>, bool>? isBulk = null) =>
        endpoint.Audited().AddEndpointFilter(async (call, next) =>
        {
            var result = await next(call);
            if (result is INestedHttpResult { Result: not ValidationProblem }
                && (isBulk?.Invoke(call.Arguments) ?? true))
            {
                await RecordAsync(call.HttpContext, $"payments:{subject}");
            }

            return result;
        });

    private static async Task RecordAsync(HttpContext http, string subject)
    {
        // A read cannot conflict with a colleague's.
        AuditContext.Current = AuditContext.Current! with { ReadAt = null };
        var query = http.Request.Query.ToDictionary(
            one => one.Key, one => _impersonal.Contains(one.Key) ? $"{one.Value}" : "set");
        await using var connection =
            await http.RequestServices.GetRequiredService<NpgsqlDataSource>().OpenConnectionAsync(http.RequestAborted);
        await connection.AuditAsync(subject, null, query, http.RequestAborted);
    }
}
