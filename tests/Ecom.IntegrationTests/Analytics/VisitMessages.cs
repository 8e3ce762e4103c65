using Ecom.Contracts;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Orders;

namespace Ecom.IntegrationTests.Analytics;

/// <summary>Creates the events of visits, at minutes after noon on the day before the tests' present.</summary>
internal static class VisitMessages
{
    public const int Day = 24 * 60;

    public static DateTimeOffset At(double minute) => AnalyticsFixture.Now.AddMinutes(minute - Day);

    public static Source Newsletter(string name) => new() { Campaign = new() { Name = name, Medium = "email" } };

    public static Interaction Page(string browser, double minute, string path = "/", Source? source = null) =>
        ShopMessages.Event(InteractionKind.PageViewed, browser, At(minute))
            with { PagePath = path, Source = source ?? new Source() };

    public static Interaction View(string browser, double minute, string product = "mug") =>
        ShopMessages.Event(InteractionKind.ProductViewed, browser, At(minute), product);

    public static Interaction Search(string browser, double minute, string query, int? results) =>
        ShopMessages.Event(InteractionKind.Searched, browser, At(minute)) with { Query = query, ResultCount = results };

    public static OrderPlaced Buy(string id, string? customer, double minute) =>
        ShopMessages.Order(id, customer, At(minute), ShopMessages.Line("mug", 1_250));

    /// <summary>Publishes messages one at a time: in order for seed 0, reversed for 1, or else shuffled.</summary>
    public static async Task PublishEachAsync(this AnalyticsFixture analytics, int seed, params object[] messages)
    {
        if (seed == 1)
        {
            Array.Reverse(messages);
        }
        else if (seed > 1)
        {
            new Random(seed).Shuffle(messages);
        }

        foreach (var message in messages)
        {
            await analytics.PublishAsync([message]);
        }
    }
}
