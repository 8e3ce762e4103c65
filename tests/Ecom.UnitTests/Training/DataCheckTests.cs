using Ecom.Api.Training;
using Ecom.Recommendation.Products;
using Ecom.Training.Data;
using Ecom.Training.DataChecks;
using Ecom.Training.Tasks;
using static Ecom.UnitTests.Training.FashionFeed;

namespace Ecom.UnitTests.Training;

[Trait("Category", "Slow")]
public sealed class DataCheckTests
{
    private static InteractionLine[] Lines => Usual.Lines;

    [Fact]
    public async Task No_time_of_a_season_with_sales_and_weekends_is_stopped()
    {
        for (var end = End; end > Lines[0].At; end = end.AddHours(-53))
        {
            Assert.Empty((await InspectAsync(Lines.TakeWhile(line => line.At < end))).Failures);
        }
    }

    [Theory]
    [InlineData("campaign")]
    [InlineData("bot")]
    [InlineData("crawler without cookies")]
    [InlineData("discontinued")]
    [InlineData("first views")]
    [InlineData("no orders at weekends")]
    public async Task An_unusual_but_sound_history_is_not_stopped(string history)
    {
        var lines = history switch
        {
            "campaign" => Lines.Concat(Views("wrap-dress", End, 2_000)),
            "bot" => Lines.Concat(Views("gid-1", End, 1)),
            "crawler without cookies" => Lines.Concat(Enumerable.Range(1, 20_000)
                .Select(at => Line($"v{at}", "wrap-dress", End.AddSeconds(-10 * at)))),
            "discontinued" => Lines.Select(line => line.At < End.AddDays(-60) ? line with { ProductId = "old" } : line),
            "first views" => Lines.Where(line => line.Kind == (line.At < End.AddDays(-10) ? "purchase" : "view")),
            _ => Lines.Where(line => line.Kind != "purchase" || line.At.DayOfWeek is > 0 and < DayOfWeek.Friday),
        };

        Assert.Empty((await InspectAsync(lines)).Failures);
    }

    [Fact]
    public async Task Two_hours_of_unknown_ids_fail_until_tracking_is_repaired_and_are_never_learnt()
    {
        var broken = Lines.Concat(Views("gid-dress", End, 200)).ToArray();

        var failure = Assert.Single((await InspectAsync(broken)).Failures);
        var (failures, kept) = await InspectAsync(broken.Concat(Views("wrap-dress", End.AddHours(2), 20).Take(50)));

        Assert.StartsWith(
            "Since 2026-02-16 00:00 UTC, 2,000 of 2,000 view events name unknown products, compared with 0 % before. "
                + "Examples: 'gid-dress'.",
            failure.Message);
        Assert.Empty(failures);
        Assert.Equal(Lines.Length + 50, kept);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public async Task A_shop_with_little_or_no_catalogue_learns_everything(int products)
    {
        var (failures, kept) = await InspectAsync(Lines, Usual.Catalogue[..products]);

        Assert.Empty(failures);
        Assert.Equal(Lines.Length, kept);
    }

    [Theory]
    [InlineData("view")]
    [InlineData("cart")]
    [InlineData("purchase")]
    public async Task A_lost_kind_of_event_fails_until_it_returns(string kind)
    {
        var lost = Lines.Where(line => line.Kind != kind || line.At < End.AddDays(-5));
        var repaired = lost.Union(Lines.Where(line => line.At > End.AddDays(-1)));

        Assert.Contains($"0 visits had {kind} events", Assert.Single((await InspectAsync(lost)).Failures).Message);
        Assert.Empty((await InspectAsync(repaired)).Failures);
    }

    [Fact]
    public async Task An_old_loss_fails_only_if_the_champion_is_older()
    {
        var lost = Lines.Where(line => line.Kind != "cart" || line.At < End.AddDays(-30)).ToArray();

        Assert.Single((await InspectAsync(lost, trainedTo: End.AddDays(-30))).Failures);
        Assert.Empty((await InspectAsync(lost, trainedTo: End.AddDays(-1))).Failures);
    }

    [Fact]
    public async Task A_history_that_has_shrunk_fails() =>
        Assert.Equal("volume", Assert.Single((await InspectAsync(Lines[^900..], trainedTo: End)).Failures).Name);

    [Theory]
    [InlineData(7, false)]
    [InlineData(10, true)]
    public async Task Orders_fail_if_they_lose_their_customers_but_not_if_more_guests_come(int guestsInTen, bool fails)
    {
        var orders = Enumerable.Range(0, 1_000).Select(at => new OrderLine
        {
            OrderId = $"{at}",
            CustomerId = at % 10 < (at < 900 ? 3 : guestsInTen) ? null : $"c{at}",
            At = End.AddHours(at),
            Amount = 100,
        });

        var (failures, _) = await InspectAsync(orders);

        Assert.Equal(fails, failures.Any(one => one.Message.Contains("100 of 100 order events have no customer")));
        Assert.Equal(fails ? 1 : 0, failures.Length);
    }

    [Fact]
    public async Task Payments_fail_if_they_lose_a_feature_that_they_always_had()
    {
        var payments = Enumerable.Range(0, 1_000).Select(at => new PaymentLine
        {
            At = End.AddHours(at),
            Card = at,
            Values = at < 900 ? [1, at % 3 == 0 ? null : 1] : [null, null],
        });

        var (failures, _) = await InspectAsync(payments.Prepend(new PaymentLine { Names = ["country", "age"] }));

        Assert.Contains("100 of 100 payment events have no country", Assert.Single(failures).Message);
        Assert.DoesNotContain("no age", failures[0].Message);
    }

    [Fact]
    public async Task An_accepted_loss_passes_even_if_a_few_events_arrive_but_a_later_loss_fails()
    {
        var lost = Lines.Where((line, at) => line.Kind != "cart" || line.At < End.AddDays(-12) || at % 100 == 0);
        var worse = lost.Where(line => line.Kind != "purchase" || line.At < End.AddDays(-4));
        var task = CreateTask() with { AcceptedFailures = [new("event-mix", 1, End.UtcDateTime.AddDays(-10))] };

        Assert.Single((await InspectAsync(lost)).Failures);
        Assert.Equal("passed", (await CheckAsync("event-mix", lost, task)).Status);
        Assert.Contains("0 visits had purchase events", (await CheckAsync("event-mix", worse, task)).Message);
    }

    [Theory]
    [InlineData(0, "failed")]
    [InlineData(4, "failed")]
    [InlineData(5, "warning")]
    public async Task Wrong_ids_of_a_rare_kind_fail_until_five_visitors_have_right_ones(int repaired, string status)
    {
        var lines = Lines
            .Select(line => line.Kind == "purchase" && line.At > End.AddDays(-3) ? line with { ProductId = "x" } : line)
            .Concat(Views("wrap-dress", End, 200).Select((line, at) =>
                at < repaired ? line with { Kind = "purchase" } : line));

        Assert.Equal(status, (await CheckAsync("unknown-products", lines, CreateTask())).Status);
    }

    [Theory]
    [InlineData(1, "passed")]
    [InlineData(10, "warning")]
    public async Task A_long_silence_is_reported_but_does_not_stop_training(int days, string status)
    {
        var task = CreateTask(trainedTo: End) with { StartedAt = End.AddDays(days) };

        Assert.Equal(status, (await CheckAsync("volume", Lines, task)).Status);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Shared_or_changing_anonymous_ids_fail_until_they_are_repaired(bool isShared)
    {
        Assert.Equal("visitor-ids", Assert.Single((await InspectAsync(BreakUntil(End))).Failures).Name);
        Assert.Empty((await InspectAsync(BreakUntil(End.AddDays(-1)))).Failures);

        // Half of the visitors are signed in.
        IEnumerable<InteractionLine> BreakUntil(DateTimeOffset end) => Lines.Select((line, at) =>
            line.Kind != "view" || line.Visitor[^1] % 2 == 0 ? line : line with
            {
                CustomerId = null,
                AnonymousId = line.At < End.AddDays(-3) || line.At > end ? line.CustomerId : $"{(isShared ? 0 : at)}",
            });
    }

    [Theory]
    [InlineData(0, "failed")]
    [InlineData(20, "passed")]
    public async Task Unknown_products_are_lost_volume_unless_they_were_discontinued(int daysAgo, string status)
    {
        var lines = Lines.Select((line, at) =>
            at % 10 < 7 && line.At < End.AddDays(-daysAgo) ? line with { ProductId = "x" } : line);

        Assert.Equal(status, (await CheckAsync("volume", lines, CreateTask(trainedTo: End))).Status);
    }

    [Theory]
    [InlineData(1, "failed")]
    [InlineData(2, "passed")]
    public async Task Older_rows_do_not_hide_a_loss_that_no_later_version_accepted(int acceptedBy, string status)
    {
        var lines = Lines.Select((line, at) => at % 3 == 0 ? line : line with { At = line.At.AddDays(-200) });
        var task = CreateTask(trainedTo: End) with { AcceptedFailures = [new("volume", acceptedBy, End.UtcDateTime)] };

        Assert.Equal(status, (await CheckAsync("volume", lines, task)).Status);
    }

    private static IEnumerable<InteractionLine> Views(string product, DateTimeOffset from, int visitors) =>
        Enumerable.Range(0, 2_000).Select(at => Line($"v{at % visitors}", product, from.AddSeconds(3.6 * at)));

    private static async Task<(DataCheckResult[] Failures, int Kept)> InspectAsync(
        IEnumerable<object> lines, CatalogueProduct[]? catalogue = null, DateTimeOffset? trainedTo = null)
    {
        var results = new List<DataCheckResult>();
        var kept = await new DataInspection(CreateTask(catalogue, trainedTo), results.AddRange)
            .InspectAsync(lines.ToAsyncEnumerable()).CountAsync();
        return ([.. results.Where(one => one.Status == DataCheckResult.Failed)], kept);
    }

    private static async Task<DataCheckResult> CheckAsync(string name, IEnumerable<object> lines, TrainingTask task)
    {
        var results = new List<DataCheckResult>();
        await new DataInspection(task, results.AddRange).InspectAsync(lines.ToAsyncEnumerable()).CountAsync();
        return results.Single(result => result.Name == name);
    }

    private static TrainingTask CreateTask(CatalogueProduct[]? catalogue = null, DateTimeOffset? trainedTo = null)
    {
        var data = trainedTo is { } to
            ? new DataSet { Source = "", Checksum = "", Rows = Lines.Length, From = Lines[0].At, To = to }
            : null;
        return new TrainingTask
        {
            RunId = default,
            Trainer = "",
            Options = default,
            Champion = new ChampionConfig { Version = 1, Trainer = "", Options = default, DataSet = data },
            Catalogue = catalogue ?? Usual.Catalogue,
            IgnoreDataChecks = true,
            MemoryLimitMegabytes = 0,
            Threads = 1,
            ArtefactFile = "",
        };
    }
}
