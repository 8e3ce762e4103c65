using System.Text.Json;
using Ecom.Api.Fraud;
using Ecom.Fraud.Counters;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Rules;
using Ecom.Shops.Privacy;

namespace Ecom.UnitTests.Fraud;

public sealed class OwnFieldTests
{
    private static readonly PersonalData _personal = new(new byte[32]);
    private readonly List<string> _ignored = [];

    [Theory]
    [InlineData("4111111111111111", "{card}")]
    [InlineData("card 4111 1111 1111 1111 12/28", "card {card} 12/28")]
    [InlineData("From Ann@example.com", "From {email}")]
    [InlineData("0.4111111111111111", "0.4111111111111111")]
    [InlineData("4006381333931", "4006381333931")]
    public void Cards_and_email_addresses_are_hashed(string sent, string stored) => Assert.Equal(
        stored.Replace("{card}", _personal.CardNumber("4111111111111111")!.Hash)
            .Replace("{email}", _personal.Email("ann@example.com")!.Hash),
        Read(new() { ["Note"] = sent })["note"]);

    [Fact]
    public void Fields_beyond_the_limits_are_reported_and_the_others_are_kept()
    {
        Dictionary<string, string> bad = new() { ["long"] = new('x', 201), ["a b"] = "x", ["cvv"] = "123" };

        var fields = Read(new(bad.Concat(Enumerable.Range(1, 21).ToDictionary(n => $"f{n}", _ => "x"))));

        Assert.Equal(20, fields.Count);
        Assert.Equal(["fields.long", "fields.a b", "fields.cvv", "fields.f21"], _ignored);
    }

    [Theory]
    [InlineData("field('a')", "Yes", true)]
    [InlineData("field('a') == false", "0", true)]
    [InlineData("field('a') == '007'", "007", true)]
    [InlineData("field('a') in (7, 8)", "007", true)]
    [InlineData("coalesce(field('b'), field('a')) == amount", "5.0", true)]
    [InlineData("field('b') == field('a') or field('a') > 1", "2", true)]
    [InlineData("starts_with(if(field('b'), 'x', field('a')), 'VIP')", "VIP1", true)]
    [InlineData("is_missing(field('b'))", "x", true)]
    [InlineData("field('a') >= 0", "many", false)]
    public void A_field_has_the_type_of_its_use_and_needs_no_history(string when, string value, bool matches)
    {
        var facts = new PaymentFacts
        {
            Vector = new Dictionary<string, double?> { ["amount"] = 5 },
            Texts = new Dictionary<string, string> { [PaymentField.GetFeature("a")] = value },
            WithoutHistory = true,
        };

        var rule = CompiledCondition.Compile(when.Replace('\'', '"')).Rule!;

        Assert.Equal(matches, RuleSchema.ToSlots(facts).Matches(rule));
    }

    [Fact]
    public void A_replayed_counter_is_limited_by_its_window_and_to_the_newest_payments()
    {
        var memory = new CounterMemory([new() { Name = "n", Aggregate = "count", Per = "customer", Window = "1h" }]);

        Assert.Equal(5_001, Enumerable.Repeat(0, 6_000).Max(Count));
        Assert.Equal((5_001, 2, 1), (Count(59), Count(60), Count(120)));

        int Count(int minute) => (int)memory.Add(
            new("p", DateTimeOffset.UnixEpoch.AddMinutes(minute), "ann", 1, null, new Dictionary<string, string>()))[0];
    }

    private IReadOnlyDictionary<string, string> Read(Dictionary<string, string> sent) =>
        PaymentFields.Read(JsonSerializer.SerializeToElement(sent), _personal, (path, _) => _ignored.Add(path))!;
}
