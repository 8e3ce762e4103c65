using Ecom.Api.Forecasting;
using Ecom.Forecasting.Events;

namespace Ecom.UnitTests.Forecasting;

/// <summary>Tests event effects on synthetic shops: 40 products, two years, and double sales on Saturdays.</summary>
public sealed class EventLearningTests
{
    private const int Days = 730;

    private static readonly DateOnly _first = new(2025, 1, 1);

    [Fact]
    public void The_effect_of_an_event_is_learnt_and_removed_from_history()
    {
        SalesEvent[] sent = [Event("Fair", "other", 100), Event("Fair", "other", 465), Event("Easter", "holiday", 200)];
        var calendar = new EventCalendar(sent);
        var effects = Learn(calendar, products: 40, day => day is 100 or 465 ? 3 : day == 200 ? 0.4 : 1);

        Assert.InRange(effects.GetFactor(sent[0]), 2.5, 3.1);
        Assert.InRange(effects.GetFactor(sent[2]), 0.35, 0.55);
        Assert.Equal(1, effects.GetFactor(null));

        double[] units = [.. Enumerable.Range(0, 21).Select(day => day == 10 ? 99.0 : day % 7)];
        DateOnly[] days = [.. Enumerable.Range(90, 21).Select(_first.AddDays)];
        Assert.Equal(3, calendar.Without(units, days, "Tea")[10]);
        Assert.Equal(2, calendar.Without(units, days, "Tea")[9]);
    }

    [Fact]
    public void With_little_data_the_effect_of_an_event_is_shrunk()
    {
        SalesEvent[] sent = [Event("Fair", "other", 100)];

        // One product that sells once a week gives no evidence about a single day.
        Assert.InRange(
            Learn(new EventCalendar(sent), products: 1, day => day == 100 ? 3 : 1).GetFactor(sent[0]), 0.7, 1.4);
        Assert.Equal(1, EventEffects.None.GetFactor(sent[0]));
        Assert.Equal(0, EventEffects.None.GetFactor(Event("Stocktaking", SalesEvent.Closed, 3)));
    }

    [Fact]
    public void A_new_holiday_is_expected_to_be_like_the_others()
    {
        int[] holidays = [60, 120, 190, 250, 320, 400, 470, 540];
        var calendar = new EventCalendar([.. holidays.Select(day => Event($"Holiday {day}", "holiday", day))]);
        var effects = Learn(calendar, products: 40, day => holidays.Contains(day) ? 0.5 : 1);

        Assert.InRange(effects.GetFactor(Event("Another", "holiday", 700)), 0.5, 0.7);
        Assert.Equal(1, effects.GetFactor(Event("Another", "other", 700)));
    }

    [Fact]
    public void A_closure_overrides_all_other_events()
    {
        var calendar = new EventCalendar(
        [
            Event("Advent", "other", 10) with { LastDay = _first.AddDays(30) },
            Event("Fair", "other", 20) with { Category = "Drinks" },
            Event("Move", "closed", 20),
            Event("Lights", "other", 21) with { Category = "Drinks" },
        ]);

        Assert.Equal("Move", calendar.On(_first.AddDays(20), "Drinks / Tea")?.Name);
        Assert.Equal("Lights", calendar.On(_first.AddDays(21), "Drinks / Tea")?.Name);
        Assert.Equal("Advent", calendar.On(_first.AddDays(21), "Office")?.Name);
        Assert.Null(calendar.On(_first.AddDays(31), "Office"));
    }

    private static EventEffects Learn(EventCalendar calendar, int products, Func<int, double> effect)
    {
        var (learning, random) = (new EventLearning(calendar), new Random(5));
        DateOnly[] days = [.. Enumerable.Range(0, Days).Select(_first.AddDays)];
        for (var product = 0; product < products; product++)
        {
            var rate = products == 1 ? 0.14 : 1 + (5 * random.NextDouble());
            double UnitsOn(int day) => Poisson(rate * effect(day) * (day % 7 == 3 ? 2 : 1), random);
            learning.Add([.. Enumerable.Range(0, Days).Select(UnitsOn)], days, "Drinks");
        }

        return learning.Fit();
    }

    private static double Poisson(double mean, Random random)
    {
        var (count, product) = (0, random.NextDouble());
        for (; product > Math.Exp(-mean); product *= random.NextDouble())
        {
            count++;
        }

        return count;
    }

    private static SalesEvent Event(string name, string kind, int day) => new()
    {
        EventId = $"{name}-{day}",
        Name = name,
        Kind = kind,
        FirstDay = _first.AddDays(day),
        LastDay = _first.AddDays(day),
        UpdatedAt = DateTimeOffset.UnixEpoch,
        UpdatedBy = "test",
    };
}
