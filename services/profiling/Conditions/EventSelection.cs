using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Orders;
using Ecom.Features;
using Ecom.Profiling.Events;
using Ecom.Rules.Checking;
using Ecom.Rules.Syntax;

namespace Ecom.Profiling.Conditions;

/// <summary>The arguments of an event function.</summary>
/// <param name="Name">The name under which the event is stored.</param>
/// <param name="Kind">The kind as in <see cref="StandardEvents"/>, or "Cart" for the open cart.</param>
/// <param name="Window">The period in which events count.</param>
/// <param name="Filter">What an event must match, if anything.</param>
internal sealed record EventSelection(string Name, string Kind, EventWindow Window, Expression? Filter = null)
{
    public const string FollowedBy = "followed_by";

    /// <summary>Like <c>followed_by</c>, but the other event may also come first.</summary>
    public const string HasEvent = "has_event";

    private const int MaxFollowers = 2;

    public static EventSelection OpenCart { get; } =
        new("the cart", nameof(Cart), EventWindow.Last(Cart.Lifetime.TotalMinutes));

    /// <summary>Whether these are the arguments of <c>followed_by</c> or <c>has_event</c>.</summary>
    public bool IsFollower { get; private init; }

    /// <summary>"product" or "group" if a follower must concern the same one as the event before it.</summary>
    public string? Same { get; private init; }

    /// <summary>The calls of <c>followed_by</c> or <c>has_event</c> in the filter.</summary>
    public IReadOnlyList<(Call Call, EventSelection Events)> Followers { get; private init; } = [];

    /// <summary>Whether the products of each event are read even if the filter does not need them.</summary>
    public bool ReadsProducts { get; init; }

    /// <summary>The nodes of the filter, without the arguments of those calls.</summary>
    public IEnumerable<Expression> Parts => Filter is null ? [] : HostCalls.Flatten(Filter);

    public bool IsOrder => Kind is nameof(OrderPlaced) or nameof(OrderCancelled) or nameof(OrderRefunded);

    /// <summary>Whether an event can have several products.</summary>
    public bool HasLines => IsOrder || Kind is nameof(Cart) or nameof(InteractionKind.ListViewed)
        or nameof(InteractionKind.CartViewed) or nameof(InteractionKind.CheckoutStarted);

    /// <summary>Whether a change to the catalogue can change which events match.</summary>
    public bool UsesCatalogue =>
        Uses("group", "category", "brand", "attribute", "kept") || Followers.Any(one => one.Events.Same == "group");

    /// <summary>Whether each product of an event must be looked at.</summary>
    public bool UsesLines => HasLines && (Kind == nameof(Cart) || ReadsProducts || FiltersLines || PairsProducts);

    private bool FiltersLines => UsesCatalogue || Uses("product", "price", "quantity");

    private bool PairsProducts => Followers.Any(one => one.Events.Same is not null);

    /// <summary>Returns whether one of the fields is used.</summary>
    public bool Uses(params string[] fields) => Parts.Select(EventField.GetName).Append(Same).Intersect(fields).Any();

    /// <summary>Returns the same events with all of their lines.</summary>
    public EventSelection WithAnyProduct() => this with { Filter = null, Followers = [], Same = "product" };

    /// <summary>Returns the SQL for the earliest time of a follower that counts for an event at a time.</summary>
    public string GetEarliest(Call call, EventSelection follower, string time) => (Kind, follower.Kind) switch
    {
        _ when call.Function == HasEvent => EventWindow.All.From,
        (nameof(InteractionKind.CheckoutStarted), nameof(OrderPlaced)) => $"({time})::timestamptz - {Cart.ClockSkew}",
        _ => time,
    };

    public static EventSelection Parse(Call call)
    {
        var isFollower = call.Function is FollowedBy or HasEvent;
        var rest = new Queue<Expression>(call.Arguments);
        TextLiteral? Take(Func<string, bool> fits) =>
            rest.TryPeek(out var next) && next is TextLiteral text && fits(text.Value)
                ? (TextLiteral)rest.Dequeue() : null;

        var name = Take(text => !string.IsNullOrWhiteSpace(text))?.Value;
        var same = Take(text => isFollower && text is "product" or "group")?.Value;
        var window = Take(_ => true);
        if (name is null || rest.Count > 1 || rest.Any(part => part is TextLiteral or NumberLiteral))
        {
            throw new InvalidConditionException(
                call,
                $"'{call.Function}' takes the name of an event, and then optionally a window and one filter, as in "
                + $"{call.Function}(\"Order Completed\", \"30d\", category == \"Mugs\" and price > 1000).");
        }

        var (stored, kind) = StandardEvents.Find(name) ?? (name, nameof(CustomEvent));
        var events = new EventSelection(
            stored, kind, window is null ? EventWindow.All : EventWindow.Parse(window), rest.SingleOrDefault());
        Call[] followers = [.. events.Parts.OfType<Call>().Where(part => part.Function is FollowedBy or HasEvent)];
        if (followers.Length > (isFollower ? 0 : MaxFollowers))
        {
            throw new InvalidConditionException(
                followers[^1],
                $"A filter can use '{FollowedBy}' or '{HasEvent}' {MaxFollowers} times, and not one inside another.");
        }

        return events with
        {
            IsFollower = isFollower,
            Same = same,
            Followers = Array.ConvertAll(followers, follower => (follower, Parse(follower))),
        };
    }
}
