namespace Ecom.UnitTests.Architecture;

/// <summary>The folders of a service depend on each other in one direction.</summary>
public sealed class FolderTests
{
    // Each folder may use only those before it.
    private static readonly Dictionary<string, string[]> _layers = new()
    {
        ["Console"] =
        [
            "Sessions", "Api", "Components", "Demo", "SampleShop", "Backups", "Layout", "Accounts", "Audit", "Webhooks",
            "Traces", "Otlp", "FailedMessages", "Rejections", "Privacy", "Sales", "Recommendations", "Customers",
            "Models", "Stock", "Prices", "PricePlans", "Products", "Connectors", "Fraud", "Today", "Assistants",
            "Health", "Metrics", "Notifications", "SecondFactor", "People", "SignIn", "Keys", "ShopSettings",
            "DataHealth", "Imports", "Connect", "Search",
        ],
        ["Fraud"] =
        [
            "Api", "Payments", "Rings", "Features", "Counters", "Decisions", "Imports", "Behaviour", "Clearances",
            "Labels", "Scoring", "Lists", "Rules", "Alerts", "Cases", "Reports", "Screening", "Replay", "Recovery",
            "Privacy", "Migrations",
        ],
        ["Recommendation"] =
        [
            "CustomerTokens", "Products", "Cards", "Filters", "Placements", "Visitors", "Rules", "Lists", "Ratings",
            "Requests", "Responses", "Experiments", "Rollouts", "Refresh", "Settings", "Outcomes", "Serving",
            "Merchandising", "Previews", "Mailings", "Behaviour", "Privacy", "Replay", "Migrations",
        ],
        ["Ingestion"] =
        [
            "Cleaning", "Envelopes", "Vocabulary", "Lookups", "RawLog", "Products", "Customers", "Orders", "Undo",
            "Listing", "DataHealth", "Events", "Formats", "Imports", "Connectors", "Privacy", "Retention",
            "Operations", "Restores", "Scripts", "Migrations",
        ],
        ["Forecasting"] =
        [
            "Algorithms",
            "Api", "Sheets", "Runs", "Launches", "Bundles", "Sales", "Returns", "Events", "Suppliers", "Prices",
            "Forecasts", "Histories", "Seasons", "Variants", "Demand", "Evaluation", "Refresh", "Outlooks",
            "PricePlans", "Purchasing", "Reorders", "BuyingPlans", "Advice", "PriceTests", "Markdowns", "Uploads",
            "Migrations",
        ],
        ["FeatureStore"] = ["Events", "Features", "Customers", "Recovery", "TrainingSets"],
        ["Training"] =
        [
            "Deep", "Products", "Tasks", "Data", "DataChecks", "Trainers", "Drift", "Models", "Runs", "Monitoring",
        ],
        ["Profiling"] =
        [
            "Algorithms",
            "Disputes", "Events", "Behaviour", "Conditions", "Replenishment", "Customers", "Clusters", "Segments",
            "Predictions", "Profiles", "Audiences", "Rules", "Destinations", "Privacy", "Refresh", "Merges", "Reports",
            "Migrations",
        ],
        ["Analytics"] =
        [
            "Tables", "Peers", "Visits", "Customers", "Products", "Sales", "Messages", "Replay", "Stats", "OrderLists",
            "Funnel", "Searches", "ProductReports", "Changes", "Alerts", "Value", "Timeline", "Privacy",
            "Migrations",
        ],
    };

    [Fact]
    [Trait("Category", "Slow")]
    public void Folders_use_only_lower_layers() => Guard.Holds(FindUpwardUses(TypeUses.All));

    [Theory]
    [InlineData("Ecom.Fraud.Cases.CaseStore", "Ecom.Fraud.Alerts.AlertRow", false)]
    [InlineData("Ecom.Fraud.Alerts.AlertRow", "Ecom.Fraud.Cases.CaseStore", true)]
    [InlineData("Ecom.Fraud.Unlisted.NewStore", "Ecom.Fraud.Alerts.AlertRow", true)]
    [InlineData("Ecom.Fraud.Composition", "Ecom.Fraud.Cases.CaseStore", false)]
    [InlineData("Ecom.Analytics.Visits.VisitWriter", "Ecom.Analytics.Sales.OrderWriter", true)]
    public void A_use_of_a_higher_layer_is_caught(string type, string use, bool caught) =>
        Assert.Equal(caught, FindUpwardUses([new("Ecom.Fraud", type, [use])]).Any());

    private static IEnumerable<string> FindUpwardUses(IEnumerable<TypeUses> types) =>
        from type in types
        let layer = GetLayer(type.Type)
        from use in type.Uses
        where GetLayer(use) > layer && use.Split('.')[1] == type.Type.Split('.')[1]
        select $"{type.Type} uses {use}, which is in a higher layer.";

    private static int? GetLayer(string type) =>
        type.Split('+', '<', '`')[0].Split('.') is ["Ecom", var service, var folder, _, ..]
        && _layers.TryGetValue(service, out var layers)
            ? Array.IndexOf(layers, folder)
            : null;
}
