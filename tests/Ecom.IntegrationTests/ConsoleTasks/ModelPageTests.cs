using System.Text.Json.Nodes;
using Ecom.Hosting.Keys;
using Ecom.Testing;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>A data scientist's work on models and runs.</summary>
[Collection(nameof(DemoShop)), Lane(Lane.Recommendations)]
public sealed class ModelPageTests(DemoShop shop)
{
    private const string Recommender = "/v1/models/recommendation";
    private const string Checks = "/v1/models/{name}/checks";

    private readonly ShopApi _scientist = shop.As(Roles.Scientist);

    [Fact]
    public async Task A_scientist_trains_compares_promotes_and_rolls_back_and_each_step_is_audited()
    {
        var champion = (int)(await _scientist.GetAsync("training", Recommender))["champion"]!;
        await using var tab = await shop.OpenAsync(Roles.Scientist, "/models");
        await tab.CheckLayoutAsync("models");
        await tab.Button("Train a model").ClickAsync();
        await tab.Dialog.GetByLabel("Trainer").SelectOptionAsync("item-knn");
        await tab.Dialog.GetByText("Change the default options").ClickAsync();
        await tab.FillAsync("Neighbours", "1", tab.Dialog);
        await tab.FillAsync("Seed", "1.5", tab.Dialog);
        await tab.Button("Start training", tab.Dialog).ClickAsync();
        await tab.SeeAsync("Must be a whole number.", tab.Dialog);
        await tab.FillAsync("Seed", "2", tab.Dialog);
        await tab.SubmitAsync();
        await tab.SeeAsync("did not pass its evaluation");
        await tab.CheckLayoutAsync("run");

        await tab.Page.GetByRole(AriaRole.Link, new() { Name = "Compare versions" }).ClickAsync();
        await Expect(tab.Row("Option: Neighbours").Locator("td").Nth(1)).ToHaveTextAsync("1");
        await Expect(tab.Card("Compare versions").Locator("th").Last).ToHaveTextAsync($"Version {champion}");
        var newest = (await _scientist.GetAsync("training", $"{Recommender}/versions"))[0]!;
        await Expect(tab.Row("NDCG@10").First.Locator("td").Last).ToContainTextAsync(
            FormattableString.Invariant($"{(double)newest["championMetrics"]!["ndcg@10"]!:F4}"));
        await tab.WaitUntilLoadedAsync();
        await ConfirmAsync(tab, tab.Button("Promote", tab.Row("Challenger")));
        await Expect(tab.Card("Versions").Locator("tbody tr").First).ToContainTextAsync("Champion");

        await tab.GoToAsync("/models/recommendation?sort=version");
        var former = tab.Row($"Version {champion}").And(tab.Card("Versions").Locator("tr")).First;
        await ConfirmAsync(tab, tab.Button("Roll back", former));
        await tab.SeeAsync("Automatic promotion is paused");
        await ConfirmAsync(tab, tab.Button("Promote", former));
        Assert.Equal(champion, (int)(await _scientist.GetAsync("training", Recommender))["champion"]!);
        await _scientist.AssertAuditedAsync(
            "training", operation => operation.Path.Split('/')[2] == "models" && operation.Path != Checks);
    }

    [Fact]
    public async Task A_scientist_turns_rollouts_on_aborts_one_and_is_reminded_that_promotion_is_paused()
    {
        const string Settings = "/v1/rollouts/settings";
        var champion = (int)(await _scientist.GetAsync("training", Recommender))["champion"]!;
        var reset = new { version = champion, immediate = true, reason = "A trial" };
        await _scientist.PostAsync("training", $"{Recommender}/promote", reset);
        await _scientist.PutAsync("recommendation", Settings, new { enabled = false });
        await using var tab = await shop.OpenAsync(Roles.Scientist, "/models/recommendation");
        await tab.Button("Turn on", tab.Card("Rollouts")).ClickAsync();
        await tab.SeeAsync("traffic for a test");
        await tab.Button("Rollout settings").ClickAsync();
        await tab.FillAsync("Loss to detect", "50", tab.Dialog);
        await tab.SubmitAsync();
        Assert.Equal(0.5, (double)(await _scientist.GetAsync("recommendation", Settings))["lossToDetect"]!);

        await _scientist.PostAsync("training", $"{Recommender}/promote", new { version = 1, reason = "A trial" });
        await tab.SeeAsync("20% of visitors get the new version");
        await ConfirmAsync(tab, tab.Button("Abort"));
        await Eventually.ReadAsync(
            () => _scientist.GetAsync("training", Recommender), model => (int)model["champion"]! == champion);
        await tab.GoToAsync("/models");
        await tab.SeeAsync("was rolled back");
        await tab.GoToAsync("/today");
        await tab.SeeAsync("Review the rollback of the recommendation model");

        await _scientist.PostAsync("training", $"{Recommender}/promote", reset);
        await _scientist.PutAsync("recommendation", Settings, new { enabled = true });
        await _scientist.AssertAuditedAsync(
            "recommendation", operation => operation.Path is Settings or "/v1/rollouts/{number}/abort");
    }

    [Fact]
    public async Task A_scientist_cancels_a_run()
    {
        await using var tab = await shop.OpenAsync(Roles.Scientist, "/models/runs/unknown");
        await tab.SeeAsync("There is no such run");
        var reason = DemoShop.NewId("<b>slow</b>");
        var run = await _scientist.PostAsync(
            "training", "/v1/runs", new { trainer = "als", options = new { factors = 512, iterations = 500 }, reason });

        await tab.GoToAsync($"/models/runs/{run["runId"]}");
        await Expect(tab.Page.GetByRole(AriaRole.Progressbar)).ToBeVisibleAsync();
        await tab.Button("Cancel run").ClickAsync();
        await tab.SeeAsync("Cancelled");

        await tab.GoToAsync("/models");
        await Expect(tab.Row(reason)).ToContainTextAsync("Cancelled");
        await tab.CheckLayoutAsync("runs");
        await _scientist.AssertAuditedAsync("training", operation => operation.Path.Split('/')[2] == "runs");
    }

    [Fact, Lane(Lane.Alone)]
    public async Task A_scientist_sees_drift_and_suspends_the_fraud_model()
    {
        await EnsureSuspendedFraudModelAsync();
        await shop.As(Roles.Fraud).PostAsync(
            "fraud", "/v1/assess", new { paymentId = DemoShop.NewId("pay"), amount = 2500, currency = "GBP" });
        await Eventually.ReadAsync(GetFraudChampionAsync, model => (int?)model!["drift"]?["payments"] > 0);

        await using var tab = await shop.OpenAsync(Roles.Scientist, "/models");
        await Expect(tab.Page.Locator("h1")).ToHaveTextAsync("Models");
        await tab.GoToAsync("/models/fraud");
        await Expect(tab.Card("Fraud model in use").Locator("dd")).ToHaveCountAsync(10);
        await tab.CheckLayoutAsync("fraud-model");
        await ConfirmAsync(tab, tab.Button("Resume the model"));
        await ConfirmAsync(tab, tab.Button("Suspend the model"));

        await tab.SeeAsync($"{_scientist.Name} suspended the model");
        await _scientist.AssertAuditedAsync("fraud", operation => operation.Path.Split('/')[2] == "models");

        await tab.Button("Check now").ClickAsync();
        await tab.SeeAsync("The model has been checked.");
        await tab.SeeAsync("against version", tab.Card("Drift"));
        await _scientist.AssertAuditedAsync("training", operation => operation.Path == Checks);
    }

    [Fact]
    public async Task A_stopped_run_is_a_task_and_a_scientist_can_train_anyway()
    {
        // Broken tracking would disturb the other tests of this shop, so only its result is stored.
        await using var stop = shop.ConsoleDatabase.CreateCommand("""
            with run as (
                insert into training.runs (
                    run_id, trainer, model, reason, requested_by, options, state, queued_at, ended_at, data_checks)
                values (gen_random_uuid(), 'item-knn', 'recommendation', 'test', 'test', '{}', 'failed', now(), now(),
                    '[{"name": "unknown-products", "status": "failed", "message": "Examples: <b>gid</b>."}]')
                returning run_id, model)
            update training.models set stopped_run_id = run_id from run where name = model
            """);
        await stop.ExecuteNonQueryAsync();

        await using var tab = await shop.OpenAsync(Roles.Scientist, "/today");
        await tab.Card("Tasks").GetByText("Repair the data of the recommendation model").ClickAsync();
        await tab.SeeAsync("Examples: <b>gid</b>.", tab.Card("Data checks"));
        await ConfirmAsync(tab, tab.Button("Train anyway"));

        await Eventually.ReadAsync(
            () => _scientist.GetAsync("training", Recommender), model => model["stoppedRunId"] is null, 400);
        await Expect(tab.Row("Volume")).ToContainTextAsync("Passed");
        await tab.GoToAsync("/models/recommendation");
        await Expect(tab.Card("Drift").GetByLabel("Drift over time")).ToBeVisibleAsync();
    }

    [Fact]
    public async Task A_viewer_sees_models_but_no_button_that_changes_them()
    {
        await using var tab = await shop.OpenAsync(Roles.Viewer, "/models/recommendation?version=x");
        await tab.SeeAsync("Compare versions");
        await Expect(tab.Button("Promote").Or(tab.Button("Roll back")).Or(tab.Button("Train"))).ToHaveCountAsync(0);

        await tab.GoToAsync("/models/unknown");
        await tab.SeeAsync("There is no model with this name");
    }

    [Fact]
    public async Task A_viewer_reads_the_replay_and_the_shares_of_a_blend()
    {
        var champion = (int)(await _scientist.GetAsync("training", Recommender))["champion"]!;
        await using var tab = await shop.OpenAsync(Roles.Viewer, $"/models/recommendation?version={champion}");
        var replay = (await _scientist.GetAsync("training", $"{Recommender}/versions/{champion}"))["replay"]!;
        var rows = tab.Page.GetByRole(AriaRole.Table, new() { Name = "Replay" }).Locator("tbody tr");
        await Expect(rows).ToHaveCountAsync(replay["rows"]!.AsArray().Count(row => $"{row!["targets"]}" == "all"));

        // This shop is too small for every verdict, and a new blend would disturb its other tests.
        await using var store = shop.ConsoleDatabase.CreateCommand("""
            update training.versions
            set settled = '{"blend": {"weights": [1, 3], "recency": 0, "ndcg": 0, "single": [],
                    "members": [{"kind": "ease", "parameters": {}}, {"kind": "next-item", "parameters": {}}]}}',
                replay = jsonb_set(replay, '{rows}', jsonb_build_array(
                    replay #> '{rows,0}' || '{"targets": "all", "verdict": "behind", "bestBaseline": "co-views",
                        "served": {"hitRate": 0.25, "mrr": 0.2},
                        "baselines": {"co-views": {"hitRate": 0.4, "mrr": 0.1}},
                        "mrr": {"bestBaseline": "co-views", "gainLow": 0.05, "gainHigh": 0.15, "verdict": "ahead"},
                        "gainLow": -0.2, "gainHigh": -0.1}',
                    replay #> '{rows,0}' || '{"targets": "repeat", "verdict": "too-few", "mrr": null}'))
            where model = 'recommendation' and version = 1
            """);
        await store.ExecuteNonQueryAsync();
        await tab.GoToAsync("/models/recommendation?version=1");

        await tab.SeeAsync("75.0%", tab.Row("Neural network"));
        await Expect(rows.Locator("td")).ToContainTextAsync(["25.0%", "40.0%", "Ecom is worse", "Ecom is better"]);
        await tab.SeeAsync("Rank score 20.0%");
        await tab.SeeAsync("−20.0 to −10.0 points");
        await tab.Page.GetByText("All figures").ClickAsync();
        await tab.CheckLayoutAsync("replay");
        await tab.Link("Bought again").ClickAsync();
        await tab.SeeAsync("There were too few visitors to tell");
        await Expect(rows).Not.ToContainTextAsync("%");
    }

    [Fact]
    public async Task The_export_of_a_training_set_is_audited()
    {
        await _scientist.PostAsync(
            "feature-store", "/v1/training-sets", new { entity = "product", at = "2020-01-01T00:00:00Z" });

        await _scientist.AssertAuditedAsync("feature-store", operation => operation.Path == "/v1/training-sets");
    }

    private static async Task ConfirmAsync(ConsoleTab tab, ILocator button)
    {
        await button.ClickAsync();
        await tab.FillAsync("Reason", "A trial", tab.Dialog);
        await tab.SubmitAsync();
    }

    private async Task<JsonNode?> GetFraudChampionAsync() =>
        (await _scientist.GetAsync("fraud", "/v1/models"))["champion"];

    // The model stays suspended, so that only rules decide on the payments of other tests.
    private async Task EnsureSuspendedFraudModelAsync()
    {
        if (await GetFraudChampionAsync() is null)
        {
            var started = await _scientist.PostAsync(
                "training", "/v1/runs", new { trainer = "fraud-logistic", options = new { minimumFrauds = 1 } });
            var run = await Eventually.ReadAsync(
                () => _scientist.GetAsync("training", $"/v1/runs/{started["runId"]}"), one => one["endedAt"] != null);
            Assert.Null((string?)run["error"]);
            if ((await _scientist.GetAsync("training", "/v1/models/fraud"))["challenger"] is { } version)
            {
                await _scientist.PostAsync("training", "/v1/models/fraud/promote", new { version, reason = "A trial" });
            }
        }

        var champion = await Eventually.ReadAsync(GetFraudChampionAsync, model => model is not null);
        if ((string?)champion!["suspendedBy"] != _scientist.Name)
        {
            await _scientist.PostAsync(
                "fraud", "/v1/models/suspend", new { version = champion["version"], reason = "A trial" });
        }
    }
}
