namespace Ecom.Analytics.Visits;

/// <summary>A visit, or a part of one as small as an event. Parts give the same visit in any order.</summary>
internal sealed class Visit
{
    private const int MaxRecommendations = 50;
    private const int MaxClicks = 200;

    private static readonly TimeSpan _timeout = TimeSpan.FromMinutes(30);

    // A page sends its first events at almost the same time, and not all of them may have the referrer.
    private static readonly TimeSpan _firstPage = TimeSpan.FromSeconds(1);

    /// <summary>Zero until the visit is stored.</summary>
    public long VisitId { get; set; }

    public DateTime StartedAt { get; init; }

    public DateTime EndedAt { get; set; }

    public DateOnly Day { get; init; }

    public short BrowsingStep { get; set; }

    public bool Searched { get; set; }

    public string? AnonymousId { get; init; }

    public string? CustomerId { get; set; }

    public DateTime? CustomerAt { get; set; }

    public string Channel { get; set; } = "";

    public string Campaign { get; set; } = "";

    public DateTime? ChannelAt { get; set; }

    public string LandingPage { get; set; } = "";

    public DateTime? LandingPageAt { get; set; }

    public string Country { get; set; } = "";

    public string Device { get; set; } = "";

    public string[] RecommendationIds { get; set; } = [];

    public DateTime[] ClickTimes { get; set; } = [];

    /// <summary>The other stored visits that turned out to be part of this one.</summary>
    public long[] JoinedIds { get; private set; } = [];

    /// <summary>Joins the parts of each browser, or of each customer without one, up to each timeout.</summary>
    public static List<Visit> Join(IEnumerable<Visit> parts)
    {
        var visits = new List<Visit>();
        foreach (var visitor in parts.GroupBy(part => (part.AnonymousId is null, part.AnonymousId ?? part.CustomerId)))
        {
            Visit? current = null;
            foreach (var part in visitor.OrderBy(part => part.StartedAt))
            {
                if (current is null || part.StartedAt - current.EndedAt >= _timeout)
                {
                    visits.Add(current = (Visit)part.MemberwiseClone());
                }
                else
                {
                    current.Append(part);
                }
            }
        }

        return visits;
    }

    private void Append(Visit later)
    {
        if (VisitId == 0)
        {
            VisitId = later.VisitId;
        }
        else if (later.VisitId != 0)
        {
            JoinedIds = [.. JoinedIds, later.VisitId];
        }

        EndedAt = later.EndedAt > EndedAt ? later.EndedAt : EndedAt;
        BrowsingStep = Math.Max(BrowsingStep, later.BrowsingStep);
        Searched |= later.Searched;
        (Country, Device) = (Max(Country, later.Country), Max(Device, later.Device));
        if (Precedes(later.CustomerAt, later.CustomerId, CustomerAt, CustomerId))
        {
            (CustomerAt, CustomerId) = (later.CustomerAt, later.CustomerId);
        }

        if (Precedes(later.LandingPageAt, later.LandingPage, LandingPageAt, LandingPage))
        {
            (LandingPageAt, LandingPage) = (later.LandingPageAt, later.LandingPage);
        }

        var takesChannel = later.HasKnownSource() == HasKnownSource()
            ? Precedes(later.ChannelAt, later.Channel + later.Campaign, ChannelAt, Channel + Campaign)
            : later.HasKnownSource();
        if (takesChannel)
        {
            // After the first page, an unknown referrer is the shop itself or a bank's confirmation page.
            var isInternal = new TrafficSource(later.Channel, later.Campaign) == TrafficSource.Referral
                && later.ChannelAt - StartedAt > _firstPage;
            (ChannelAt, Campaign) = (later.ChannelAt, later.Campaign);
            Channel = isInternal ? TrafficSource.Direct.Channel : later.Channel;
        }

        if (later.RecommendationIds.Length > 0)
        {
            var ids = RecommendationIds.Union(later.RecommendationIds);
            RecommendationIds = [.. ids.Order(StringComparer.Ordinal).Take(MaxRecommendations)];
        }

        if (later.ClickTimes.Length > 0)
        {
            ClickTimes = [.. ClickTimes.Concat(later.ClickTimes).Order().Take(MaxClicks)];
        }
    }

    private bool HasKnownSource() =>
        Channel != TrafficSource.Direct.Channel && new TrafficSource(Channel, Campaign) != TrafficSource.Referral;

    private static bool Precedes(DateTime? at, string? value, DateTime? otherAt, string? other)
    {
        var isEarlier = otherAt is null || at < otherAt;
        var winsTie = at == otherAt && string.CompareOrdinal(value, other) < 0;
        return at is not null && (isEarlier || winsTie);
    }

    private static string Max(string first, string second) => string.CompareOrdinal(first, second) > 0 ? first : second;
}
