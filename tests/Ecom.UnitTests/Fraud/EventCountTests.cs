using Ecom.Api.Fraud;
using Ecom.Features;
using Ecom.Features.Payments;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Features;
using Ecom.Fraud.Rules;
using Ecom.Rules.Checking;

namespace Ecom.UnitTests.Fraud;

/// <summary>Rules can reference custom events, while the features of models stay unchanged.</summary>
public sealed class EventCountTests
{
    private const string SignUp = "Newsletter Signed Up";
    private static readonly DateTimeOffset _now = new(2026, 3, 2, 12, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData("events_1d(\"Newsletter Signed Up\") >= 1", false)]
    [InlineData("events_7d(\"Newsletter Signed Up\") >= 1", true)]
    [InlineData("events_30d(\"Newsletter Signed Up\") == 2 and amount >= 100", true)]
    [InlineData("events_30d(\"Never Chosen\") >= 0", false)]
    public void A_rule_counts_events_of_the_customer(string when, bool holds)
    {
        var set = FraudFeatures.With([SignUp, "Κλικ!"]);
        var memory = new FeatureMemory(set);
        memory.Add(Event(_now.AddDays(-3), SignUp));
        memory.Add(Event(_now.AddDays(-20), SignUp));
        memory.Add(Event(_now, "Another"));
        var payment = Event(_now, null) with { Kind = ShopEventKind.PaymentAttempted, Amount = 500 };
        EntityState[] before = [memory.Find(new EntityKey(EntityKind.Customer, "ann"))!];

        var plain = PaymentVector.Compute(payment, before, []);
        var vector = new EventCounts(set).AddTo(plain, payment, before);
        var definition = new RuleDefinition { When = when, Weight = 0.5, Action = RuleAction.Score, Text = "x" };

        Assert.Empty(definition.Validate(out var rule));
        var slots = RuleSchema.ToSlots(new PaymentFacts { Vector = vector });
        Assert.Equal(holds, rule!.Matches(slots.ViewFor(rule)));
        Assert.Equal(plain.ToArray(), vector.Take(plain.Count).ToArray());
    }

    [Theory]
    [InlineData("Order Completed", ShopEventKind.OrderPlaced, null)]
    [InlineData("added_product", ShopEventKind.ProductAdded, null)]
    [InlineData("search", ShopEventKind.Searched, null)]
    [InlineData("search", ShopEventKind.CustomEvent, "search")]
    [InlineData("coupon_denied", ShopEventKind.CustomEvent, "Coupon Denied")]
    public void Standard_events_are_counted_under_all_their_names(string name, ShopEventKind kind, string? stored)
    {
        var set = FraudFeatures.With([name]);
        var memory = new FeatureMemory(set);
        memory.Add(Event(_now.AddDays(-3), stored) with { Kind = kind, Amount = 500 });
        memory.Add(Event(_now.AddDays(-3), "Another"));
        var payment = Event(_now, null) with { Kind = ShopEventKind.PaymentAttempted, Amount = 500 };
        memory.Add(payment);
        EntityState[] before = [memory.Find(new EntityKey(EntityKind.Customer, "ann"))!];

        var vector = new EventCounts(set).AddTo(PaymentVector.Compute(payment, before, []), payment, before);

        Assert.Equal(1, vector[EventCounts.GetName(7, name)]);
    }

    [Fact]
    public void A_name_that_is_not_counted_is_reported()
    {
        var definition = new RuleDefinition
        {
            When = "events_30d(\"Newslettr\") >= 1", Weight = 0.5, Action = RuleAction.Score, Text = "x",
        };
        definition.Validate(out var rule);

        var problem = Assert.Single(RuleMatching.Validate(rule!, new Dictionary<string, string>(), [SignUp]));
        Assert.Contains("Shop:Events", problem.ToString(), StringComparison.Ordinal);
        Assert.Single(Measure.FindAll(definition.When));
    }

    [Theory]
    [InlineData("Payment Attempted")]
    [InlineData("Order Canceled")]
    public void A_standard_event_that_rules_cannot_count_is_reported_even_if_chosen(string name) =>
        Assert.Contains("cannot count", EventCounts.FindProblem(name, [name]), StringComparison.Ordinal);

    [Fact]
    public void Without_chosen_events_nothing_is_rebuilt()
    {
        Assert.Same(FraudFeatures.Set, FraudFeatures.With([]));
        Assert.NotEqual(FraudFeatures.Set.Version, FraudFeatures.With([SignUp]).Version);
    }

    private static ShopEvent Event(DateTimeOffset at, string? name) => new()
    {
        Kind = ShopEventKind.CustomEvent,
        Id = Guid.NewGuid(),
        AtMs = at.ToUnixTimeMilliseconds(),
        Customer = "ann",
        Name = name,
    };
}
