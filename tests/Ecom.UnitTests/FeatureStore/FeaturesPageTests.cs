using Ecom.Features;
using Ecom.FeatureStore.Features;

namespace Ecom.UnitTests.FeatureStore;

/// <summary>docs/reference/rules.md lists exactly the feature definitions, with their descriptions.</summary>
public sealed class FeaturesPageTests
{
    private static readonly string[] _rows = [.. ShopFeatures.Set.Definitions.Select(FormatRow)];

    [Fact]
    public void The_page_lists_every_definition_and_nothing_else() =>
        Guard.Holds(Differences(Repository.Read("docs/reference/rules.md"), _rows));

    [Fact]
    public void Features_of_devices_and_addresses_count_only_payments_because_nothing_else_is_indexed() => Assert.All(
        ShopFeatures.Set.Definitions.Where(feature => feature.Entity is EntityKind.Device or EntityKind.Ip),
        feature => Assert.Equal([ShopEventKind.PaymentAttempted], feature.Events));

    [Fact]
    public void A_complete_page_passes() =>
        Assert.Empty(Differences($"## The feature store\n{string.Join('\n', _rows)}", _rows));

    [Fact]
    public void A_definition_that_is_missing_or_worded_differently_on_the_page_is_caught()
    {
        var page = $"## The feature store\n{string.Join('\n', _rows.Skip(1))}";

        Assert.Contains(_rows[0], Assert.Single(Differences(page, _rows)), StringComparison.Ordinal);
    }

    [Fact]
    public void A_row_without_definition_is_caught()
    {
        var page = $"## The feature store\n{string.Join('\n', _rows)}\n| `gone` | customer |";

        Assert.Contains("gone", Assert.Single(Differences(page, _rows)), StringComparison.Ordinal);
    }

    private static IEnumerable<string> Differences(string page, IReadOnlyCollection<string> rows)
    {
        var listed = MarkdownTable.Section(page, "The feature store")
            .Where(line => line.StartsWith("| `", StringComparison.Ordinal)).ToArray();
        foreach (var missing in rows.Except(listed))
        {
            yield return $"docs/reference/rules.md lacks under \"## The feature store\": {missing}";
        }

        foreach (var unknown in listed.Except(rows))
        {
            yield return $"docs/reference/rules.md has a row that the code does not: {unknown}";
        }
    }

    private static string FormatRow(FeatureDefinition definition)
    {
        var windows = definition.Windows
            .Select(window => definition.FeatureName(window)[(definition.Name.Length + 1)..]);
        return $"| `{definition.Name}` | {string.Join(", ", windows)} | {definition.Description} |";
    }
}
