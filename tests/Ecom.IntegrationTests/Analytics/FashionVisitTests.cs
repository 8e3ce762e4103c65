using Ecom.Analytics.Messages;
using Ecom.Analytics.Visits;
using Ecom.Cli.Simulator.Fashion;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Catalogue;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Orders;
using Ecom.Ingestion.Cleaning;
using Ecom.Ingestion.Envelopes;
using Ecom.Ingestion.Events;
using Ecom.Ingestion.Vocabulary;
using Ecom.Messaging;
using Ecom.Shops.Privacy;
using Xunit;

namespace Ecom.IntegrationTests.Analytics;

/// <summary>The fashion shop's events, in random order, give its true visits and reveal its weak products.</summary>
public sealed class FashionVisitTests(AnalyticsFixture analytics) : AnalyticsTest(analytics)
{
    private const string Period = "from=2024-09-15&to=2025-12-31";

    private static readonly Dictionary<string, string> _channels = new()
    {
        ["none"] = "direct",
        ["organic"] = "organic_search",
        ["cpc"] = "paid_shopping",
    };

    [Fact]
    public async Task Shuffled_events_give_the_true_visits_searches_and_products()
    {
        var shop = FashionShop.Generate(new FashionOptions { Customers = 600, Days = 300 }, new DateOnly(2025, 7, 15));
        var truth = shop.Truth.Visits.ToDictionary(visit => visit.SessionId);

        // The truth leaves out the visits of fraudsters.
        object[] messages = [.. Read(shop).Where(message =>
            ((message as Interaction)?.Source ?? (message as OrderPlaced)?.Source) is not { } source
            || truth.ContainsKey(source.SessionId!))];
        new Random(1).Shuffle(messages);
        foreach (var chunk in messages.Chunk(messages.Length / 60))
        {
            var recorded = new InteractionsRecorded { Interactions = [.. chunk.OfType<Interaction>()] };
            await Analytics.Get<VisitWriter>().WriteAsync([(new InboxEntry("", Guid.NewGuid()), recorded)], default);
            await Analytics.Get<SalesWriter>().WriteAsync([.. chunk.Where(one => one is not Interaction)], default);
        }

        Interaction[] events = [.. messages.OfType<Interaction>().OrderBy(item => item.OccurredAt)];
        var stored = await Analytics.QueryAsync<string>("""
            select concat_ws(' ', anonymous_id, channel, campaign, device, step) from visits
            """);
        Assert.Equal(JoinQuickReturns(events, truth).Select(Describe).Order(), stored.Order());

        var searches = (await Analytics.GetAsync($"/v1/searches?{Period}")).GetProperty("totals");
        Assert.Equal(events.Count(item => item.Query is not null), searches.GetProperty("searches").GetInt32());
        Assert.Equal(events.Count(item => item.ResultCount == 0), searches.GetProperty("withoutResults").GetInt32());

        var rare = (await Analytics.GetAsync($"/v1/products/rarely-bought?{Period}")).GetProperty("rows")[0];
        var returned = (await Analytics.GetAsync($"/v1/products/often-returned?{Period}&significant=true"))
            .GetProperty("rows")[0];
        Assert.Equal(
            shop.Truth.Orders.Where(order => order.EditedAt is null).SelectMany(order => order.Returned)
                .Where(line => line.Variant.Style.Group == returned.GetProperty("groupId").GetString())
                .Sum(line => line.Quantity),
            returned.GetProperty("returned").GetInt32());
        Assert.Equal("leather-jacket", rare.GetProperty("groupId").GetString());
        Assert.Equal("wrap-dress", returned.GetProperty("groupId").GetString());
        Assert.Equal(
            events.Count(item => item.Kind == InteractionKind.ProductViewed
                && shop.Truth.Variants[item.ProductId!].Style.Group == "leather-jacket"),
            rare.GetProperty("views").GetInt32());
    }

    // The simulator counts a new visit even if the browser returns within 30 minutes.
    private static List<(string Browser, List<VisitTruth> Parts)> JoinQuickReturns(
        Interaction[] events, Dictionary<string, VisitTruth> truth)
    {
        List<(string Browser, List<VisitTruth> Parts)> visits = [];
        foreach (var browser in events.GroupBy(item => item.AnonymousId!))
        {
            var last = DateTimeOffset.MinValue;
            foreach (var item in browser)
            {
                if (item.OccurredAt >= last.AddMinutes(30))
                {
                    visits.Add((browser.Key, []));
                }

                visits[^1].Parts.Add(truth[item.Source.SessionId!]);
                last = item.OccurredAt;
            }
        }

        Assert.InRange(visits.Count, 0.99 * truth.Count, truth.Count);
        return visits;
    }

    private static string Describe((string Browser, List<VisitTruth> Parts) visit)
    {
        var channel = visit.Parts.Find(part => part.Channel != Channel.Direct)?.Channel ?? Channel.Direct;
        return $"{visit.Browser} {_channels.GetValueOrDefault(channel.Medium, channel.Medium)} {channel.Campaign} "
            + $"{(visit.Parts[0].IsMobile ? "mobile" : "desktop")} {visit.Parts.Max(part => (int)part.Reached)}";
    }

    private static IEnumerable<object> Read(FashionHistory shop)
    {
        var (money, personal) = (new MoneyConverter("GBP", []), new PersonalData(new byte[32]));
        var (catalogue, receipt) = (new ProductIndex(), new Receipt("shop", Now));
        ProductChanged[] products =
        [
            .. shop.Truth.Variants.Values.Select(
                variant => ShopMessages.Product(variant.ProductId, Now) with { Group = variant.Style.Group }),
        ];
        catalogue.Add(products);
        var reader = new EventReader(new EventVocabulary(money, personal, 100, [], catalogue), personal, 100_000, 16);

        // Reading alone does not apply edits, so the return of an exchanged size would not match its order.
        var edited = shop.Truth.Orders.Where(order => order.EditedAt is not null).Select(order => order.OrderId);
        return shop.Events.Select(one => reader.Read(one.Json.ToArray(), receipt).Message!)
            .Where(message => message is Interaction or OrderPlaced or OrderRefunded or CustomerIdentified)
            .Where(message => message is not OrderRefunded refund || !edited.Contains(refund.OrderId!))
            .Concat(products);
    }
}
