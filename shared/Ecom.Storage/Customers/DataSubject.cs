using System.ComponentModel;
using Ecom.Storage.Postgres;
using Microsoft.AspNetCore.Mvc;
using Npgsql;

namespace Ecom.Storage.Customers;

/// <summary>The customer or guest whom a privacy request is about.</summary>
/// <param name="Id">A customer's id, or the id of a guest's browser.</param>
/// <param name="From">From when the anonymous events of the browser with this id are the guest's.</param>
/// <param name="Until">The exclusive end of that period.</param>
public sealed record DataSubject(string Id, DateTimeOffset From, DateTimeOffset Until)
{
    /// <summary>Creates a subject for a customer, or for a guest who has a browser to themselves.</summary>
    public DataSubject(string id)
        : this(id, DateTimeOffset.MinValue, DateTimeOffset.MaxValue)
    {
    }

    /// <summary>Further browsers, whose anonymous events all belong to the person.</summary>
    public string[] AnonymousIds { get; init; } = [];
}

/// <summary>The parameters by which a request names a <see cref="DataSubject"/>.</summary>
internal sealed class DataSubjectQuery
{
    [FromQuery(Name = "anonymousId")]
    [Description("A browser that only this person used. Repeat the parameter for each one.")]
    public string[]? AnonymousIds { get; init; }

    [FromQuery(Name = "from")]
    [Description("The start of a guest's visit, if the id is that of a shared browser.")]
    public DateTimeOffset? From { get; init; }

    [FromQuery(Name = "until")]
    [Description("The exclusive end of that visit.")]
    public DateTimeOffset? Until { get; init; }

    [FromServices]
    public required NpgsqlDataSource Database { get; init; }

    public async Task<DataSubject> ReadAsync(string id, CancellationToken cancellation)
    {
        const string IsShared = "select count(distinct customer_id) > 1 from sign_ins where anonymous_id = @id";

        await using var connection = await Database.OpenConnectionAsync(cancellation);
        var current = await MergedCustomers.ResolveAsync(connection, id, cancellation);

        // The id of a shared browser names nobody without a period.
        var from = From?.ToUniversalTime() ?? DateTimeOffset.MinValue;
        var until = Until?.ToUniversalTime()
            ?? (await connection.ExecuteScalarAsync<bool>(IsShared, new { id }, cancellation)
                ? from
                : DateTimeOffset.MaxValue);
        return new DataSubject(current, from, until < from ? from : until) { AnonymousIds = AnonymousIds ?? [] };
    }
}
