using Ecom.Features;
using Ecom.Rules.Checking;

namespace Ecom.Fraud.Payments;

/// <summary>
/// How often the customer of a payment did what the shop chose to count, behind the other numbers of its vector: rules
/// name it, models do not.
/// </summary>
/// <param name="set">The features that are remembered.</param>
internal sealed class EventCounts(FeatureSet set)
{
    private readonly (Feature Feature, string Name)[] _counts =
    [
        .. set.FeaturesOf(EntityKind.Customer)
            .Where(feature => CountedEvents.NameOf(feature.Definition) is not null)
            .Select(feature => (feature, Of(feature.Window.Days, CountedEvents.NameOf(feature.Definition)!))),
    ];

    private VectorNames? _names;

    /// <summary>As rules have it: <c>events_30d("Newsletter Signed Up")</c>.</summary>
    public static string Of(int days, string name) => new Measure($"events_{days}d", name).Feature;

    /// <summary>Whether a measure is a count of events.</summary>
    public static bool IsCount(Measure measure) =>
        CountedEvents.Days.Any(days => measure.Name == $"events_{days}d");

    /// <summary>Why rules cannot count an event, given the names that the shop chose; null if they can.</summary>
    public static string? FindProblem(string name, IReadOnlyCollection<string> chosen) =>
        StandardEvents.Find(name)?.Kind switch
        {
            nameof(ShopEventKind.PaymentAttempted) or nameof(ShopEventKind.PaymentDisputed) =>
                $"Rules cannot count \"{name}\" by name: use a feature of payments, such as customer_payments_1d.",
            nameof(ShopEventKind.OrderCancelled) => $"Rules cannot count \"{name}\": fraud receives no cancellations.",
            _ when chosen.Contains(name) => null,
            _ => $"Events \"{name}\" are not counted: add the name with ./ecom shop --event, or to the setting "
                + "Shop:Events.",
        };

    /// <summary>The vector with the counts behind it; the same if the shop chose none.</summary>
    /// <param name="vector">The numbers of a payment.</param>
    /// <param name="payment">The payment.</param>
    /// <param name="before">The states of its entities, without it.</param>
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
