using Ecom.Contracts;
using Ecom.Contracts.Behaviour;
using Ecom.Hosting.Keys;
using Ecom.Shops;
using Microsoft.Extensions.Options;

namespace Ecom.Analytics.Visits;

/// <summary>Maps an event to a visit of its own.</summary>
internal sealed class VisitMapping(Shop shop, ApiKeys keys, IOptions<AnalyticsOptions> options)
{
    private readonly string[] _excludedDomains =
    [
        .. options.Value.ExcludedReferrers
            .Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
            .Select(domain => $".{domain}"),
    ];

    /// <summary>Reviews are left out because they are often imported, or written in reply to an e-mail.</summary>
    public static bool Counts(Interaction item) =>
        !item.Source.IsBot && item.Kind != InteractionKind.ProductReviewed
        && (item.CustomerId ?? item.AnonymousId) is not null;

    public Visit Map(Interaction item)
    {
        // PostgreSQL stores microseconds, and a stored time must equal the same time in a later batch.
        var at = item.OccurredAt.UtcDateTime.AddTicks(-(item.OccurredAt.UtcTicks % TimeSpan.TicksPerMicrosecond));
        var source = FindSource(item.Source);
        var isClick = item.Kind
            is InteractionKind.ProductClicked or InteractionKind.ProductViewed or InteractionKind.ProductAdded;
        return new Visit
        {
            StartedAt = at,
            EndedAt = at,
            Day = shop.GetDay(at),
            BrowsingStep = item.Kind switch
            {
                InteractionKind.CheckoutStarted => 3,
                InteractionKind.ProductAdded => 2,
                InteractionKind.ProductViewed => 1,
                _ => 0,
            },
            Searched = item.Kind == InteractionKind.Searched,
            AnonymousId = item.AnonymousId,
            CustomerId = item.CustomerId,
            CustomerAt = item.CustomerId is null ? null : at,
            Channel = source.Channel,
            Campaign = source.Campaign,
            ChannelAt = source == TrafficSource.Direct ? null : at,
            LandingPage = item.PagePath is null ? "" : VisitText.CleanPath(item.PagePath),
            LandingPageAt = item.PagePath is null ? null : at,
            Country = item.Source.IpCountry ?? "",
            Device = item.Source.DeviceKind ?? "",
            RecommendationIds =
                item is { RecommendationId: { } id, Kind: not InteractionKind.RecommendationShown } ? [id] : [],
            ClickTimes = isClick ? [at] : [],
        };
    }

    private TrafficSource FindSource(Source source) =>
        TrafficSource.From(source.Campaign, source.ReferrerHost is { } host && !IsExcluded(host) ? host : null);

    private bool IsExcluded(string host) =>
        keys.AllowOrigin($"https://{host}")
        || Array.Exists(_excludedDomains, domain => $".{host}".EndsWith(domain, StringComparison.OrdinalIgnoreCase));
}
