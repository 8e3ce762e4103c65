using System.Diagnostics;
using System.Diagnostics.Metrics;
using Ecom.Recommendation.Serving;

namespace Ecom.Recommendation;

/// <summary>Spans and instruments of this service.</summary>
internal static class Telemetry
{
    public static readonly ActivitySource Source = new("Ecom.Recommendation");

    private static readonly Meter _meter = new("Ecom.Recommendation");

    public static readonly ItemCounts Items = new(_meter);

    public static readonly Counter<long> Ignored = _meter.CreateCounter<long>(
        "ecom.recommendation.ignored",
        "{part}",
        "Parts of requests that had no effect. Attributes: `ecom.part` (parameter, value), `ecom.refused`.");

    public static readonly Histogram<double> RefreshDuration = _meter.CreateHistogram<double>(
        "ecom.recommendation.refresh.duration", "s", "The time to compute one generation of lists.");

    public static readonly Counter<long> ServedDropped = _meter.CreateCounter<long>(
        "ecom.recommendation.served.dropped",
        "{answer}",
        "Responses that were not published because the database failed.");

    public static readonly Counter<long> Outcomes = _meter.CreateCounter<long>(
        "ecom.recommendation.outcomes",
        "{outcome}",
        "Clicks, carts and order lines attributed to recommendations. Attributes: `ecom.placement`, `ecom.outcome` "
        + "(click, cart, buy).");

    public static readonly Counter<long> ArmsStopped = _meter.CreateCounter<long>(
        "ecom.recommendation.arms.stopped",
        "{arm}",
        "Experiment arms stopped by a guard rail. Attributes: `ecom.metric`.");

    public static readonly Counter<long> Rollouts = _meter.CreateCounter<long>(
        "ecom.recommendation.rollouts",
        "{rollout}",
        "Rollouts of model versions that entered a state. Attributes: `ecom.rollout.state`.");

    public static readonly Histogram<double> ReactionDuration = _meter.CreateHistogram<double>(
        "ecom.recommendation.reaction.duration", "s", "The time from a visitor's event to their new list.");

    public static readonly Counter<long> ReactionsDropped = _meter.CreateCounter<long>(
        "ecom.recommendation.reactions.dropped", "{visitor}", "Visitors whose new list was postponed.");
}
