using System.Text.Json;
using Ecom.Api;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Privacy;
using Ecom.Ingestion.Customers;
using Ecom.Ingestion.Envelopes;
using Ecom.Messaging;
using Ecom.Shops.Privacy;
using Ecom.Storage.Audit;
using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Ecom.Ingestion.Privacy;

/// <summary>Keeps the register of privacy requests in the table <c>privacy_requests</c>.</summary>
internal sealed class RequestStore(
    NpgsqlDataSource database,
    Outbox outbox,
    PersonalData personal,
    IOptions<PrivacyOptions> privacy,
    TimeProvider clock)
{
    private const string Select = """
        select id, kind, state, requested_by, reference, requested_at, due_at, completed_at, reinstated_at, hashes,
            is_follow_up, confirmations::text, work
        from privacy_requests
        """;

    private readonly DataCipher _cipher = new(privacy.Value, "ecom ingestion privacy requests");

    /// <summary>Returns the hashes under which a person is registered. A phone number may change hands.</summary>
    public string[] GetHashes(PersonScope scope) =>
    [
        .. scope.Person.Hashes
            .Except(scope.Person.Keys.Where(key => key.Kind == CustomerKey.Phone).SelectMany(key => key.Hashes))
            .Union(scope.Ids.Concat(scope.Exclusive).Select(id => CustomerKey.HashId(personal, id))),
    ];

    /// <summary>Returns a pending request of the current caller, without storing it.</summary>
    /// <remarks>
    /// Services tell erasures apart by their time. Under the erasure lock, it is later than that of every other
    /// request, even if the clocks of the replicas differ.
    /// </remarks>
    public async Task<PrivacyRequest> CreateAsync(
        NpgsqlConnection connection, string kind, DateTimeOffset? receivedAt, CancellationToken cancellation)
    {
        DateTimeOffset? last = await connection.ExecuteScalarAsync<DateTime?>(
            "select max(requested_at) from privacy_requests", null, cancellation);
        var at = DateTimeOffset.FromUnixTimeMilliseconds(
            Math.Max(clock.GetUtcNow().ToUnixTimeMilliseconds(), (last?.ToUnixTimeMilliseconds() ?? 0) + 1));
        return new PrivacyRequest
        {
            Id = Guid.CreateVersion7(at),
            Kind = kind,
            State = PrivacyRequest.Pending,
            RequestedBy = AuditContext.Current?.Actor ?? PrivacyServices.Own,
            Reference = AuditContext.Current?.Reason,
            RequestedAt = at,
            DueAt = (receivedAt ?? at).AddMonths(1).ToUniversalTime(),
            Services =
            [
                new(PrivacyServices.Own, kind == PrivacyRequest.Reinstatement ? null : at),
                .. PrivacyServices.Others.Select(name => new Confirmation(name)),
            ],
        };
    }

    /// <summary>Stores a request in the open transaction. An erasure cancels a pending reinstatement.</summary>
    public Task AddAsync(
        NpgsqlConnection connection, PrivacyRequest request, RequestWork? work, CancellationToken cancellation)
    {
        const string Sql = """
            update privacy_requests set state = 'cancelled', work = null
            where @Kind = 'erasure' and not @IsFollowUp
                and hashes && @Hashes and kind = 'reinstatement' and state = 'pending';
            insert into privacy_requests (id, kind, state, requested_by, reference, requested_at, due_at, completed_at,
                hashes, is_follow_up, confirmations, work)
            values (@Id, @Kind, @State, @RequestedBy, @Reference, @RequestedAt, @DueAt, @CompletedAt,
                @Hashes, @IsFollowUp, @Confirmations::jsonb, @Work)
            """;

        var values = new
        {
            request.Id, request.Kind, request.State, request.RequestedBy, request.Reference, request.RequestedAt,
            request.DueAt, request.CompletedAt, request.Hashes, request.IsFollowUp,
            Confirmations = Serialize(request),
            Work = work is null ? null : _cipher.Encrypt(JsonSerializer.SerializeToUtf8Bytes(work)),
        };
        return connection.ExecuteAsync(Sql, values, cancellation);
    }

    /// <summary>Records an export, which has failed unless every service has confirmed it.</summary>
    public async Task<PrivacyRequest> AddExportAsync(
        PersonScope scope, Confirmation[] services, DateTimeOffset? receivedAt, CancellationToken cancellation)
    {
        await using var connection = await database.OpenTransactionAsync(cancellation);
        var request = await CreateAsync(connection, PrivacyRequest.Export, receivedAt, cancellation);
        request = request with { Hashes = GetHashes(scope), Services = services };
        request = services.All(one => one.Error is null)
            ? request with { State = PrivacyRequest.Completed, CompletedAt = request.RequestedAt }
            : request with { State = PrivacyRequest.Failed };
        await AddAsync(connection, request, null, cancellation);
        await connection.AuditAsync(
            $"customer:{scope.CustomerId}", null, new { Request = request.Id, request.State }, cancellation);
        await connection.CommitAsync(cancellation);
        return request;
    }

    public async Task<PrivacyRequest?> ReadAsync(Guid id, CancellationToken cancellation) =>
        (await QueryAsync("where id = @id", new { id }, cancellation)).SingleOrDefault();

    /// <summary>Returns a page of requests, newest first, and the number on all pages.</summary>
    public async Task<(List<PrivacyRequest> Items, long Total)> ListAsync(
        string? kind, string? state, int offset, int limit, CancellationToken cancellation)
    {
        const string Where = "where (@kind is null or kind = @kind) and (@state is null or state = @state)";

        var values = new { kind, state, offset, limit };
        return (
            await QueryAsync($"{Where} order by requested_at desc offset @offset limit @limit", values, cancellation),
            await database.ExecuteScalarAsync<long>(
                $"select count(*) from privacy_requests {Where}", values, cancellation));
    }

    /// <summary>Returns the requests that have one of the hashes, newest first.</summary>
    public async Task<List<PrivacyRequest>> FindAsync(string[] hashes, CancellationToken cancellation) =>
    [
        .. (await QueryAsync("where hashes && @hashes", new { hashes }, cancellation))
            .OrderByDescending(request => request.RequestedAt),
    ];

    /// <summary>Returns the work of a customer's pending erasure, or null.</summary>
    public async Task<RequestWork?> FindErasureAsync(string customerId, CancellationToken cancellation)
    {
        const string Sql = $"{Select} where hashes && array[@hash] and kind = 'erasure' and work is not null";

        var hash = CustomerKey.HashId(personal, customerId);
        return (await database.QueryAsync<Row>(Sql, new { hash }, cancellation))
            .Select(row => Decrypt(row.Work!)).MaxBy(work => work?.EmailHashes.Length);
    }

    /// <summary>Returns pending requests whose next attempt is due. Work that cannot be decrypted is null.</summary>
    public async Task<List<(PrivacyRequest Request, RequestWork? Work)>> ReadDueAsync(CancellationToken cancellation)
    {
        const string Sql =
            $"{Select} where state = 'pending' and next_attempt_at <= now() order by next_attempt_at limit 100";

        return (await database.QueryAsync<Row>(Sql, null, cancellation))
            .ConvertAll(row => (ToRequest(row), Decrypt(row.Work!)));
    }

    /// <summary>Adds a report to the pending erasures that it answers. A final one wins, or else the newest.</summary>
    public Task RecordAsync(ErasureReported report, CancellationToken cancellation)
    {
        const string Sql = """
            update privacy_requests
            set reports = reports || jsonb_build_object(@key, jsonb_build_array(@rank, @status::jsonb)),
                next_attempt_at = now()
            where hashes && array[@CustomerHash] and kind = 'erasure' and state = 'pending' and requested_at <= @at
                and coalesce((reports -> @key ->> 0)::bigint, 0) < @rank
            """;

        var values = new
        {
            report.CustomerHash,
            key = $"{report.Service} {report.IdHash}",
            rank = report.IsFinal ? long.MaxValue : report.ReportedAt.UtcTicks,
            status = report.Status.GetRawText(),
            at = report.RequestedAt.UtcDateTime,
        };
        return database.ExecuteAsync(Sql, values, cancellation);
    }

    /// <summary>Returns the statuses of the services that have reported on all ids of an erasure.</summary>
    public async Task<ILookup<string, ErasureStatus>> ReadReportsAsync(
        Guid id, RequestWork work, CancellationToken cancellation)
    {
        const string Sql = """
            select service, status from (
                select split_part(key, ' ', 1) as service, value ->> 1 as status,
                    count(*) over (partition by split_part(key, ' ', 1)) as ids
                from privacy_requests, jsonb_each(reports) where id = @id and split_part(key, ' ', 2) = any(@hashes))
            as reported where ids = cardinality(@hashes)
            """;

        string[] hashes = [.. work.Ids.Select(one => personal.Hash(PersonalKind.Customer, one)).Distinct()];
        var rows = await database.QueryAsync<(string Service, string Json)>(Sql, new { id, hashes }, cancellation);
        return rows.ToLookup(
            row => row.Service, row => JsonSerializer.Deserialize<ErasureStatus>(row.Json, JsonSerializerOptions.Web)!);
    }

    /// <summary>Stores the confirmations of a pending request, and completes it if none is missing.</summary>
    public async Task SaveAsync(PrivacyRequest request, CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        await SaveAsync(connection, request, cancellation);
    }

    /// <returns>False if the request is no longer pending.</returns>
    public async Task<bool> SaveAsync(
        NpgsqlConnection connection, PrivacyRequest request, CancellationToken cancellation)
    {
        const string Complete =
            "state = 'completed', completed_at = greatest(@now, requested_at), work = null, reports = default";
        const string Retry = "next_attempt_at = now() + least((now() - created_at) / 20, interval '1 minute')";

        var isDone = request.Services.Concat(request.Destinations).All(one => one.ConfirmedAt is not null);
        return await connection.ExecuteAsync(
            $"""
            update privacy_requests set confirmations = @json::jsonb, {(isDone ? Complete : Retry)}
            where id = @Id and state = 'pending'
            """,
            new { request.Id, json = Serialize(request), now = clock.GetUtcNow() },
            cancellation) == 1;
    }

    /// <summary>Publishes an erasure again at doubling intervals, in case it or a report was lost.</summary>
    public async Task ResendAsync(Guid id, RequestWork work, TimeSpan maxInterval, CancellationToken cancellation)
    {
        const string Sql = """
            update privacy_requests set sent_at = now()
            where id = @id and now() - sent_at > least(@maxInterval, greatest('5 minutes', sent_at - created_at))
            """;

        await using var connection = await database.OpenTransactionAsync(cancellation);
        if (await connection.ExecuteAsync(Sql, new { id, maxInterval }, cancellation) == 1)
        {
            var messages = work.Messages.Select(
                one => one with { EventId = Guid.CreateVersion7(clock.GetUtcNow()), IsRepeat = true });
            await outbox.AddAsync(
                connection, [.. messages.Select(one => new OutboxMessage(one.EventId, one))], cancellation);
            await connection.CommitAsync(cancellation);
        }
    }

    private static string Serialize(PrivacyRequest request) =>
        JsonSerializer.Serialize(
            new Confirmations(request.Services, request.Destinations, request.LegalHold, request.CaseHold));

    private RequestWork? Decrypt(byte[] work) =>
        _cipher.TryDecrypt(work) is { } json ? JsonSerializer.Deserialize<RequestWork>(json) : null;

    private async Task<List<PrivacyRequest>> QueryAsync(string rest, object values, CancellationToken cancellation) =>
        (await database.QueryAsync<Row>($"{Select} {rest}", values, cancellation)).ConvertAll(ToRequest);

    private PrivacyRequest ToRequest(Row row)
    {
        var (services, destinations, hold, caseHold) = JsonSerializer.Deserialize<Confirmations>(row.Confirmations)!;
        return new PrivacyRequest
        {
            Id = row.Id,
            Kind = row.Kind,
            State = row.State,
            RequestedBy = row.RequestedBy,
            Reference = row.Reference,
            RequestedAt = row.RequestedAt,
            DueAt = row.DueAt,
            Overdue = row.State == PrivacyRequest.Pending && row.DueAt < clock.GetUtcNow(),
            CompletedAt = row.CompletedAt,
            ReinstatedAt = row.ReinstatedAt,
            Hashes = (string[])row.Hashes,
            IsFollowUp = row.IsFollowUp,
            Services = services,
            Destinations = destinations,
            LegalHold = hold,
            CaseHold = caseHold,
        };
    }

    private sealed record Confirmations(
        IReadOnlyList<Confirmation> Services,
        IReadOnlyList<Confirmation> Destinations,
        LegalHold? LegalHold,
        LegalHold? CaseHold);

    private sealed record Row(
        Guid Id,
        string Kind,
        string State,
        string RequestedBy,
        string? Reference,
        DateTime RequestedAt,
        DateTime DueAt,
        DateTime? CompletedAt,
        DateTime? ReinstatedAt,
        Array Hashes,
        bool IsFollowUp,
        string Confirmations,
        byte[]? Work);
}

/// <summary>The ids that a pending request is about, and the messages that announced an erasure.</summary>
internal sealed record RequestWork(string[] Ids, CustomerErased[] Messages)
{
    /// <summary>The person's e-mail addresses, as far as they are known, for the deletion in mail tools.</summary>
    public string[] Addresses { get; init; } = [];

    /// <summary>The hashes of all of their e-mail addresses.</summary>
    public string[] EmailHashes { get; init; } = [];
}
