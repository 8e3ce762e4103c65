using Ecom.Profiling.Events;
using Ecom.Rules;
using Ecom.Rules.Checking;
using Ecom.Rules.Syntax;

namespace Ecom.Profiling.Conditions;

/// <summary>Turns the event functions of a condition, and the open cart, into customer fields.</summary>
internal static class EventFunctions
{
    public const string Count = EventStore.CountFunction;
    public const string MinutesSince = EventStore.SinceFunction;
    public const string MinutesSinceCart = "minutes_since_cart";

    private const string CountCart = "count_cart";
    private const int MaxCalls = 8;

    public static IReadOnlyList<CustomerField> CartFields { get; } =
    [
        ForCart("cart_items", "units in the open cart", "e.items", isTime: false),
        ForCart("cart_value", "value of the open cart, in minor units", "e.value", isTime: false),
        ForCart(MinutesSinceCart, "minutes since the open cart was last used", GetMinutes("e.updated_at"), true),
    ];

    /// <summary>One call of each function, for the list of fields.</summary>
    public static IEnumerable<CustomerField> Examples => FindFields("""
        count_events("Product Viewed", "3d", category == "Mugs") > count_cart(category == "Mugs")
        and minutes_since("Checkout Started", "7d", not followed_by("Order Completed")) >= 60
        """);

    /// <summary>Returns a field for each call in a condition, or none if one of them is incorrect.</summary>
    public static IEnumerable<CustomerField> FindFields(string condition) => Read(condition).Fields;

    /// <summary>Returns the first incorrect use of an event function, or null.</summary>
    public static string? FindError(string condition) => Read(condition).Error;

    private static (CustomerField[] Fields, string? Error) Read(string condition)
    {
        if (!Parser.TryParse(condition, RuleLimits.Default, out var expression, out _))
        {
            return ([], null);
        }

        try
        {
            Call[] calls =
            [
                .. HostCalls.Flatten(expression).OfType<Call>()
                    .Where(call => call.Function is Count or MinutesSince or CountCart
                        or EventSelection.FollowedBy or EventSelection.HasEvent)
                    .DistinctBy(ExpressionText.Write),
            ];
            if (calls.Length > MaxCalls)
            {
                throw new InvalidConditionException(
                    calls[MaxCalls], $"The condition has {calls.Length} event functions, the limit is {MaxCalls}.");
            }

            _ = TimeThresholds.Find(expression);
            return (Array.ConvertAll(calls, ForCall), null);
        }
        catch (InvalidConditionException error)
        {
            return ([], error.Message);
        }
    }

    private static CustomerField ForCall(Call call)
    {
        var events = call switch
        {
            { Function: Count or MinutesSince } => EventSelection.Parse(call),
            { Function: CountCart, Arguments: [var filter] } => EventSelection.OpenCart with { Filter = filter },
            { Function: CountCart } => throw new InvalidConditionException(
                call, $"'{CountCart}' takes one filter, as in {CountCart}(category == \"Mugs\")."),
            _ => throw new InvalidConditionException(
                call, $"'{call.Function}' belongs in the filter of '{Count}' or '{MinutesSince}'."),
        };
        var (value, text) = call.Function switch
        {
            Count => ("count(*)", "how often an event happened; the window and the filter are optional"),
            CountCart => ("sum(e.quantity)", "units in the open cart that match a filter"),
            _ => (GetMinutes("max(e.at)"), "minutes since an event; the window and the filter are optional"),
        };
        var query = new EventQuery("{0}_");
        string From(bool forAll) => call.Function == Count && events.UsesLines
            ? $"from (select e.customer_id {query.Match(events, forAll)} group by e.customer_id, e.id) e"
            : query.Match(events, forAll);

        var field = Create(ExpressionText.Write(call), text, value, From(false), call.Function == MinutesSince) with
        {
            SetSql = $"select e.customer_id, {value} as value {From(true)} group by 1",
            Texts = query.Texts,
            Events = events,
        };
        return query.Texts.Any(one => one.Contains('\0'))
            ? throw new InvalidConditionException(call, "It contains the character U+0000.")
            : field;
    }

    private static CustomerField ForCart(string name, string text, string value, bool isTime)
    {
        var isOpen = $"e.updated_at >= {EventSelection.OpenCart.Window.From}";
        var own = $"from carts e where e.customer_id = p.customer_id and ({isOpen}) is true";
        return Create(name, text, value, own, isTime) with
        {
            SetSql = $"select e.customer_id, {value} as value from carts e where {isOpen}",
            Events = EventSelection.OpenCart,
        };
    }

    private static CustomerField Create(string name, string text, string value, string from, bool isTime) => new()
    {
        Name = name,
        Text = text,
        Form = FieldForm.Number,
        Sql = isTime ? $"(select {value} {from})" : $"coalesce((select {value} {from}), 0)",
        IsInteger = !isTime,
        IsAlwaysKnown = !isTime,
    };

    // An event that is newer than the clock is 0 minutes old.
    private static string GetMinutes(string time) => $"date_part('epoch', greatest(@clock, {time}) - {time}) / 60";
}
