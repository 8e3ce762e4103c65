using System.Text.Json.Nodes;
using Ecom.Cli.Simulator;

namespace Ecom.Cli.Demo;

/// <summary>Adds a placement, a pinned product, an experiment, and their visitors.</summary>
internal static class DemoRecommendations
{
    private const string Service = "recommendation";
    private const string Experiment = "similar-products-in-the-cart";
    private const string Control = "Bought together";
    private const string Variant = "Similar products";
    private const string Owner = "Merchandising";
    private const string Pin = "Product of the month";

    private static readonly string[] _variantSources = ["similar", "popular"];

    private static readonly (string Placement, int Visitors, double ClickShare)[] _traffic =
        [("cart", 300, 0.08), ("home", 60, 0.15), ("product", 40, 0.12), ("also-bought", 20, 0.1), ("email", 20, 0.1)];

    /// <summary>
    /// Visitors place orders only if there is an audience for a flash sale, so that an imported shop gets none.
    /// </summary>
    public static async Task AddAsync(
        SystemClient client, TimeProvider clock, string? audienceId, CancellationToken cancellation)
    {
        var experiments = (await client.GetAsync(Service, "/v1/experiments", cancellation)).Rows();
        if (!experiments.Any(one => (string?)one["plan"]!["placement"] == "cart" && (string?)one["state"] != "draft"))
        {
            await AddUpsellAsync(client, cancellation);
            await DraftExperimentAsync(client, cancellation);
            await client.PostAsync(Service, $"/v1/experiments/{Experiment}/start", null, cancellation);
        }

        // The pin comes last, so it shows that the visitors have been here.
        var rules = (await client.GetAsync(Service, "/v1/rules", cancellation)).Rows();
        if (rules.Any(rule => (string?)rule["plan"]!["title"] == Pin))
        {
            return;
        }

        // A preview also makes the service load the experiment at once.
        var customers = await client.GetAsync<string[]>(Service, "/v1/recommendations/sample-customers", cancellation);
        var path = $"/v1/recommendations/preview?customerId={Uri.EscapeDataString(customers.FirstOrDefault(""))}";
        if ((await client.PostAsync(Service, path, new { }, cancellation)).Rows() is [.., var last] products)
        {
            DemoBuyers? buyers = null;
            if (audienceId is not null)
            {
                buyers = new DemoBuyers(client, clock);
                await buyers.RunFlashSaleAsync(audienceId, cancellation);
            }

            var batch = await VisitAsync(client, products, buyers, clock, cancellation);
            if (batch.Count > 0)
            {
                await client.PostAsync("ingestion", "/v1/batch", new { batch }, cancellation);
            }

            await PinAsync(client, $"{last["productId"]}", clock, cancellation);
        }
    }

    /// <summary>Stops the experiment when it has its winner. If that takes too long, it keeps running.</summary>
    public static async Task FinishExperimentAsync(SystemClient client, CancellationToken cancellation)
    {
        const string Path = $"/v1/experiments/{Experiment}";
        const int MaxAttempts = 60;
        for (var attempt = 0; attempt < MaxAttempts; attempt++)
        {
            var results = await client.GetAsync(Service, $"{Path}/results", cancellation);
            if (results is null || (string?)results["state"] != "running")
            {
                return;
            }

            if ((string?)results["verdict"] == Variant)
            {
                var winner = Uri.EscapeDataString(Variant);
                await client.PostAsync(Service, $"{Path}/stop?winner={winner}", null, cancellation);
                return;
            }

            await Task.Delay(TimeSpan.FromMilliseconds(250), cancellation);
        }
    }

    private static async Task AddUpsellAsync(SystemClient client, CancellationToken cancellation)
    {
        var settings = new
        {
            Sources = _variantSources,
            Count = 4,
            Filter = "category == page_category and price > page_price",
            Attributes = new JsonArray("colour", "weight_g"),
        };
        var placements = await client.GetAsync(Service, "/v1/placements", cancellation);
        if (placements.Rows().All(one => (string?)one["name"] != "upsell"))
        {
            await client.PutAsync(Service, "/v1/placements/upsell", settings, cancellation);
        }
    }

    private static async Task DraftExperimentAsync(SystemClient client, CancellationToken cancellation)
    {
        var plan = new
        {
            Placement = "cart",
            Owner,
            Hypothesis = "Similar products get more clicks than products that are bought together. "
                + "The demo measures each visitor for seconds, where a real shop would take a day.",

            // Visitors are measured when their window ends, and a demo cannot wait for a day.
            WindowHours = TimeSpan.FromSeconds(10).TotalHours,
            PlannedVisitors = 300,
            Arms = new object[]
            {
                new { Name = Control },
                new { Name = Variant, Settings = new { Sources = _variantSources } },
            },
        };
        await client.PutAsync(Service, $"/v1/experiments/{Experiment}", plan, cancellation);
    }

    private static async Task PinAsync(
        SystemClient client, string productId, TimeProvider clock, CancellationToken cancellation)
    {
        var plan = new
        {
            Title = Pin,
            Owner,
            ExpiresAt = clock.GetUtcNow().AddDays(30),
            Placements = new JsonArray("home"),
            When = new { Products = new[] { productId } },
            Pin = 4,
        };
        var rule = await client.PostAsync(Service, "/v1/rules", plan, cancellation);
        await client.PostAsync(Service, $"/v1/rules/{rule!["number"]}/activate", null, cancellation);
    }

    // Requests a list for each visitor, and returns the events of those who react to it. The buyers are new
    // customers, so the flash sale does not count their orders.
    private static async Task<List<object>> VisitAsync(
        SystemClient client,
        IReadOnlyList<JsonNode> anchors,
        DemoBuyers? buyers,
        TimeProvider clock,
        CancellationToken cancellation)
    {
        var (events, random) = (new List<object>(), new Random(1));
        var clicksDue = new Dictionary<string, double>();

        // The arms have just enough orders to compare their sales. Other placements have no arm.
        var ordersDue = new Dictionary<string, int> { [Variant] = 10, [Control] = 3, [""] = 2 };
        foreach (var (number, visit) in _traffic.SelectMany(one => Enumerable.Repeat(one, one.Visitors)).Index())
        {
            var anonymousId = $"demo-visitor-{number}";
            var anchor = Uri.EscapeDataString($"{anchors[number % anchors.Count]["productId"]}");
            var query = $"placement={visit.Placement}&anonymousId={anonymousId}&productId={anchor}";
            var list = await client.GetAsync<JsonNode>(Service, $"/v1/recommendations?{query}", cancellation);
            var (arm, timestamp) = ($"{list["arm"]}", clock.GetUtcNow());
            var items = list["items"].Rows();

            // Clicks are evenly spaced, so that the verdict does not depend on luck.
            clicksDue[arm] = clicksDue.GetValueOrDefault(arm) + visit.ClickShare + (arm == Variant ? 0.2 : 0);
            if (items.Count == 0 || clicksDue[arm] < 1)
            {
                continue;
            }

            clicksDue[arm]--;
            var wanted = ordersDue.GetValueOrDefault(arm) > 0 ? buyers?.Choose(items) : null;
            var product = wanted ?? items[random.Next(items.Count)];
            var click = new { product_id = $"{product["productId"]}", recommendation_id = list["recommendationId"] };
            Track("Recommendation Clicked", click);
            if (wanted is not null || random.NextDouble() < 0.25)
            {
                Track("Product Added", click);
            }

            if (wanted is not null)
            {
                ordersDue[arm]--;
                var (userId, name) = ($"demo-customer-{number}", Contacts.GetName(anonymousId));
                var traits = new { name, Email = Contacts.GetEmail(name, number) };
                events.Add(new { Type = "identify", userId, anonymousId, timestamp, traits });
                Track("Order Completed", buyers!.Buy(wanted), userId);
            }

            void Track(string name, object properties, string? userId = null) =>
                events.Add(new { Event = name, userId, anonymousId, timestamp, properties });
        }

        return events;
    }
}
