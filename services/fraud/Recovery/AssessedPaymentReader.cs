using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Fraud.Recovery;

/// <summary>Lists the payments that ingestion's log may lack, or may have under several ids.</summary>
internal sealed class AssessedPaymentReader(NpgsqlDataSource database)
{
    /// <summary>Scans a limited number of decisions, so that a page is quick even if few of them match.</summary>
    public async Task<AssessedPaymentPage> ReadAsync(string after, int limit, CancellationToken cancellation)
    {
        const string Last = """
            select payment_id from decisions where payment_id > @after order by payment_id offset @limit - 1 limit 1
            """;
        const string Page = """
            select payment_id, attempted_at, base_amount, case when not is_guest then customer_id end as customer_id,
                anonymous_id, card_hash, device_id, other_ids
            from decisions
            where payment_id > @after and payment_id <= coalesce(@last::text, (select max(payment_id) from decisions))
                and (arrival = 'Request' or reporters is not null)
            order by payment_id
            """;

        var last = await database.ExecuteScalarAsync<string>(Last, new { after, limit }, cancellation);
        return new(await database.QueryAsync<AssessedPayment>(Page, new { after, last }, cancellation), last);
    }
}

/// <summary>A page of assessed payments.</summary>
/// <param name="Items">The payments. A page can be empty without being the last.</param>
/// <param name="Next">The cursor of the next page, or null if this page is the last.</param>
internal sealed record AssessedPaymentPage(IReadOnlyList<AssessedPayment> Items, string? Next);

/// <summary>A payment and the entities that it counts towards.</summary>
internal sealed record AssessedPayment
{
    /// <summary>The shop's id of the payment.</summary>
    public required string PaymentId { get; init; }

    /// <summary>The ids that other systems have for the payment, or null.</summary>
    public string[]? OtherIds { get; init; }

    /// <summary>The time of the payment.</summary>
    public required DateTimeOffset AttemptedAt { get; init; }

    /// <summary>The amount in minor units of the base currency.</summary>
    public required long BaseAmount { get; init; }

    /// <summary>The customer, or null for a guest.</summary>
    public required string? CustomerId { get; init; }

    /// <summary>The browser.</summary>
    public required string? AnonymousId { get; init; }

    /// <summary>The hash of the card's fingerprint.</summary>
    public required string? CardHash { get; init; }

    /// <summary>The device.</summary>
    public required string? DeviceId { get; init; }
}
