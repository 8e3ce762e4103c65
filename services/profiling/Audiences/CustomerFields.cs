using Ecom.Contracts.Orders;
using Ecom.Features;
using Ecom.Rules;
using Ecom.Rules.Checking;

namespace Ecom.Profiling.Audiences;

/// <summary>All fields that conditions can name.</summary>
internal sealed class CustomerFields
{
    public const string DaysSinceOrder = "days_since_order";
    public const string DaysSinceFirstOrder = "days_since_first_order";
    public const string Orders = "orders";
    public const string Interest = "interest";

    /// <summary>The windows that events are counted over, in days, the longest last.</summary>
    public static readonly int[] EventDays = [1, 7, 30, 90, 365];

    private readonly CustomerField[] _fields;

    /// <param name="traits">Names of the shop's own traits.</param>
    /// <param name="conditions">Those that are to be read: what they measure is a field of its own.</param>
    public CustomerFields(IEnumerable<string> traits, params IEnumerable<string> conditions)
    {
        var measured = conditions.SelectMany(Measure.In).Distinct().Select(Measured).OfType<CustomerField>();
        _fields = [.. ProfileFields.Always, .. traits.SelectMany(ProfileFields.OfTrait), .. measured];
        Language = new RuleLanguage(new FeatureSchema(
            _fields.Select(field => KeyValuePair.Create(field.Name, field.Type))));
    }

    public IReadOnlyList<CustomerField> All => _fields;

    public RuleLanguage Language { get; }

    /// <summary>An interest as a field; what conditions can measure.</summary>
    public static CustomerField InterestIn(string name) => new()
    {
        Name = new Measure(Interest, name).Feature,
        Text = "share of what they like that goes to a category or brand: 0 to 1, below 0 for dislike",
        Form = FieldForm.Number,
        Sql = "coalesce(p.interests -> 'categories' ->> {0}, p.interests -> 'brands' ->> {0}, '0')::float8",
        Of = name,
        Lowest = -1,
        Highest = 1,
        IsWhole = false,
        IsAlwaysKnown = true,
    };

    /// <summary>How often an event happened; what conditions can measure.</summary>
    public static CustomerField EventsOf(int days, string name) => new()
    {
        Name = new Measure(EventsIn(days), name).Feature,
        Text = $"how often a standard or custom event happened; also over {string.Join(", ", EventDays)} days",
        Form = FieldForm.Number,
        Sql = CountEventsSql(days, name),
        Of = name,
        IsAlwaysKnown = true,
    };

    // The name in the condition is the parameter {0}; only the constant standard name is written into the SQL.
    private static string CountEventsSql(int days, string name)
    {
        const string Browsers = "from customer_browsers where customer_browsers.customer_id = p.customer_id";

        var standard = StandardEvents.Find(name);
        var names = standard is null ? "{0}" : $"{{0}}, '{standard.Value.Name}'";
        var inWindow = $"did.day >= (select (hour at time zone 'utc')::date - {days} from audience_clock)";
        var counted = $"""
            (select coalesce(sum(did.times), 0) from custom_events did
             where did.name in ({names}) and {inWindow}
               and did.owner = any(array(select 'b:' || anonymous_id {Browsers}) || ('c:' || p.customer_id))
               and (did.owner like 'c:%' or browser_owner(substr(did.owner, 3), did.at) = p.customer_id))
            """;
        return standard is { Kind: nameof(OrderPlaced) or nameof(OrderCancelled) or nameof(OrderRefunded) } order
            ? $"""
                {counted} + (select count(*) from order_events did
                 where did.name = '{order.Name}' and {inWindow}
                   and (did.customer_id = p.customer_id
                       or did.anonymous_id = any(array(select anonymous_id {Browsers}))
                           and browser_owner(did.anonymous_id, did.at) = p.customer_id))
                """
            : counted;
    }

    private static CustomerField? Measured(Measure measure) =>
        measure.Name == Interest ? InterestIn(measure.Of)
        : Array.Find(EventDays, days => EventsIn(days) == measure.Name) is > 0 and var days
            ? EventsOf(days, measure.Of)
            : null;

    private static string EventsIn(int days) => $"events_{days}d";
}
