using System.Collections.Concurrent;
using System.Net;
using System.Text;
using System.Text.Json;
using Ecom.Algorithms.Recommendation;
using Ecom.Algorithms.Recommendation.Tuning;
using Ecom.Recommendation.Lists;
using Ecom.Testing;
using Ecom.Training.Data;
using Ecom.Training.Tasks;

namespace Ecom.UnitTests.Training;

[Trait("Category", "Slow")]
public sealed class RecommenderTrainerTests
{
    private static readonly object _smallAls = new { factors = 8, iterations = 5, regularisation = 2 };

    private static readonly ConcurrentDictionary<string, Task<(TrainingResult, byte[])>> _trained = new();

    private static object? Small(string trainer) => trainer switch
    {
        "als" => _smallAls,
        "blend" => new { searchSeconds = 2 },
        _ => null,
    };

    [Theory]
    [InlineData("als")]
    [InlineData("item-knn")]
    [InlineData("blend")]
    public async Task A_personal_trainer_beats_popularity_where_tastes_are_planted(string trainer)
    {
        var (result, _) = await TrainOnceAsync(trainer);

        var popularity = result.Baselines["popularity"];
        Assert.True(result.Metrics["ndcg@10"] > 2 * popularity["ndcg@10"]);
        Assert.True(result.Metrics["ndcg@10.low"] > popularity["ndcg@10.high"]);
        Assert.InRange(result.Metrics["ndcg@10"], result.Metrics["ndcg@10.low"], result.Metrics["ndcg@10.high"]);
    }

    [Fact]
    public async Task The_blend_is_measured_next_to_popularity_and_item_neighbours()
    {
        var (result, artefact) = await TrainOnceAsync("blend");

        Assert.Equal(["item-knn", "popularity"], result.Baselines.Keys.Order());
        using var stream = new MemoryStream(artefact);
        var model = RecommenderFormat.Read(stream);
        Assert.Equal("blend", model.Kind);
        Assert.NotNull(ShopMix.Read(stream, model.ItemIds.Count));
    }

    [Theory]
    [InlineData("popularity")]
    [InlineData("item-knn")]
    [InlineData("als")]
    [InlineData("blend")]
    public async Task Same_data_and_seed_give_the_same_bytes_in_whatever_order_rows_come(string trainer)
    {
        var lines = PlantedTastes.Lines();
        var options = Small(trainer);
        var (first, bytes) = await TrainOnceAsync(trainer);
        var (second, bytesOfReversed) = await InProcessTraining.RunAsync(
            trainer, StubDataSource.With(PlantedTastes.ToBody(lines.Reverse())), options, threads: 2);

        Assert.Equal(bytes, bytesOfReversed);
        Assert.Equal(first.DataSet, second.DataSet);
        Assert.Equal(first.Metrics, second.Metrics);
    }

    [Fact]
    public async Task Browsers_that_come_once_tune_the_blend_and_show_its_gain()
    {
        var visits = PlantedTastes.Visits(500, PlantedTastes.Start, TimeSpan.FromMinutes(1));
        var champion = new ChampionConfig { Version = 1, Trainer = "item-knn", Options = default };

        var (result, _) = await InProcessTraining.RunAsync(
            "blend", StubDataSource.With(PlantedTastes.ToBody(visits)), Small("blend"), champion);

        Assert.Equal(100, result.Metrics["customers"]);
        Assert.True(result.Gain!.Value.Low > 0, $"{result.Gain}");
        Assert.Contains(result.Settled!.Blend!.Single, tried => tried.Config.Kind == "next-item");
    }

    [Fact]
    public async Task A_burst_of_events_from_one_visitor_does_not_change_the_model()
    {
        var burst = Enumerable.Repeat(Line("c1", "p30", PlantedTastes.Start), 120).ToArray();

        Assert.Equal(await FitAsync(burst[..1]), await FitAsync(burst));

        static async Task<byte[]> FitAsync(string[] more) => (await InProcessTraining.RunAsync(
            "item-knn", StubDataSource.With(PlantedTastes.ToBody([.. PlantedTastes.Lines(), .. more])))).Artefact;
    }

    [Fact]
    public async Task Another_seed_gives_other_vectors()
    {
        var (_, first) = await InProcessTraining.RunAsync(
            "als", Planted(), new { factors = 8, iterations = 2, seed = 1 });
        var (_, second) = await InProcessTraining.RunAsync(
            "als", Planted(), new { factors = 8, iterations = 2, seed = 2 });
        Assert.NotEqual(first, second);
    }

    [Fact]
    public async Task The_artefact_is_fitted_on_everything_and_can_be_read()
    {
        var late = PlantedTastes.Lines().Append(Line("c1", "only-at-the-end", PlantedTastes.Start.AddDays(90)));
        var (result, artefact) = await InProcessTraining.RunAsync(
            "item-knn", StubDataSource.With(PlantedTastes.ToBody(late)));

        var model = RecommenderFormat.Read(new MemoryStream(artefact));
        Assert.Contains("only-at-the-end", model.ItemIds);
        Assert.True(result.DataSet.Cut < PlantedTastes.Start.AddDays(90));
    }

    [Fact]
    public async Task The_champion_is_measured_with_its_configuration_on_the_same_split()
    {
        var options = InProcessTraining.Json(new { neighbours = 5 });
        var champion = new ChampionConfig { Version = 4, Trainer = "item-knn", Options = options };
        var (challenger, _) = await InProcessTraining.RunAsync("als", Planted(), _smallAls, champion);
        var (alone, _) = await InProcessTraining.RunAsync("item-knn", Planted(), new { neighbours = 5 });

        Assert.Equal(alone.Metrics, challenger.Champion);
    }

    [Fact]
    public async Task A_champion_blend_is_refitted_from_its_tuned_configuration_without_a_new_search()
    {
        // No search on this data would select a single member.
        var settled = new TunedConfig
        {
            Blend = new TunedBlend
            {
                Members = [new MethodConfig("item-knn", new Dictionary<string, double> { ["neighbours"] = 5 })],
                Weights = [1],
                Recency = 1,
                Ndcg = 0.5,
                Single = [],
            },
        };
        var champion = new ChampionConfig
        {
            Version = 4, Trainer = "blend", Options = InProcessTraining.Json(new { searchSeconds = 30 }),
            Settled = InProcessTraining.Json(settled).Deserialize<TunedConfig>(JsonSerializerOptions.Web),
        };
        var (alone, _) = await InProcessTraining.RunAsync("item-knn", Planted(), new { neighbours = 5 });

        var (challenger, _) = await InProcessTraining.RunAsync("als", Planted(), _smallAls, champion);

        Assert.Equal(alone.Metrics["ndcg@10"], challenger.Champion!["ndcg@10"]);
    }

    [Fact]
    public async Task The_tuned_configuration_of_a_blend_is_in_its_result_and_survives_json()
    {
        var (result, artefact) = await TrainOnceAsync("blend");

        var read = InProcessTraining.Json(result.Settled!).Deserialize<TunedConfig>(JsonSerializerOptions.Web)!.Blend!;
        var blend = Assert.IsType<Blend>(RecommenderFormat.Read(new MemoryStream(artefact)));
        Assert.Equal(blend.Weights, read.Weights);
        Assert.Equal(blend.Members.Select(member => member.Kind), read.Members.Select(member => member.Kind));
    }

    [Fact]
    public async Task Popularity_fades_with_age()
    {
        var lines = Enumerable.Range(0, 60).Select(at => Line($"c{at}", "old", PlantedTastes.Start.AddDays(at % 3)))
            .Concat(Enumerable.Range(0, 50).Select(at => Line($"c{at}", "new", PlantedTastes.Start.AddDays(90))));
        var body = PlantedTastes.ToBody(lines);

        Assert.Equal("new", await FirstAsync(new { }));
        Assert.Equal("old", await FirstAsync(new { halfLifeDays = (double?)null }));

        async Task<string> FirstAsync(object options)
        {
            var (_, artefact) = await InProcessTraining.RunAsync("popularity", StubDataSource.With(body), options);
            var model = RecommenderFormat.Read(new MemoryStream(artefact));
            return model.ItemIds[model.Recommend(History.Empty, 1, [])[0].Item];
        }
    }

    [Fact]
    public async Task Time_and_memory_estimates_are_reported_before_fitting()
    {
        using var reports = new MemoryStream();
        await InProcessTraining.RunAsync("als", Planted(), _smallAls, reports: reports);

        var lines = Encoding.UTF8.GetString(reports.ToArray()).Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(line => JsonSerializer.Deserialize<TrainingReport>(line, JsonSerializerOptions.Web)!).ToList();
        var announced = lines.FindIndex(line => line.Predictions is not null);
        Assert.Equal(["als", "popularity"], lines[announced].Predictions!.Select(one => one.Model));
        Assert.All(lines[announced].Predictions!, one => Assert.True(one.Megabytes > 0));
        Assert.True(announced < lines.FindIndex(line => line.Stage?.Contains("fitting") == true));
        Assert.Contains(lines, line => line.Stage?.StartsWith("als: about", StringComparison.Ordinal) == true);
    }

    [Theory]
    [InlineData("als")]
    [InlineData("blend")]
    public async Task A_model_that_would_not_fit_in_memory_is_rejected_with_advice(string trainer)
    {
        var error = await Assert.ThrowsAsync<TrainingException>(
            () => InProcessTraining.RunAsync(trainer, Planted(), memoryLimitMegabytes: 1));

        Assert.Contains($"{trainer} would take about", error.Message, StringComparison.Ordinal);
        Assert.Contains("Training:MemoryLimitMegabytes", error.Message, StringComparison.Ordinal);
        Assert.Contains("historyDays", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Too_few_interactions_fail_and_say_what_to_do()
    {
        var few = StubDataSource.With(PlantedTastes.ToBody(PlantedTastes.Lines().Take(99)));
        var error = await Assert.ThrowsAsync<TrainingException>(() => InProcessTraining.RunAsync("als", few));
        Assert.Contains("Only 99 interactions, at least 100", error.Message, StringComparison.Ordinal);
        Assert.Contains("Import a history", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task No_interactions_and_nothing_to_measure_on_fail_with_their_reasons()
    {
        var none = await Assert.ThrowsAsync<TrainingException>(
            () => InProcessTraining.RunAsync("popularity", StubDataSource.With([])));
        Assert.Contains("no interactions yet", none.Message, StringComparison.Ordinal);

        var strangers = Enumerable.Range(0, 200).Select(at => Line($"c{at}", "p", PlantedTastes.Start.AddHours(at)));
        var nobody = await Assert.ThrowsAsync<TrainingException>(() => InProcessTraining.RunAsync(
            "popularity", StubDataSource.With(PlantedTastes.ToBody(strangers))));
        Assert.Contains("Nothing to measure on", nobody.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_unavailable_rejecting_or_malformed_feature_store_fails_with_its_reason()
    {
        Assert.Contains("cannot be reached at http://features.test/", await ErrorAsync(StubDataSource.Unavailable()));
        Assert.Contains("key", await ErrorAsync(StubDataSource.With(HttpStatusCode.Forbidden)));
        Assert.Contains("503", await ErrorAsync(StubDataSource.With(HttpStatusCode.ServiceUnavailable)));
        var rubbish = Encoding.UTF8.GetBytes(Line("c", "p", PlantedTastes.Start) + "\n{\"customerId\":\"c\"");
        Assert.Contains("cannot be read", await ErrorAsync(StubDataSource.With(rubbish)));

        static async Task<string> ErrorAsync(DataSource store) =>
            (await Assert.ThrowsAsync<TrainingException>(() => InProcessTraining.RunAsync("popularity", store)))
                .Message;
    }

    private static Task<(TrainingResult Result, byte[] Artefact)> TrainOnceAsync(string trainer) =>
        _trained.GetOrAdd(trainer, name => InProcessTraining.RunAsync(name, Planted(), Small(name)));

    private static DataSource Planted() =>
        StubDataSource.With(PlantedTastes.ToBody(PlantedTastes.Lines()));

    private static string Line(string customer, string product, DateTimeOffset at) =>
        $$"""{"customerId":"{{customer}}","productId":"{{product}}","kind":"purchase","weight":1,"at":"{{at:O}}"}""";
}
