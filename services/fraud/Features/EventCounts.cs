using Ecom.Features;
using Ecom.Rules.Checking;

namespace Ecom.Fraud.Features;

/// <summary>
/// Appends the customer's counts of the shop's configured events to a payment's vector. Rules can use these counts, but
/// models do not.
/// </summary>
/// <param name="set">The features in the online state.</param>
internal sealed class EventCounts(FeatureSet set)
{
    private readonly (Feature Feature, string Name)[] _counts =
    [
        .. set.GetFeatures(EntityKind.Customer)
            .Where(feature => CountedEvents.GetEventName(feature.Definition) is not null)
            .Select(feature => (feature, GetName(feature.Window.Days, CountedEvents.GetEventName(feature.Definition)!))),
    ];

    private VectorNames? _names;

    /// <summary>Returns the feature name that rules use, such as <c>events_30d("Newsletter Signed Up")</c>.</summary>
    public static string GetName(int days, string name) => new Measure($"events_{days}d", name).Feature;

    /// <summary>Returns whether a measure is an event count.</summary>
    public static bool IsCount(Measure measure) =>
        CountedEvents.Days.Any(days => measure.Name == $"events_{days}d");

    /// <summary>
    /// Returns the reason why rules cannot count an event, given the shop's configured events, or null if they can.
    /// </summary>
    public static string? FindProblem(string name, IReadOnlyCollection<string> configured) =>
        StandardEvents.Find(name)?.Kind switch
        {
            nameof(ShopEventKind.PaymentAttempted) or nameof(ShopEventKind.PaymentDisputed) =>
                $"Rules cannot count \"{name}\" by name: use a feature of payments, such as customer_payments_1d.",
            nameof(ShopEventKind.OrderCancelled) => $"Rules cannot count \"{name}\": fraud receives no cancellations.",
            _ when configured.Contains(name) => null,
            _ => $"Events \"{name}\" are not counted: add the name with ./ecom shop --event, or to the setting "
                + "Shop:Events.",
        };

    /// <summary>Returns the vector with the counts appended, or the same vector if no events are configured.</summary>
    /// <param name="vector">The payment's feature vector.</param>
    /// <param name="payment">The payment.</param>
    /// <param name="before">The states of its entities before the payment.</param>
    public NamedVector AddTo(NamedVector vector, ShopEvent payment, IReadOnlyList<EntityState> before)
    {
        if (_counts.Length == 0)
        {
            return vector;
        }

        _names ??= new VectorNames([.. vector.Names.All, .. _counts.Select(count => count.Name)], vector.Names);
        var customer = before.FirstOrDefault(state => state.Kind == EntityKind.Customer)
            ?? before.FirstOrDefault(state => state.Kind == EntityKind.Visitor);
        return new NamedVector(
            _names,
            [
                .. vector.Values,
                .. _counts.Select(count => customer?.Number(count.Feature, payment.AtMs - 1) ?? double.NaN),
            ]);
    }
}
