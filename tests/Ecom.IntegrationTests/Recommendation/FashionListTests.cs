using System.Text.Json.Nodes;
using Ecom.Algorithms.Recommendation;
using Ecom.Cli.Simulator.Fashion;
using Xunit;
using Xunit.Abstractions;

namespace Ecom.IntegrationTests.Recommendation;

/// <summary>Checks the lists of the fashion shop against its ground truth.</summary>
[Trait("Length", "Long")]
public sealed class FashionListTests : IClassFixture<FashionFixture>
{
    private readonly FashionFixture _fashion;
    private readonly ITestOutputHelper _output;
    private readonly FashionTruth _truth;
    private readonly Dictionary<string, ProductUpdate> _products;
    private readonly Random _random = new(1);

    public FashionListTests(FashionFixture fashion, ITestOutputHelper output)
    {
        (_fashion, _output, _truth) = (fashion, output, fashion.Shop.Truth);
        _products = fashion.Shop.ProductUpdates.GroupBy(update => update.ProductId)
            .ToDictionary(updates => updates.Key, updates => updates.Last());
        Host.Clock!.Now = fashion.Shop.LiveFrom;
    }

    private RecommendationHost Host => _fashion.Host;

    [Fact]
    public void The_model_is_trained_on_groups()
    {
        using var artefact = File.OpenRead(_fashion.Training.ArtefactFile("recommendation", 1));

        Assert.Equal(
            _products.Keys.Select(GetGroup).Distinct().Order(), RecommenderFormat.Read(artefact).ItemIds.Order());
    }

    [Fact]
    public async Task No_list_repeats_a_group_or_shows_that_of_the_page_or_the_cart()
    {
        await Host.PlaceAsync(
            "explore", JsonNode.Parse("""{"sources":["personal"],"exploration":0.5,"rotation":1}""")!);
        var sources = new HashSet<string>();
        foreach (var placement in await ReadPlacementsAsync())
        {
            for (var number = 0; number < 15; number++)
            {
                var (query, anchors) = DrawRequest(placement);
                var first = await Host.QueryAsync(query);
                var next = first.Next is null ? [] : (await Host.QueryAsync($"{query}&cursor={first.Next}")).Products;
                string[] shown = [.. first.Products, .. next];

                Assert.Distinct(shown.Select(GetGroup).Concat(anchors));
                Assert.DoesNotContain(shown, id => _products[id].Stock == 0);
                sources.UnionWith(first.Items.Select(item => item.Source));
            }
        }

        Assert.Superset("personal similar bought-together popular".Split(' ').ToHashSet(), sources);
    }

    [Fact]
    public async Task Filtered_requests_return_nothing_outside_their_filter()
    {
        var (placements, items) = (await ReadPlacementsAsync(), 0);
        for (var number = 0; number < 250; number++)
        {
            var (parameter, expression) = (Draw(CreateParameters()), Draw(CreateExpressions()));
            var query = $"{DrawRequest(Draw(placements)).Query}&{parameter.Text}"
                + (expression.Text is "" ? "" : $"&filter={Uri.EscapeDataString(expression.Text)}");
            var shown = (await Host.QueryAsync(query)).Products;

            Assert.All(shown.Select(id => _truth.Variants[id]), variant =>
                Assert.True(parameter.Holds(variant) && expression.Holds(variant), query));
            Assert.Distinct(shown.Select(GetGroup));
            items += shown.Length;
        }

        _output.WriteLine($"{items} items in {placements.Length} placements");
        Assert.InRange(items, 500, 2_500);
    }

    [Fact]
    public async Task Regulars_see_their_consumable_when_it_is_due()
    {
        var bought = _truth.Orders.Where(order => order.CancelledAt is null)
            .SelectMany(order => order.Lines.Select(line => (order.CustomerId, line.Variant.Style.Group))).ToHashSet();
        var regulars = _truth.Customers
            .Where(one => one.Value is { ChurnedAt: null, Refill.Style.Group: var id }
                && bought.Contains((one.Key, id)))
            .OrderBy(one => one.Key, StringComparer.Ordinal).Take(20).ToArray();
        var reminded = 0;
        foreach (var (id, customer) in regulars)
        {
            Host.Clock!.Now = new DateTimeOffset(customer.Refill!.DueOn, new TimeOnly(12, 0), TimeSpan.Zero);
            var list = await Host.QueryAsync($"placement=buy-again&customerId={Uri.EscapeDataString(id)}");
            var due = list.Items.Where(item => item.Source == "buy-again").Select(item => GetGroup(item.ProductId));
            reminded += due.Contains(customer.Refill.Style.Group) ? 1 : 0;
            _output.WriteLine($"{id} needs {customer.Refill.Style.Group}: {string.Join(' ', list.Products)}");
        }

        Assert.Equal(20, regulars.Length);
        Assert.InRange(reminded, 18, 20);
    }

    private Filter[] CreateParameters()
    {
        var (one, price) = (DrawVariant(), GetPrice(DrawVariant()));
        var department = one.Style.Category.Split(" / ")[0];
        return
        [
            new($"category={department}", other => other.Style.Category.Split(" / ")[0] == department),
            new($"brand={Uri.EscapeDataString(one.Style.Brand)}", other => other.Style.Brand == one.Style.Brand),
            new($"priceMax={100 * price:0}", other => GetPrice(other) <= price),
            new($"priceMin={100 * price:0}", other => GetPrice(other) >= price),
            new(
                $"attribute=size:{one.Size ?? "M"}&attribute=colour:{one.Colour ?? "none"}",
                other => other.Size == (one.Size ?? "M") && other.Colour == one.Colour),
        ];
    }

    private Filter[] CreateExpressions()
    {
        var (brand, price) = (DrawVariant().Style.Brand, (int)GetPrice(DrawVariant()));
        return
        [
            new("", _ => true),
            new($"brand != \"{brand}\"", one => one.Style.Brand != brand),
            new($"price < {price}00 or brand == \"{brand}\"", one => GetPrice(one) < price || one.Style.Brand == brand),
            new("option(\"size\") in [\"S\", \"XL\"]", one => one.Size is "S" or "XL"),
        ];
    }

    // Requests name variants and parents alike.
    private (string Query, IEnumerable<string> Groups) DrawRequest(string placement)
    {
        Variant[] anchors = [DrawVariant(), DrawVariant(), DrawVariant()];
        var ids = Array.ConvertAll(anchors, one => _random.Next(3) == 0 ? one.Style.Group : one.ProductId);
        var customer = Uri.EscapeDataString(Draw(_truth.Customers.Keys));
        return (
            $"placement={placement}&count=10&productId={ids[0]}&cart={ids[1]}&cart={ids[2]}"
                + (_random.Next(5) == 0 ? "" : $"&customerId={customer}"),
            anchors.Select(one => one.Style.Group).Distinct());
    }

    private async Task<string[]> ReadPlacementsAsync() =>
        [.. (await Host.Ops.GetFromJsonAsync<JsonArray>("/v1/placements"))!.Select(one => $"{one!["name"]}")];

    private T Draw<T>(IEnumerable<T> items) => _random.GetItems(items.ToArray(), 1)[0];

    private Variant DrawVariant() => _truth.Variants[Draw(_products.Keys)];

    private string GetGroup(string productId) => _truth.Variants[productId].Style.Group;

    private decimal GetPrice(Variant variant) => _products[variant.ProductId].Price;

    private sealed record Filter(string Text, Func<Variant, bool> Holds);
}
