using System.Net;
using System.Text.Json;
using Ecom.Hosting.Keys;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Analytics;

public sealed class StatsTests(AnalyticsFixture analytics) : AnalyticsTest(analytics)
{
    [Fact]
    public async Task A_shop_without_visits_and_costs_has_sales_but_no_conversion_or_margin()
    {
        await SellAsync("2026-11-19 10:00Z", 1_000);
        const string Query = "metrics=net_sales,conversion,margin,margin_rate";

        var stats = await GetAsync(Query);

        Assert.Equal("""{"net_sales":1000,"conversion":null,"margin":null,"margin_rate":null}""", Get(stats, "totals"));
        Assert.Equal(["", "No visits recorded", "No costs recorded", "No costs recorded"], Notes(stats));
        Assert.Equal(("2026-10-22", "2026-11-19"), (Get(stats, "from"), Get(stats, "lastDay")));

        await SellAsync("2026-11-19 11:00Z", 3_000);
        await Analytics.ExecuteAsync("""
            update sales set cost = 1800, costed_sales = gross, costed_lines = 1 where gross = 3000;
            insert into visits (started_at, ended_at, day, step)
            select now(), now(), '2026-11-19', generate_series(0, 4)
            """);
        stats = await GetAsync(Query);

        Assert.Equal("""{"net_sales":4000,"conversion":0.2,"margin":1200,"margin_rate":0.4}""", Get(stats, "totals"));
        Assert.Equal(["", "", "Costs are known for 75% of net sales"], Notes(stats)[..3]);
    }

    [Fact]
    public async Task Today_is_compared_up_to_the_same_time_of_day_across_a_clock_change()
    {
        Analytics.Clock.Now = new DateTimeOffset(2026, 10, 27, 12, 0, 0, TimeSpan.Zero);
        await SellAsync("2026-10-20 11:59+01", 100);
        await SellAsync("2026-10-20 12:01+01", 20);
        await SellAsync("2026-10-27 11:30Z", 300);

        var rows = Rows(await GetAsync("from=2026-10-27&compare=week&interval=hour"), "period");

        Assert.Equal(
            ["2026-10-27T11:00:00+00:00 300 100", "2026-10-27T12:00:00+00:00 0 0", "2026-10-27T13:00:00+00:00"],
            rows[11..14]);
        Assert.Equal("100", Get(await GetAsync("from=2026-10-26&to=2026-11-01&compare=week"), "previous.net_sales"));
    }

    [Fact]
    public async Task A_day_with_a_clock_change_has_23_or_25_hours()
    {
        await SellAsync("2026-10-25 01:30+01", 100);
        await SellAsync("2026-10-25 01:30Z", 20);

        var autumn = Rows(await GetAsync("from=2026-10-25&to=2026-10-25&interval=hour"), "period");
        var next = Rows(await GetAsync("from=2026-10-26&to=2026-10-26&interval=hour&compare=previous"), "period");

        Assert.Equal(25, autumn.Length);
        Assert.Equal(["2026-10-25T01:00:00+01:00 100", "2026-10-25T01:00:00+00:00 20"], autumn[1..3]);
        Assert.Equal("2026-10-26T01:00:00+00:00 0 120", next[1]);
        Assert.Equal("23", Get(await GetAsync("from=2026-03-29&to=2026-03-29&interval=hour"), "total"));
    }

    [Fact]
    public async Task Empty_intervals_are_filled_and_matched_with_the_comparison()
    {
        await SellAsync("2024-02-29 10:00Z", 7);
        await SellAsync("2025-03-02 10:00Z", 100);
        await SellAsync("2025-03-03 10:00Z", 20);

        Assert.Equal(
            ["2025-01-15 0 0", "2025-02-01 0 7", "2025-03-01 120 0"],
            Rows(await GetAsync("from=2025-01-15&to=2025-03-31&interval=month&compare=year"), "period"));
        Assert.Equal(
            ["2025-02-01 0 7"],
            Rows(await GetAsync("from=2025-02-01&to=2025-02-28&interval=month&compare=year"), "period"));
        Assert.Equal(
            ["2025-03-01 100", "2025-03-03 20", "2025-03-10 0"],
            Rows(await GetAsync("from=2025-03-01&to=2025-03-10&interval=week"), "period"));
    }

    [Fact]
    public async Task Rows_are_labelled_sorted_paged_and_filtered_by_a_parent_category()
    {
        await Analytics.ExecuteAsync("""
            insert into products (product_id, version, name, category, group_id, group_name) values
                ('a', 1, 'Red mug', 'Home / Mugs', 'g', 'Mug'), ('gid://b', 1, 'Blue mug', 'Home', 'g', 'Mug'),
                ('c', 1, 'Pen', 'Homework', 'c', 'Pen')
            """);
        foreach (var (product, gross) in new[] { ("a", 10), ("gid://b", 40), ("c", 30), ("unlisted", 20) })
        {
            await SellAsync("2026-11-19 10:00Z", gross, product);
        }

        using var client = Analytics.Service.CreateClient(Scopes.Read);
        using var first = await client.GetAsync("/v1/stats?by=product&limit=2");
        var second = await Analytics.GetAsync(first.Headers.GetValues("Link").Single().Split('<', '>')[1]);

        Assert.Equal(["unlisted 20", "Red mug 10"], Rows(second));
        Assert.Equal(("4", "100"), (Get(second, "total"), Get(second, "totals.net_sales")));
        Assert.Equal(["unlisted 20", "Pen 30", "Mug 50"], Rows(await GetAsync("by=group&sort=net_sales")));
        Assert.Equal(["Home 40", "Home / Mugs 10"], Rows(await GetAsync("by=category&filter=category:home")));
        Assert.Equal(["(none) 70"], Rows(await GetAsync("by=brand&filter=product:gid://b&filter=product:c")));
        Assert.Equal(["unlisted 20"], Rows(await GetAsync("by=product&filter=category:")));
    }

    [Fact]
    public async Task Csv_has_major_units_and_keeps_a_formula_as_text()
    {
        await SellAsync("2026-11-19 10:00Z", 1_000);
        await Analytics.ExecuteAsync("update sales set campaign = '=SUM(1,2)', refunds = 1250");
        using var client = Analytics.Service.CreateClient(Scopes.View);

        Assert.Equal(
            "campaign,label,net_sales,margin,currency\r\n\"'=SUM(1,2)\",\"'=SUM(1,2)\",-2.50,,GBP\r\n",
            await client.GetStringAsync("/v1/stats?metrics=net_sales,margin&by=campaign&format=csv"));
        Assert.Equal(
            "orders,previous_orders,currency\r\n1,0,GBP\r\n",
            await client.GetStringAsync("/v1/stats?metrics=orders&compare=year&format=csv"));
    }

    [Theory]
    [InlineData("metrics=revenue", "Choose from orders, gross_sales")]
    [InlineData("by=colour", "Choose from product, group")]
    [InlineData("metrics=conversion&by=product", "cannot be split by product. Its dimensions are channel")]
    [InlineData("metrics=tax&filter=brand:x", "cannot be filtered by brand")]
    [InlineData("filter=mobile", "dimension:value")]
    [InlineData("filter=customer_type:old", "new, returning")]
    [InlineData("from=2026-02-02&to=2026-02-01", "Swap them")]
    [InlineData("to=0001-01-01", "between 1970-01-01 and")]
    [InlineData("compare=month", "previous, week or year")]
    [InlineData("interval=1", "hour, day, week or month")]
    [InlineData("sort=tax", "net_sales, orders, key, period")]
    [InlineData("format=xml", "json or csv")]
    [InlineData("limit=0", "between 1 and 10000")]
    [InlineData("from=2020-01-01&interval=hour", "more than 10000 intervals")]
    [InlineData("from=2026-01-01&interval=hour&by=coupon", "more than 50000 groups")]
    public async Task A_bad_request_names_the_choices(string query, string expected)
    {
        await Analytics.ExecuteAsync("""
            insert into sales (occurred_at, day, kind, coupon)
            select '2026-11-19 10:00Z', '2026-11-19', 'order', generate_series(1, 10)
            """);
        using var client = Analytics.Service.CreateClient(Scopes.View);

        using var response = await client.GetAsync($"/v1/stats?{query}");

        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        Assert.Contains(expected, await response.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Every_listed_combination_is_accepted()
    {
        await SellAsync("2026-11-19 10:00Z", 1_000);
        var definitions = await Analytics.GetAsync("/v1/stats/definitions", Scopes.View);
        var combinations = (
            from metric in definitions.GetProperty("metrics").EnumerateArray()
            from dimension in metric.GetProperty("dimensions").EnumerateArray()
            group Get(metric, "name") by $"{dimension}").ToArray();

        Assert.Equal(definitions.GetProperty("dimensions").GetArrayLength(), combinations.Length);
        foreach (var metrics in combinations)
        {
            Assert.Equal("1", Get(await GetAsync($"by={metrics.Key}&metrics={string.Join(',', metrics)}"), "total"));
        }
    }

    [Fact]
    public async Task A_report_that_takes_too_long_is_cancelled()
    {
        await using var replica = await Analytics.StartReplicaAsync(("Analytics:StatsTimeout", "00:00:00.2"));
        await using var holder = await Analytics.Get<NpgsqlDataSource>().OpenConnectionAsync();
        await using var transaction = await holder.BeginTransactionAsync();
        await holder.ExecuteAsync("lock table products", null, default);
        using var client = replica.CreateClient(Scopes.View);

        using var response = await client.GetAsync("/v1/stats?by=brand");

        Assert.Equal(HttpStatusCode.ServiceUnavailable, response.StatusCode);
        Assert.Contains("request took too long", await response.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        Assert.Contains("Shorten the period", await response.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        await Eventually.ReadAsync(
            () => Analytics.QueryAsync<int>(
                "select pid from pg_locks where not granted and @ProcessID = any(pg_blocking_pids(pid))",
                new { holder.ProcessID }),
            waiting => waiting.Count == 0);
    }

    private static string Get(JsonElement json, string path) => path.Split('.')
        .Aggregate(json, (parent, name) =>
            parent.ValueKind == JsonValueKind.Object && parent.TryGetProperty(name, out var child) ? child : default)
        .ToString();

    private static string[] Notes(JsonElement stats) =>
        [.. stats.GetProperty("metrics").EnumerateArray().Select(metric => Get(metric, "note"))];

    private static string[] Rows(JsonElement stats, string name = "label") =>
    [
        .. stats.GetProperty("rows").EnumerateArray().Select(
            row => $"{Get(row, name)} {Get(row, "values.net_sales")} {Get(row, "previous.net_sales")}".Trim()),
    ];

    private Task<JsonElement> GetAsync(string query) => Analytics.GetAsync($"/v1/stats?{query}", Scopes.View);

    private Task<int> SellAsync(string at, long gross, string product = "a") => Analytics.ExecuteAsync(
        """
        with sale as (
            insert into sales (occurred_at, day, kind, gross)
            values (@at::timestamptz, @at::timestamptz at time zone 'Europe/London', 'order', @gross)
            returning *)
        insert into sale_lines (sale_id, day, kind, gross, product_id)
        select sale_id, day, kind, gross, @product from sale
        """,
        new { at, gross, product });
}
