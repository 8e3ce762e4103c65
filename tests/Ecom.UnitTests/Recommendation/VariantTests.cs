using System.Text;
using Ecom.Algorithms.Recommendation;
using Ecom.Api.Recommendation;
using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Merchandising;
using Ecom.Recommendation.Outcomes;
using Ecom.Recommendation.Placements;
using Ecom.Recommendation.Products;
using Ecom.Recommendation.Requests;
using Ecom.Recommendation.Rules;
using Ecom.Recommendation.Serving;
using Ecom.Recommendation.Visitors;

namespace Ecom.UnitTests.Recommendation;

public sealed class VariantTests
{
    private static readonly DateTimeOffset _now = DateTimeOffset.UnixEpoch;

    private static readonly RecommendationRequest _request = new()
    {
        Placement = new PlacementSettings { Sources = ["popular"] }.ToPlacement("home", 1),
        CustomerId = "ann",
        AnonymousId = null,
        Anchors = [],
        Count = 10,
    };

    private readonly Catalogue _catalogue = CreateCatalogue();

    public VariantTests() => _catalogue.Apply(
        [.. "cap-red-L cap-red-M cap-tan-S tee-red-L tee-red-S tee-tan-M".Split(' ').Select(Variant)]);

    [Fact]
    public void The_size_of_a_purchase_beats_that_of_the_page_which_beats_colour_and_sales()
    {
        _catalogue.Intern("tee-red-S").Sales = 5;
        var page = _request with { Anchors = ["cap-red-M"] };

        Assert.Equal("cap-red-L tee-red-S", Show(_request));
        Assert.Equal("tee-tan-M", Show(page));
        Assert.Equal("tee-red-L", Show(page, VisitorState.Encode(1, ["cap-red-L"], [], [])));
        Assert.Equal("tee-red-S", Show(page with { Filter = new() { Attributes = ["colour:red"] } }));
    }

    [Fact]
    public void A_returned_size_is_not_preferred()
    {
        var (page, bought) = (_request with { Anchors = ["cap-red-M"] }, VisitorState.Encode(1, ["cap-tan-S"], [], []));
        var kept = VisitorActivity.Append(bought, [], [(IdHash.Compute("cap-tan-S"), new(0, 0, 0))], []);

        Assert.Equal("tee-red-S", Show(page, kept));
        Assert.Equal("tee-tan-M", Show(page, VisitorActivity.Append(bought, [], [], [])));
    }

    [Fact]
    public void The_dates_of_every_parent_apply_until_they_are_removed()
    {
        _catalogue.Apply([Item("tee", "tops"), Item("tops", null) with { AvailableFrom = _now.AddDays(1) }]);
        Assert.Equal("cap-red-L", Show(_request));
        _catalogue.Apply([Item("tops", null), Item("cap", null) with { AvailableUntil = _now }]);
        Assert.Equal("tee-red-L", Show(_request));
        _catalogue.Apply([Item("cap", "cap") with { AvailableUntil = _now }]);
        Assert.Equal("cap-red-L tee-red-L", Show(_request));
    }

    [Fact]
    public void An_offered_variant_is_kept_or_else_replaced_by_the_closest()
    {
        Assert.Equal("tee-tan-M", Show(_request, offered: "tee-tan-M tee-red-S tee"));

        _catalogue.Apply([Variant("tee-tan-M") with { Stock = 0 }, Variant("tee-red-M")]);
        Assert.Equal("tee-red-M", Show(_request, offered: "tee-tan-M"));
    }

    [Theory]
    [InlineData("cap")]
    [InlineData("cap-red-M")]
    public void Every_exclusion_applies_to_the_whole_group(string id)
    {
        var cursor = new byte[PageCursor.GetLength(null, 1)];
        PageCursor.Write(null, [_catalogue.Intern(id)], cursor);
        string[] lists =
        [
            Show(_request with { Anchors = [id] }),
            Show(_request with { Exclude = [id] }),
            Show(_request with { Cursor = PageCursor.Parse(Encoding.UTF8.GetString(cursor)) }),
            Show(_request, VisitorState.Encode(1, [id], [], [])),
            Show(_request, VisitorState.Encode(1, [], [id], [])),
            Show(_request, VisitorState.Encode(1, [], [], [id])),
            Show(_request, VisitorState.Encode(1, [], [], [], 0, [(id, Interest.Wished)])),
        ];
        var shown = new RecentlyShown(TimeProvider.System);
        shown.Add("ann", [_catalogue.Intern(id)]);

        Assert.All(lists, list => Assert.Matches("^tee-[^ ]+$", list));
        Assert.NotEqual(0, shown.GetRecency("ann", _catalogue.Intern("cap-tan-S")));
    }

    [Fact]
    public void A_listed_parent_is_shown_only_if_it_is_a_product_of_its_own()
    {
        var (parent, soldOut) = (Item("mug", null), Item("mug-big", "mug") with { Stock = 0 });

        _catalogue.Apply([parent, soldOut]);
        Assert.Equal("", Show(_request, offered: "mug mug-big"));
        _catalogue.Apply([parent with { GroupId = "mug" }]);
        Assert.Equal("mug", Show(_request, offered: "mug-big"));
        _catalogue.Apply([parent, soldOut with { Active = false }]);
        Assert.Equal("mug", Show(_request, offered: "mug"));
    }

    [Fact]
    public void Rules_choose_among_variants_and_a_simulation_agrees()
    {
        Check("tee-red-S", For("tee-red-L") with { Exclude = true });
        Check("tee-red-S", For("tee-red-L") with { Boost = 0.5 });
        Check("tee-tan-M", For("tee-tan-M") with { Boost = 2 });
        Check("tee-tan-M", For("tee-red-S") with { Pin = 1 }, For("tee-tan-M") with { Pin = 2, Priority = 9 });
        Check("tee-red-S", For("tee") with { Pin = 1 }, For("tee-red-L") with { Exclude = true });
        _catalogue.Apply([Item("tan", "tee"), Item("sand", "tan"), Item("tee-tan-M", "sand")]);
        Check("tee-tan-M", For("tan") with { Boost = 2 });

        static RulePlan For(string id) => new() { When = new() { Products = [id] }, ExpiresAt = _now.AddDays(1) };

        void Check(string expected, params RulePlan[] plans)
        {
            var rules = RuleSet.Compile(
                plans.Select((plan, at) => new Rule
                {
                    Number = at, Version = 1, State = "active", Plan = plan, ChangedBy = "test", ChangedAt = _now,
                }),
                "home");
            string[] logged = ["cap-red-M", "tee-red-L"];
            var sample = new ResponseSample
            {
                AnswerId = "", Placement = "home", IsKnown = true, Shown = logged, Candidates = logged, Sources = [],
                Clicked = [],
            };

            Assert.Equal(expected, Show(_request with { Rules = rules }, offered: "tee"));
            Assert.Equal(["cap-red-M", expected], RuleSimulator.Replay(rules, sample, _catalogue, _now).Order());
        }
    }

    [Fact]
    public void Any_sequence_of_regroupings_gives_the_same_catalogue_as_a_fresh_load()
    {
        var (random, newest) = (new Random(1), new Dictionary<string, CatalogueProduct>());
        var running = CreateCatalogue();
        for (var step = 0; step < 500; step++)
        {
            // These include chains, cycles, and parents that are never sent.
            CatalogueProduct[] batch = [.. Enumerable.Range(0, random.Next(1, 4)).Select(_ =>
                Item($"p{random.Next(12)}", random.Next(5) == 0 ? null : $"p{random.Next(15)}"))];
            Array.ForEach(batch, product => newest[product.ProductId] = product);
            running.Apply(batch);
            var fresh = CreateCatalogue();
            fresh.Apply([.. newest.Values]);

            Assert.Equal(Describe(fresh), Describe(running));
            Assert.Equal(newest.Keys.Order(StringComparer.Ordinal), running.Sent.Select(product => product.Id));
            Assert.Equal(running.Sent.Select(one => one.Group).Distinct().Order(SortedProducts.ById), running.Groups);
        }

        static IEnumerable<string> Describe(Catalogue catalogue) => catalogue.Groups.Select(
            group => $"{group.Id}: {string.Join(' ', group.Variants.Select(variant => variant.Id))}");
    }

    [Fact]
    public void Bestsellers_that_share_baskets_by_chance_are_not_bought_together()
    {
        // Forty products sell independently, except that every second buyer of 30 also takes 31.
        var random = new Random(1);
        var lines = Enumerable.Range(0, 5_000).SelectMany(basket => Enumerable.Range(0, 40)
            .Where(item => random.NextDouble() < 0.8 / (item + 2))
            .SelectMany(IEnumerable<int> (item) => item == 30 && basket % 2 == 0 ? [30, 31] : [item])
            .Distinct().Select(item => (basket, item))).ToArray();
        var counts = CoPurchase.Fit(
            Interactions.Create(5_000, 40, [.. lines.Select(one => one.basket)], [.. lines.Select(one => one.item)]),
            [.. Enumerable.Range(0, 40).Select(item => $"{item}")],
            new CoPurchaseOptions { MinTogether = 3 });
        var all = Enumerable.Range(0, 40).Select(counts.GetPartners).ToArray();

        Assert.InRange(all.Sum(partners => partners.Count), 500, 1_000);
        Assert.InRange(all.Sum(partners => CoPurchaseLists.KeepSignificant(partners).Count), 2, 6);
        Assert.Equal(31, CoPurchaseLists.KeepSignificant(all[30])[0].Item);
    }

    private string Show(RecommendationRequest request, byte[]? state = null, string offered = "cap tee")
    {
        var candidates = Candidates.Begin(_catalogue.Count);
        var values = VisitorValues.Nobody with { State = state };
        var retrieval = new CandidateRetrieval(request, null, values, candidates, true)
        {
            Now = _now,
            ExcludeSeen = true,
        };
        retrieval.FromCatalogue([.. offered.Split(' ').Select(_catalogue.Intern)], 10, request.Filter);
        retrieval.ChooseVariants([.. Enumerable.Range(0, candidates.Count)], _catalogue);
        return string.Join(' ', candidates.Items.ToArray().Select(candidate => candidate.Product.Id));
    }

    private static Catalogue CreateCatalogue() => new();

    private static CatalogueProduct Variant(string id) =>
        Item(id, id[..3]) with { Attributes = [$"colour:{id[4..7]}", $"Größe:{id[8..]}"] };

    private static CatalogueProduct Item(string id, string? group) =>
        new() { ProductId = id, Version = 1, Name = id, GroupId = group, Active = true, Stock = 1 };
}
