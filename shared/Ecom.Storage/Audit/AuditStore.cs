using System.Text.Json;
using Ecom.Shops.Privacy;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Storage.Audit;

/// <summary>Selects audit records. Scopes is null for a caller who may read all of them.</summary>
internal sealed record AuditFilter(
    string? Subject, string? Actor, DateTimeOffset? From, DateTimeOffset? To, string[]? Scopes);

/// <summary>Reads audit records.</summary>
internal sealed class AuditStore(NpgsqlDataSource database, PersonalData personal)
{
    private const string Matching = """
        from audit_records
        where (@Subject::text is null or subject in (@Subject, @Stored)
               or @Kind and starts_with(subject, @Subject || ':'))
          and (@Actor::text is null or actor = @Actor)
          and (@From::timestamptz is null or at >= @From) and (@To::timestamptz is null or at < @To)
          and (@Scopes::text[] is null or scopes && @Scopes)
        """;

    static AuditStore() => JsonColumn.Map<JsonElement>();

    public async Task<(IReadOnlyList<AuditRecord> Records, long Total)> ListAsync(
        AuditFilter filter, int offset, int limit, CancellationToken cancellation)
    {
        var arguments = new
        {
            filter.Subject,
            Stored = filter.Subject is null ? null : AuditContext.GetStoredSubject(filter.Subject, personal),
            Kind = filter.Subject?.Contains(':', StringComparison.Ordinal) == false,
            filter.Actor,
            From = filter.From?.ToUniversalTime(),
            To = filter.To?.ToUniversalTime(),
            filter.Scopes,
            offset,
            limit,
        };
        var records = await database.QueryAsync<AuditRecord>(
            $"""
            select id, at, actor, is_person, action, subject, before::text, after::text, reason {Matching}
            order by id desc offset @offset limit @limit
            """,
            arguments,
            cancellation);
        var total = await database.ExecuteScalarAsync<long>($"select count(*) {Matching}", arguments, cancellation);
        return (records, total);
    }

    public async Task<IReadOnlyList<ConfigurationChange>> ListConfigurationAsync(
        DateTimeOffset from, DateTimeOffset to, int offset, int limit, CancellationToken cancellation)
    {
        const string Sql = """
            select max(at), actor, subject, scopes from audit_records
            where is_person and at >= @From and at < @To and split_part(subject, ':', 1)
                in ('shop', 'connector', 'placement', 'experiment', 'rule', 'list', 'model', 'promotion')
            group by actor, subject, scopes
            order by max(id) desc offset @offset limit @limit
            """;

        var rows = await database.QueryAsync<(DateTime At, string Actor, string Subject, string[] Scopes)>(
            Sql, new { From = from.ToUniversalTime(), To = to.ToUniversalTime(), offset, limit }, cancellation);
        return rows.ConvertAll(row =>
            new ConfigurationChange { At = row.At, Actor = row.Actor, Subject = row.Subject, Scopes = row.Scopes });
    }
}
