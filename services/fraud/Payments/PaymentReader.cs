using System.Text.Json;
using Ecom.Contracts;
using Ecom.Contracts.Payments;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Fraud.Payments;

/// <summary>Reconstructs payments from their stored decisions, with the fields that the online state needs.</summary>
internal sealed class PaymentReader(NpgsqlDataSource database)
{
    private const string Columns = """
        payment_id, customer_id, anonymous_id, card_hash, device_id, ip_hash, base_amount, base_currency,
        attempted_at, succeeded, texts::text as texts, new_buyer, familiar, own_card, gift_cards,
        coalesce(was_blocked, decision = 'Block' and not backfill) as blocked,
        not backfill and (step_up or step_up_result is not null
            or coalesce(revisions -> 0 ->> 'decision', decision) <> 'Allow') as stopped,
        case when late_result ->> 'orderId' is null then order_id end as first_order_id,
        late_result ->> 'threeDsResult' as late_authentication, late_result ->> 'cvcResult' as late_code_check,
        late_result ->> 'avsResult' as late_address_check, late_result ->> 'providerRisk' as late_provider_risk,
        late_result ->> 'declineCode' as late_decline_code, is_guest, reporters[1] as reported_by
        """;

    public async Task<long> CountAsync(CancellationToken cancellation)
    {
        return await database.ExecuteScalarAsync<long>(
            "select count(*) from decisions", null, cancellation, timeoutSeconds: 0);
    }

    /// <summary>Returns the other hashes under which an exact e-mail or postal address is counted.</summary>
    public Task<List<string>> FindNormalizedAsync(string hash, CancellationToken cancellation)
    {
        const string Sql = $"""
            select normalized from decisions d
            cross join lateral (values
                (texts ->> 'email', texts ->> 'mailbox'),
                (texts ->> 'shipping_address', texts ->> 'normalized_shipping_address')) as form (exact, normalized)
            where {IdentifierQuery.Values} && array[@hash] and exact = @hash and normalized <> @hash
            union
            select texts ->> 'normalized_billing_address' from decisions
            where texts ->> 'billing_address' = @hash and texts ->> 'shipping_address' is null
                and texts ->> 'billing_address' <> texts ->> 'normalized_billing_address'
            """;

        return database.QueryAsync<string>(Sql, new { hash }, cancellation);
    }

    /// <summary>Reads a payment that has a decision.</summary>
    public static async Task<PaymentAttempted> ReadAsync(
        NpgsqlConnection connection, string paymentId, CancellationToken cancellation)
    {
        const string Sql = $"select {Columns} from decisions where payment_id = @paymentId";

        return (await connection.QuerySingleAsync<PaymentRow>(Sql, new { paymentId }, cancellation)).ToPayment();
    }

    /// <summary>Reads a payment by any of its ids, or returns null if it has no decision.</summary>
    public static async Task<PaymentAttempted?> FindAsync(
        NpgsqlConnection connection, string id, CancellationToken cancellation)
    {
        var sql = $"select {Columns} from decisions where payment_id = {PaymentIdStore.Resolve("@id")}";

        return (await connection.QuerySingleOrDefaultAsync<PaymentRow>(sql, new { id }, cancellation))?.ToPayment();
    }

    /// <summary>Reads those of the given payments that have a decision.</summary>
    public static async Task<IReadOnlyList<PaymentAttempted>> ReadManyAsync(
        NpgsqlConnection connection, string[] paymentIds, CancellationToken cancellation) =>
        (await ReadRowsAsync(connection, paymentIds, cancellation)).ConvertAll(row => row.ToPayment());

    /// <summary>Reads the rows of those of the given payments that have a decision.</summary>
    public static Task<List<PaymentRow>> ReadRowsAsync(
        NpgsqlConnection connection, string[] paymentIds, CancellationToken cancellation)
    {
        const string Sql = $"select {Columns} from decisions where payment_id = any(@paymentIds)";

        return connection.QueryAsync<PaymentRow>(Sql, new { paymentIds }, cancellation);
    }

    /// <summary>
    /// Returns the payments after a key: guests first, then grouped by customer, so that a rebuild writes each
    /// customer's cards and devices once. The last page has fewer than the limit.
    /// </summary>
    public async Task<IReadOnlyList<PaymentKey>> ListAfterAsync(
        PaymentKey after, int limit, CancellationToken cancellation)
    {
        const string GuestsSql = """
            select customer_id, payment_id from decisions
            where customer_id is null and payment_id > @PaymentId
            order by payment_id
            limit @limit
            """;
        const string CustomersSql = """
            select customer_id, payment_id from decisions
            where customer_id >= @CustomerId and (customer_id > @CustomerId or payment_id > @PaymentId)
            order by customer_id, payment_id
            limit @limit
            """;

        var found = await database.QueryAsync<PaymentKey>(
            after.CustomerId is null ? GuestsSql : CustomersSql,
            new { after.CustomerId, after.PaymentId, limit },
            cancellation,
            timeoutSeconds: 0);
        return found.Count < limit && after.CustomerId is null
            ? [.. found, .. await ListAfterAsync(new PaymentKey("", ""), limit - found.Count, cancellation)]
            : found;
    }

    /// <summary>
    /// Returns payments whose attempt or outcome is not recorded as counted, if they were deferred or assessed before
    /// the given time. There are many after a Redis outage.
    /// </summary>
    public async Task<IReadOnlyList<PaymentAttempted>> ReadUncountedAsync(
        DateTimeOffset before, int limit, CancellationToken cancellation)
    {
        const string Sql = $"""
            select {Columns} from decisions
            where payment_id = any(array(
                select payment_id from uncounted where deferred or since < @Before order by payment_id limit @limit))
            """;

        var rows = await database.QueryAsync<PaymentRow>(Sql, new { Before = before.UtcDateTime, limit }, cancellation);
        return [.. rows.Select(row => row.ToPayment())];
    }
}

/// <summary>The sort key of a payment in a rebuild.</summary>
/// <param name="CustomerId">Null for a guest.</param>
/// <param name="PaymentId">The payment.</param>
internal sealed record PaymentKey(string? CustomerId, string PaymentId)
{
    /// <summary>The key before all payments.</summary>
    public static PaymentKey Start { get; } = new(null, "");
}

/// <summary>The payment fields of a stored decision.</summary>
internal sealed record PaymentRow
{
    public required string PaymentId { get; init; }

    public required string? CustomerId { get; init; }

    public required string? AnonymousId { get; init; }

    public required string? CardHash { get; init; }

    public required string? DeviceId { get; init; }

    public required string? IpHash { get; init; }

    public required long BaseAmount { get; init; }

    public required string BaseCurrency { get; init; }

    public required DateTimeOffset AttemptedAt { get; init; }

    public required bool? Succeeded { get; init; }

    public required string Texts { get; init; }

    public bool? NewBuyer { get; init; }

    public bool? Familiar { get; init; }

    public bool? OwnCard { get; init; }

    public bool Blocked { get; init; }

    /// <summary>Whether the first decision was a step-up, review or block.</summary>
    public bool Stopped { get; init; }

    public long? GiftCards { get; init; }

    /// <summary>The order that the payment was counted with. One that was reported later is left out.</summary>
    public string? FirstOrderId { get; init; }

    public string? LateAuthentication { get; init; }

    public string? LateCodeCheck { get; init; }

    public string? LateAddressCheck { get; init; }

    public string? LateProviderRisk { get; init; }

    public string? LateDeclineCode { get; init; }

    public bool IsGuest { get; init; }

    /// <summary>The first reporter.</summary>
    public string? ReportedBy { get; init; }

    public PaymentAttempted ToPayment()
    {
        var texts = JsonSerializer.Deserialize<Dictionary<string, string>>(Texts)!;
        return new PaymentAttempted
        {
            EventId = Guid.Empty,
            PaymentId = PaymentId,
            OrderId = FirstOrderId,
            CustomerId = CustomerId,
            IsGuest = IsGuest,
            ReportedBy = ReportedBy == PaymentMatch.Checkout ? null : ReportedBy,
            AnonymousId = AnonymousId,
            CardHash = CardHash,
            CardCountry = texts.GetValueOrDefault("card_country"),
            EmailHash = texts.GetValueOrDefault("email"),
            EmailDomain = texts.GetValueOrDefault("email_domain"),
            BillingCountry = texts.GetValueOrDefault("billing_country"),
            ShippingCountry = texts.GetValueOrDefault("shipping_country"),
            BillingAddressHash = texts.GetValueOrDefault("billing_address"),
            ShippingAddressHash = texts.GetValueOrDefault("shipping_address"),
            MailboxHash = texts.GetValueOrDefault("mailbox"),
            PhoneHash = texts.GetValueOrDefault("phone"),
            NormalizedBillingAddressHash = texts.GetValueOrDefault("normalized_billing_address"),
            NormalizedShippingAddressHash = texts.GetValueOrDefault("normalized_shipping_address"),
            TerminalId = texts.GetValueOrDefault("terminal"),
            CardBin = texts.GetValueOrDefault("card_bin"),
            CardFunding = texts.GetValueOrDefault("card_funding"),
            AddressCheck = LateAddressCheck ?? texts.GetValueOrDefault("address_check"),
            CodeCheck = LateCodeCheck ?? texts.GetValueOrDefault("code_check"),
            Authentication = LateAuthentication ?? texts.GetValueOrDefault("authentication"),
            ProviderRisk = LateProviderRisk ?? texts.GetValueOrDefault("provider_risk"),
            DeclineCode = LateDeclineCode ?? texts.GetValueOrDefault("decline_code"),
            Method = texts.GetValueOrDefault("payment_method"),
            Wallet = texts.GetValueOrDefault("wallet"),
            CardScheme = texts.GetValueOrDefault("card_scheme"),
            Amount = BaseMoney.From(BaseAmount, BaseCurrency),
            GiftCards = GiftCards is { } giftCards ? BaseMoney.From(giftCards, BaseCurrency) : null,
            Succeeded = Succeeded,
            Source = new Source
            {
                DeviceId = DeviceId,
                IpHash = IpHash,
                IpNetworkHash = texts.GetValueOrDefault("ip_network"),
                IpCountry = texts.GetValueOrDefault("ip_country"),
            },
            AttemptedAt = AttemptedAt,
            ReceivedAt = AttemptedAt,
            PartitionKey = CustomerId ?? AnonymousId ?? PaymentId,
        };
    }
}
