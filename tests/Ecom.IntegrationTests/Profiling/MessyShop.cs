using System.Text.Json;

namespace Ecom.IntegrationTests.Profiling;

/// <summary>
/// Writes a shop's raw events, with guests who sign in later, duplicates, aliases, cancellations, returns and
/// withdrawn consent. No event is close to the edge of a template's window.
/// </summary>
internal sealed class MessyShop(DateTimeOffset now)
{
    private static readonly string[] _durables =
        ["shirt-s", "shirt-m", .. Enumerable.Range(0, 18).Select(n => $"p{n}")];

    private readonly Random _random = new(15);
    private readonly List<string> _events = [];

    public static object[] Products =>
    [
        .. _durables.Concat(["coffee-dark", "coffee-mild"]).Select(id => new
        {
            product_id = id,
            name = id,
            group = id.Contains('-') ? id.Split('-')[0] : null,
            category = id[0] == 'p' ? "Home / 12\" Plates" : "Other",
            price = 10,
        }),
    ];

    public IEnumerable<string> CreateEvents(int customers)
    {
        for (var number = 0; number < customers; number++)
        {
            var id = $"c{number}";
            Identify(id, hoursAgo: 0.1, granted: number % 9 != 0, number % 17 == 0 ? 0.5 : 400);
            if (number % 23 == 1)
            {
                Identify(id, hoursAgo: 0.05, granted: false, 400);
            }

            if (number % 8 != 0)
            {
                AddOrders(id, drinksCoffee: number % 4 == 1);
            }

            if (number % 3 == 0)
            {
                AddVisit(id);
            }

            if (number % 5 == 0)
            {
                Track(id, "Email Opened", (24 * _random.Next(180)) + 12, new { });
            }
        }

        return _events.Concat(_events.Where((_, index) => index % 20 == 0));
    }

    private void AddOrders(string id, bool drinksCoffee)
    {
        var day = _random.Next(2) == 0 ? _random.Next(50) : _random.Next(380);
        for (var left = _random.Next(1, 5); left > 0; left--)
        {
            var product = drinksCoffee ? Pick("coffee-dark", "coffee-mild") : Pick(_durables);
            var order = Order(id, (24 * day) + 12, product);
            if (_random.Next(12) is < 2 and var fate)
            {
                Track(id, fate == 0 ? "Order Cancelled" : "Order Refunded", (24 * day) + 6, new { order_id = order });
            }

            day += drinksCoffee ? _random.Next(24, 36) : _random.Next(1, 60);
        }
    }

    private void AddVisit(string id)
    {
        var (hours, product) = (Pick(0.3, 5, 50, 200), Pick("shirt-s", "p1"));
        var steps = new[] { Pick("Product Viewed", "Viewed Product"), "Product Added", "Checkout Started" };
        foreach (var name in steps.Take(_random.Next(1, 4)))
        {
            Track(id, name, hours -= 0.01, new { product_id = product, price = 10 });
        }

        switch (_random.Next(5))
        {
            case 0:
                Order(id, hours - 0.02, Pick("shirt-m", "p1"));
                break;
            case 1:
                Track(id, "Product Removed", hours - 0.02, new { product_id = product });
                break;
        }
    }

    private string Order(string id, double hoursAgo, string product)
    {
        var order = $"o{_events.Count}";
        Track(id, "Order Completed", hoursAgo, new
        {
            order_id = order,
            coupon = _random.Next(6) == 0 ? "TEN" : null,
            discount = _random.Next(6) == 0 ? 1 : 0,
            products = new[] { new { product_id = product, price = _random.Next(5, 90), quantity = 1 } },
        });
        return order;
    }

    private void Identify(string id, double hoursAgo, bool granted, double registeredDaysAgo) => Add(new
    {
        type = "identify",
        messageId = $"m{_events.Count}",
        userId = id,
        anonymousId = $"browser-{id}",
        timestamp = now.AddHours(-hoursAgo),
        traits = new
        {
            birthday = $"{Pick("1984", "0000", "-")}-{now.AddDays(_random.Next(-10, 30)):MM-dd}",
            createdAt = now.AddDays(-registeredDaysAgo),
            consents = new[] { new { purpose = "marketing", granted, at = now.AddDays(-registeredDaysAgo) } },
        },
    });

    // Every tenth customer is anonymous until the identify event.
    private void Track(string id, string name, double hoursAgo, object properties) => Add(new
    {
        type = "track",
        @event = name,
        messageId = $"m{_events.Count}",
        userId = id.EndsWith('3') ? null : id,
        anonymousId = id.EndsWith('3') ? $"browser-{id}" : null,
        timestamp = now.AddHours(-hoursAgo),
        properties,
    });

    private void Add(object sent) => _events.Add(JsonSerializer.Serialize(sent));

    private T Pick<T>(params T[] choices) => choices[_random.Next(choices.Length)];
}
