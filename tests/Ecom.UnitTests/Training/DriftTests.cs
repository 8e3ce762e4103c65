using Ecom.Api.Training;
using Ecom.Cli.Simulator.Fashion;
using Ecom.Training.Data;
using Ecom.Training.Drift;
using Ecom.Training.Monitoring;
using static Ecom.UnitTests.Training.FashionFeed;

namespace Ecom.UnitTests.Training;

[Trait("Category", "Slow")]
public sealed class DriftTests
{
    private static readonly DateTimeOffset _cut = End.AddDays(-7);
    private const double MinDrift = ModelMonitor.MinDrift;
    private static readonly DriftEvent[] _usual = ToEvents(Usual);

    // The rate must hold even without the minimum effect, which only lowers it.
    [Theory]
    [InlineData(50)]
    [InlineData(300)]
    public async Task Unchanged_data_stays_within_the_false_alarm_rate(int visitors)
    {
        var alarms = await CountAlarmsAsync(_usual, _usual, visitors, minDrift: 0, resamples: 1_000);

        Assert.InRange(alarms, 0, 1_000 * DriftStatistics.FalseAlarmRate);
    }

    [Fact]
    public async Task A_shift_of_taste_is_found_among_three_hundred_visitors()
    {
        var shifted = ToEvents(Generate(35, IncidentKind.TasteShift));
        var isRecent = shifted.ToLookup(one => one.At >= _cut);

        Assert.InRange(await CountAlarmsAsync(isRecent[false], isRecent[true], 300, MinDrift, 100), 95, 100);
        Assert.Equal(DriftResult.Drifting, (await CompareAsync(shifted, MinDrift)).Status);
    }

    [Theory]
    [InlineData("Shirts", "The feature 'products' has drifted. The share of 'shirt' went from 100 % to 60 %.")]
    [InlineData(
        DriftFeed.UnknownCategory,
        "have drifted. The share of unknown products went from 0 % to 40 %. Check that events use the catalogue's")]
    public async Task An_alarm_tells_broken_tracking_from_a_change_of_taste(string category, string message)
    {
        var events = Enumerable.Range(-100, 200).Select(at => new DriftEvent(_cut.AddMinutes(at), $"v{at}")
        {
            Product = at < 60 ? "shirt" : $"other-{at % 4}",
            Category = at < 60 ? "Shirts" : category,
        });

        Assert.Contains(message, (await CompareAsync([.. events], MinDrift)).Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_bot_counts_as_one_visitor()
    {
        var bot = Enumerable.Range(0, 50_000)
            .Select(at => _usual[0] with { At = _cut.AddSeconds(at), Visitor = "bot" });

        var without = await CompareAsync(_usual, MinDrift);
        var result = await CompareAsync([.. _usual, .. bot], MinDrift);

        Assert.Equal((DriftResult.Stable, without.SampleSize + 1), (result.Status, result.SampleSize));
    }

    [Theory]
    [InlineData(49, 49, DriftResult.InsufficientData)]
    [InlineData(20_000, VisitorSample.MaxSize, DriftResult.Drifting)]
    public async Task A_sample_has_a_minimum_and_a_maximum_size(int visitors, int size, string status)
    {
        var recent = Enumerable.Range(0, visitors).Select(at => _usual[0] with { At = _cut, Visitor = $"v{at}" });

        var result = await CompareAsync([.. _usual.Where(one => one.At < _cut), .. recent], MinDrift);

        Assert.Equal((status, size), (result.Status, result.SampleSize));
    }

    [Theory]
    [InlineData(null, DriftResult.Stable)]
    [InlineData(30, DriftResult.InsufficientData)]
    [InlineData(60, DriftResult.Stable)]
    public async Task A_night_is_never_compared_with_a_day(int? hoursSinceDrift, string status)
    {
        var shop = CreateShop(visitorsPerDay: 480, at => at.Hour >= 18 ? "night" : "day");

        var result = await shop.CheckAsync(End.AddHours(-6), End, End - (hoursSinceDrift * TimeSpan.FromHours(1)));

        Assert.Equal((status, 480), (result.Status, result.SampleSize));
    }

    [Fact]
    public async Task A_small_shop_that_trains_daily_gets_one_alarm_for_a_change()
    {
        var shop = CreateShop(visitorsPerDay: 40, at => at < End.AddDays(-20) ? "summer" : "winter");
        var statuses = new List<string>();
        DateTimeOffset? changedAt = null;

        for (var now = End.AddDays(-21); now <= End; now = now.AddDays(1))
        {
            statuses.Add((await shop.CheckAsync(now.AddHours(-6), now, changedAt)).Status);
            changedAt = statuses[^1] == DriftResult.Drifting ? now : changedAt;
        }

        Assert.Single(statuses, DriftResult.Drifting);
        Assert.Equal((DriftResult.Stable, DriftResult.Stable), (statuses[0], statuses[^1]));
    }

    private static DriftMeasurement CreateShop(int visitorsPerDay, Func<DateTimeOffset, string> getProduct)
    {
        var events = Enumerable.Range(1, 60 * visitorsPerDay)
            .Select(number => End.AddMinutes(-number * 1_440 / visitorsPerDay))
            .Select(at => new DriftEvent(at, $"{at.Ticks}") { Product = getProduct(at) })
            .ToArray();
        return new((from, to) => events.Where(one => one.At >= from && one.At < to).ToAsyncEnumerable(), MinDrift);
    }

    // Draws whole visitors, so that their events stay clustered.
    private static async Task<int> CountAlarmsAsync(
        IEnumerable<DriftEvent> before, IEnumerable<DriftEvent> now, int visitors, double minDrift, int resamples)
    {
        var (earlier, later, alarms) = (Group(before), Group(now), 0);
        for (var seed = 0; seed < resamples; seed++)
        {
            var random = new Random(seed);
            var result = await CompareAsync(
                [.. Draw(earlier, 3 * visitors, _cut.AddDays(-1)), .. Draw(later, visitors, _cut)], minDrift);
            Assert.Equal(4, result.Features.Count);
            alarms += result.Status == DriftResult.Drifting ? 1 : 0;

            IEnumerable<DriftEvent> Draw(DriftEvent[][] all, int count, DateTimeOffset at) =>
                from own in random.GetItems(all, count)
                let visitor = $"{random.NextInt64()}"
                from one in own
                select one with { At = at, Visitor = visitor };
        }

        return alarms;

        static DriftEvent[][] Group(IEnumerable<DriftEvent> events) =>
            [.. events.GroupBy(one => one.Visitor).Select(own => own.ToArray())];
    }

    private static Task<DriftResult> CompareAsync(DriftEvent[] events, double minDrift) => new DriftMeasurement(
        (from, to) => Array.FindAll(events, one => one.At >= from && one.At < to).ToAsyncEnumerable(),
        minDrift).CompareAsync(_cut, End);

    private static DriftEvent[] ToEvents(FashionFeed shop) =>
        Array.ConvertAll<InteractionLine, DriftEvent>(shop.Lines, new DriftFeed(null!, shop.Catalogue).Describe);
}
