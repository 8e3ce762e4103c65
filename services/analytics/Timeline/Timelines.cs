using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Ecom.Analytics.Peers;
using Ecom.Shops;

namespace Ecom.Analytics.Timeline;

/// <summary>Joins visits and sales with the records of other services. An instance serves one request.</summary>
internal sealed class Timelines(ActivityReader activity, PeerClient peers, Shop shop)
{
    /// <summary>The maximum size of a page, and of an order's payment steps and of its recommendations.</summary>
    public const int MaxSteps = 100;

    private const int MaxFraudPageSize = 500;

    private static readonly string[] _usualOrder =
        ["payment", "order", "case", "verdict", "edit", "dispute", "refund", "cancellation"];

    private readonly ConcurrentBag<string> _unavailable = [];

    private string[] Unavailable => [.. _unavailable.Distinct().Order(StringComparer.Ordinal)];

    /// <summary>Returns a story without steps if the order is unknown.</summary>
    public async Task<OrderStory> ReadOrderAsync(string orderId, bool withFraud, CancellationToken cancellation)
    {
        var reported = await GetAsync<ReportedOrder>(Peer.Ingestion, $"v1/orders/{orderId}", cancellation)
            ?? new ReportedOrder(orderId, [], [], [], null);
        orderId = reported.OrderId;
        var sales = await activity.ReadOrderAsync(orderId, cancellation);
        var payments = withFraud ? await ReadPaymentsAsync(reported, cancellation) : [];
        var order = sales.Find(sale => sale.Kind == "order");
        var payment = Array.Find(payments, one => one.Kind == "payment");

        var customer = order?.CustomerId ?? payment?.CustomerId;
        var browser = order?.AnonymousId ?? payment?.AnonymousId;
        var boughtAt = order?.OccurredAt ?? payment?.At;
        List<VisitFacts> visits = [];
        if (boughtAt is { } at)
        {
            customer ??= await activity.FindOwnerAsync(browser, at, cancellation);
            visits = await activity.ReadVisitsBeforeAsync(orderId, customer, browser, at, cancellation);
        }

        var text = await CreateTextAsync(sales, reported.Edits, cancellation);
        var browsing = visits.SelectMany(StepText.Describe).ToArray();
        var steps = Merge(
            await LookUpAsync([.. browsing.Where(IsWithinLimit)], cancellation),
            sales.Where(sale => sale.Kind != "edit" || reported.Edits is [])
                .Select(reported.Complete).Select(text.Describe),
            Enumerable.Reverse(reported.Edits).Select(edit => text.Describe(edit) with { OrderId = orderId }),
            payments.Take(MaxSteps).Select(one => text.Describe(one) with { OrderId = orderId }));

        // A list on the confirmation page did not lead to the order.
        TimelineStep[] story = [.. steps.Where(step => !(step.Recommendation?.ServedAt > boughtAt)).Reverse()];
        var truncated = payments.Length > MaxSteps || browsing.Where(IsWithinLimit).Count() < browsing.Length;
        return new OrderStory(orderId, customer, order is not null, shop.BaseCurrency, story, truncated, Unavailable);

        static bool IsWithinLimit(TimelineStep step, int index) => index < MaxSteps || step.Visit is not null;
    }

    public async Task<CustomerTimeline> ReadCustomerAsync(
        string customer, bool withFraud, TimelineCursor cursor, int limit, CancellationToken cancellation)
    {
        // Any one source may fill the page, and one more step shows that there is a next page.
        var count = cursor.Skip + limit + 1;
        var visits = await activity.ReadVisitsAsync(customer, cursor.At, count, cancellation);
        var sales = await activity.ReadSalesAsync(customer, cursor.At, count, cancellation);
        var (to, size) = (cursor.At ?? DateTimeOffset.MaxValue, Math.Min(count, MaxFraudPageSize));
        var payments = !withFraud ? [] : await GetAsync<PaymentFacts[]>(
            Peer.Fraud, $"v1/payment-events?customer={customer}&to={to}&limit={size}", cancellation) ?? [];

        var text = await CreateTextAsync(sales, [], cancellation);
        var steps = Merge(
                visits.SelectMany(StepText.Describe), sales.Select(text.Describe), payments.Select(text.Describe))
            .Where((step, index) => index >= cursor.Skip || step.At != cursor.At).ToArray();
        var page = await LookUpAsync([.. steps.Take(limit)], cancellation);
        var next = steps.Length > limit ? cursor.GetNext(page) : null;
        return new CustomerTimeline(customer, shop.BaseCurrency, page, next, Unavailable);
    }

    // Either a payment names its order, or the order lists the payment.
    private async Task<PaymentFacts[]> ReadPaymentsAsync(ReportedOrder order, CancellationToken cancellation)
    {
        string[] ids = order.OrderId.StartsWith(PaymentFacts.StoryPrefix, StringComparison.Ordinal)
            ? [order.OrderId[PaymentFacts.StoryPrefix.Length..], .. order.PaymentIds]
            : order.PaymentIds;
        var format = "v1/payment-events?explain=true&limit={0}&order={1}"
            + string.Concat(ids.Select((_, index) => $"&payment={{{index + 2}}}"));
        var path = FormattableStringFactory.Create(format, [MaxSteps + 1, order.OrderId, .. ids]);
        return await GetAsync<PaymentFacts[]>(Peer.Fraud, path, cancellation) ?? [];
    }

    // Completes the steps that so far have only the id of a recommendation.
    private async Task<TimelineStep[]> LookUpAsync(TimelineStep[] steps, CancellationToken cancellation)
    {
        var lists = await Task.WhenAll(steps.Select(async step => step.Recommendation?.RecommendationId is { } id
            && await GetAsync<RecommendationFacts>(Peer.Recommendation, $"v1/recommendations/served/{id}", cancellation)
                is { } list ? list with { RecommendationId = id } : null));
        var names = await activity.ReadNamesAsync(lists.SelectMany(list => list?.ProductIds ?? []), cancellation);
        var text = new StepText(shop.BaseCurrency, names);
        return [.. steps.Zip(lists, (step, list) => list is null ? step : text.Describe(list, step.At))];
    }

    private async Task<StepText> CreateTextAsync(
        List<SaleFacts> sales, EditFacts[] edits, CancellationToken cancellation)
    {
        var lines = sales.SelectMany(sale => sale.Lines).Concat(edits.SelectMany(edit => edit.Lines));
        var names = await activity.ReadNamesAsync(lines.Select(line => line.ProductId), cancellation);
        return new StepText(shop.BaseCurrency, names);
    }

    private async Task<T?> GetAsync<T>(Peer peer, FormattableString path, CancellationToken cancellation)
        where T : class
    {
        var result = await peers.GetAsync<T>(peer, path, cancellation);
        if (result.Unavailable is { } service)
        {
            _unavailable.Add(service);
        }

        return result.Value;
    }

    /// <summary>Merges lists that are each newest first. Visits and their recommendations stay together.</summary>
    private static IEnumerable<TimelineStep> Merge(params IEnumerable<TimelineStep>[] lists) =>
        lists.SelectMany(steps => steps).OrderByDescending(step => (step.At, Array.IndexOf(_usualOrder, step.Kind)));
}
