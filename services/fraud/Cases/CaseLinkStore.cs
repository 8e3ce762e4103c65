using Ecom.Contracts.Payments;
using Ecom.Fraud.Alerts;
using Ecom.Fraud.Payments;
using Ecom.Fraud.Rings;
using Ecom.Storage.Postgres;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Ecom.Fraud.Cases;

/// <summary>The active cases that belong to the same attack as a payment.</summary>
/// <param name="CaseIds">The cases.</param>
/// <param name="LinkedBy">The kind of link that found them.</param>
/// <param name="Links">The links to store for the payment.</param>
/// <param name="Surge">The payment's leading reason, if unusually many unrelated payments have it.</param>
internal sealed record LinkedCases(Guid[] CaseIds, string? LinkedBy, CaseLink[] Links, string? Surge = null)
{
    /// <summary>Whether the attack has an identifier of its own, so that broad links do not apply to it.</summary>
    public bool IsSpecific { get; init; }

    /// <summary>Earlier alerts of a specific attack that are in broad cases, and move to the payment's case.</summary>
    public (Guid AlertId, Guid CaseId)[] Misplaced { get; init; } = [];
}

/// <summary>Stores the links of flagged payments, and finds the cases that share them.</summary>
/// <remarks>
/// A network, a card range and the whole shop are broad links, which unrelated attacks share. They only group payments
/// that have no specific cause, such as a device or an address.
/// </remarks>
internal sealed class CaseLinkStore(IOptions<FraudOptions> options)
{
    // Linked cases are merged as payments arrive, so the newest few payments lead to all of them.
    private const int MaxPayments = 20;
    private const int SurgeFactor = 4;

    private readonly AlertOptions _options = options.Value.Alerts;
    private readonly TimeSpan _addressWindow = options.Value.Rings.Window;

    public async Task<LinkedCases> FindAsync(
        NpgsqlConnection connection, FlaggedPayment flagged, CaseLink[] counted, CancellationToken cancellation)
    {
        var at = flagged.Payment.AttemptedAt;
        var links = CaseLinks.From(flagged.Payment, flagged.Reasons, _options.Entities);
        links = links with { Identifiers = [.. links.Identifiers, .. counted] };
        var rows = await ReadAsync(
            connection, links.Identifiers, at + RingOptions.CampaignWindow, MaxPayments, cancellation);
        var found = (
            from link in links.Identifiers
            from row in rows[link.Key]
            where IsLinked(link, row) && !(link.IsBroad && row.IsSpecific)
            select new Match(link, row)).ToArray();
        if (IsSpecific(links, found, flagged.Campaign is not null))
        {
            var own = Array.FindAll(found, one => !one.Link.IsBroad);
            if (own.Length == 0 && flagged.Campaign is null)
            {
                // A wave of account takeovers has a specific reason for each payment, and is still one attack.
                var alone = await FindSurgeAsync(connection, links with { ShopWide = null }, at, cancellation);
                return alone with { IsSpecific = alone.Surge is null };
            }

            return ToCases(Array.FindAll(own, one => !one.Row.IsBroad), links.Identifiers) with
            {
                IsSpecific = true,
                LinkedBy = FindCommonKind(own),
                Misplaced =
                [
                    .. own.Where(one => one.Row.IsBroad && !AlertKey.IsBroad(one.Row.DedupBase))
                        .Select(one => (one.Row.AlertId, one.Row.CaseId)),
                ],
            };
        }

        var convincing = Array.FindAll(found, one => IsConvincing(one, found));
        return convincing.Length > 0 || flagged.Campaign is not null
            ? ToCases(convincing, links.Identifiers)
            : await FindSurgeAsync(connection, links, at, cancellation);

        // The first payments of an attack are flagged before the count of what they share stands out.
        bool IsLinked(CaseLink link, Row row) => !link.IsPublic || (link.IsCause, row.IsCause) switch
        {
            (false, false) => false,
            _ when link.Kind == "address" => at - row.At < _addressWindow,
            (true, true) => at - row.At < RingOptions.CampaignWindow,
            _ => (at - row.At).Duration() < _options.DedupWindow
                && links.Reasons.Any(reason => row.ReasonCodes.Contains(reason.Value)),
        };
    }

    /// <summary>
    /// Returns whether, within a day, the payment's buyer has two other declines or another payment in an open alert.
    /// </summary>
    public static Task<bool> HasCompanyAsync(
        NpgsqlConnection connection, PaymentAttempted payment, CaseLinks links, CancellationToken cancellation)
    {
        // The range keeps PostgreSQL from reading the whole day by its index of times.
        const string Sql = $"""
            with others as (
                select payment_id, succeeded from decisions d
                where ({IdentifierQuery.Values} && @values or customer_id = @CustomerId) and payment_id <> @PaymentId
                    and tstzrange(@at - interval '1 day', @at + interval '1 day') @> attempted_at)
            select exists (select from others where not succeeded offset 1) or exists (
                select from others
                where 'open' = (
                    select state from alert_payments p join alerts using (alert_id)
                    where p.payment_id = others.payment_id))
            """;

        var values = links.Identifiers.Where(link => link.Kind == "address" || !link.IsPublic)
            .Select(link => link.Value).ToArray();
        var at = payment.AttemptedAt.UtcDateTime;
        return connection.ExecuteScalarAsync<bool>(
            Sql, new { values, payment.CustomerId, payment.PaymentId, at }, cancellation);
    }

    public static Task AddAsync(
        NpgsqlConnection connection, FlaggedPayment flagged, CaseLink[] links, CancellationToken cancellation) =>
        connection.ExecuteAsync(
            """
            insert into case_links (payment_id, key, is_cause, at)
            select @PaymentId, key, is_cause, @at from unnest(@keys, @causes) as link (key, is_cause)
            on conflict do nothing
            """,
            new
            {
                flagged.Payment.PaymentId,
                at = flagged.Payment.AttemptedAt.UtcDateTime,
                keys = Array.ConvertAll(links, link => link.Key),
                causes = Array.ConvertAll(links, link => link.IsCause),
            },
            cancellation);

    private static bool IsSpecific(CaseLinks links, Match[] found, bool isRing)
    {
        if (found.Any(one => !one.Link.IsBroad && one.Row.IsSpecific))
        {
            return true;
        }

        // An attack on a network or card range stays one case when it starts to reuse a device or card.
        if (links.Lead is "ipnetwork" or "bin"
            || found.Any(one => one.Link is { IsBroad: true, IsStrong: true } && one.Row.LinkedBy == one.Link.Kind))
        {
            return false;
        }

        return isRing || links.HasSpecificLead || found.Any(one => one.Link is { IsBroad: false, IsCause: true });
    }

    // Two payments share a network or card range by chance, so a weak reason needs a third.
    private static bool IsConvincing(Match match, Match[] found)
    {
        var mayBeChance = match.Link.IsBroad && !match.Link.IsStrong;
        var isAlreadyLinked = match.Row.LinkedBy == match.Link.Kind;
        return !mayBeChance || isAlreadyLinked || (!match.Row.IsBroad && IsThirdPayment());

        bool IsThirdPayment() => found.Count(other => other.Link == match.Link && other.Row.IsCause) >= 2;
    }

    // The case is named after the link that covers most of its payments. A surge has no such link.
    private static LinkedCases ToCases(Match[] found, CaseLink[] links) => new(
        [.. found.Select(one => one.Row.CaseId).Distinct()],
        found.Any(one => one.Row.LinkedBy == CaseLinks.Shop.Kind) ? CaseLinks.Shop.Kind : FindCommonKind(found),
        links);

    private static string? FindCommonKind(Match[] found) =>
        found.GroupBy(one => one.Link.Kind).MaxBy(kind => kind.Count())?.Key;

    // Only payments that share no identifier with a case get here and store their reasons. Any other attack therefore
    // counts once towards a surge.
    private async Task<LinkedCases> FindSurgeAsync(
        NpgsqlConnection connection, CaseLinks links, DateTimeOffset at, CancellationToken cancellation)
    {
        var window = _options.DedupWindow;
        CaseLink[] shop = links.ShopWide is null ? [] : [links.ShopWide];
        var rows = await ReadAsync(
            connection, [.. links.Reasons, .. shop], at + window, 2 * _options.SurgeAlerts, cancellation);
        var surging = new List<CaseLink>();
        foreach (var reason in links.Reasons.Where(reason => GetRecent(reason).Count() >= _options.SurgeAlerts))
        {
            // Concurrent payments arrive in any order, so this one may be older than the rest of its surge.
            var until = GetRecent(reason).Select(row => row.At).Append(at).Max();
            if (await IsUnusualAsync(connection, reason, until, cancellation))
            {
                surging.Add(reason);
            }
        }

        var surge = surging.Find(reason => reason.IsCause)?.Value;
        if (surge is null && links.ShopWide is null)
        {
            return new LinkedCases([], null, [.. links.Identifiers, .. links.Reasons]);
        }

        var members = surging.Concat(shop).SelectMany(GetRecent).Where(row => row.IsCause);
        return new LinkedCases(
            [.. members.Select(row => row.CaseId).Distinct()],
            CaseLinks.Shop.Kind,
            [.. links.Identifiers, .. links.Reasons, .. shop],
            surge);

        IEnumerable<Row> GetRecent(CaseLink link) => rows[link.Key].Where(row => row.At > at - window
            && (!row.IsSpecific || (links.HasSpecificLead && link != links.ShopWide && row.LinkedBy is null)));
    }

    // Compares with the same time on the quieter of the last two days, because one of them may have had an attack.
    private Task<bool> IsUnusualAsync(
        NpgsqlConnection connection, CaseLink reason, DateTimeOffset at, CancellationToken cancellation)
    {
        const string Sql = """
            select exists (
                select from case_links where key = @Key and at > @from and at <= @to
                offset @SurgeFactor * (
                    select min((
                        select count(*) from case_links where key = @Key and at > @from - ago and at <= @to - ago))
                    from unnest(array[interval '1 day', interval '2 days']) as ago))
            """;

        var to = at.UtcDateTime;
        return connection.ExecuteScalarAsync<bool>(
            Sql, new { reason.Key, from = to - _options.DedupWindow, to, SurgeFactor }, cancellation);
    }

    // Returns those of the newest payments of each link whose alerts are still open.
    private static async Task<ILookup<string, Row>> ReadAsync(
        NpgsqlConnection connection, CaseLink[] links, DateTimeOffset before, int limit, CancellationToken cancellation)
    {
        // With "key = wanted", PostgreSQL expects few rows and would sort all those of a common key.
        const string Sql = """
            select wanted as key, is_cause, at, alert_id, dedup_base, case_id, reason_codes, linked_by, is_specific
            from unnest(@keys) as wanted
            cross join lateral (
                select payment_id, is_cause, at from case_links where key >= wanted and (key, at) < (wanted, @before)
                order by key desc, at desc limit @limit) as link
            cross join lateral (
                select alert_id, dedup_base, case_id, reason_codes, state
                from alert_payments p join alerts using (alert_id)
                where p.payment_id = link.payment_id limit 1) as alert
            cross join lateral (select linked_by, is_specific from cases where case_id = alert.case_id limit 1) as c
            where state = 'open'
            """;

        var keys = Array.ConvertAll(links, link => link.Key);
        var rows = await connection.QueryAsync<Row>(
            Sql, new { keys, before = before.UtcDateTime, limit }, cancellation);
        return rows.ToLookup(row => row.Key);
    }

    private sealed record Match(CaseLink Link, Row Row);

    private sealed record Row
    {
        public required string Key { get; init; }

        public required bool IsCause { get; init; }

        public required DateTimeOffset At { get; init; }

        public required Guid CaseId { get; init; }

        public required string[] ReasonCodes { get; init; }

        public required Guid AlertId { get; init; }

        public required string? DedupBase { get; init; }

        public required string? LinkedBy { get; init; }

        public required bool IsSpecific { get; init; }

        public bool IsBroad => AlertKey.IsBroad(LinkedBy);
    }
}
