using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Orders;
using Ecom.Contracts.Payments;
using Ecom.Features;
using Ecom.Features.Payments;
using Ecom.Fraud.Features;

namespace Ecom.IntegrationTests.Fraud;

/// <summary>An import of views, payments, orders and disputes of customers who share devices and domains.</summary>
internal sealed class SyntheticHistory
{
    private readonly Random _random = new(7);
    private readonly List<(DateTimeOffset At, object Message)> _events = [];

    public SyntheticHistory(DateTimeOffset start, int payments)
    {
        for (var number = 0; number < payments; number++)
        {
            var at = start.AddMinutes(90 * number).AddSeconds(_random.Next(3_000));
            var customer = _random.Next(150);
            var payment = FraudFixture.Payment($"past-{number}", $"past-c{customer}", $"d{_random.Next(120)}", at) with
            {
                EmailDomain = $"mail{customer % 3}.example",
                Succeeded = number % 11 != 0,
                Backfill = true,
            };
            _events.Add((at, payment));
            Add(at.AddMilliseconds(-_random.Next(1, 90_000_000)), time => CreateView(payment, time));
            Add(at.AddMilliseconds(2_001), time => CreateOrder(payment, time));
            if (number % 40 == 0)
            {
                Add(at.AddDays(3).AddMilliseconds(1), time => CreateDispute(payment, time));
            }
        }
    }

    /// <summary>Returns the messages, and the views within them, in random order.</summary>
    public object[] Shuffled()
    {
        object[] all = [.. _events.Select(one => one.Message)];
        _random.Shuffle(all);
        return
        [
            .. all.Where(message => message is not Interaction),
            .. all.OfType<Interaction>().Chunk(20).Select(views => new InteractionsRecorded { Interactions = views }),
        ];
    }

    /// <summary>Returns the vector of each payment when events are counted one by one in time order.</summary>
    public IEnumerable<(string PaymentId, NamedVector Vector)> VectorsInOrder()
    {
        var memory = new FeatureMemory(FraudFeatures.Set);
        var paid = new Dictionary<string, ShopEvent>();
        foreach (var (at, message) in _events.OrderBy(one => one.At))
        {
            if (message is PaymentAttempted payment)
            {
                var tried = paid[payment.PaymentId] = PaymentVector.ToEvent(payment);
                var states = PaymentVector.GetEntities(tried)
                    .Select(key => memory.Find(key) ?? new EntityState(FraudFeatures.Set, key.Kind));
                yield return (payment.PaymentId, PaymentVector.Compute(tried, [.. states], []));
            }

            memory.Add(message switch
            {
                PaymentAttempted attempt => paid[attempt.PaymentId],
                PaymentDisputed dispute => PaymentVector.ToLabelEvent(paid[dispute.PaymentId], fraud: true, at),
                OrderPlaced order => ShopEvents.From(order)[0],
                _ => ShopEvents.From((Interaction)message)[0],
            });
        }
    }

    private static Interaction CreateView(PaymentAttempted payment, DateTimeOffset at) => new()
    {
        EventId = Guid.NewGuid(),
        Kind = InteractionKind.ProductViewed,
        CustomerId = payment.CustomerId,
        ProductId = "tea",
        Source = payment.Source,
        OccurredAt = at,
        ReceivedAt = at,
        Backfill = true,
        PartitionKey = payment.PartitionKey,
    };

    private static OrderPlaced CreateOrder(PaymentAttempted payment, DateTimeOffset at) => new()
    {
        EventId = Guid.NewGuid(),
        OrderId = payment.OrderId!,
        CustomerId = payment.CustomerId,
        Lines = [new OrderLine { ProductId = "tea", Quantity = 1, UnitPrice = payment.Amount }],
        Total = payment.Amount,
        Source = payment.Source,
        PlacedAt = at,
        ReceivedAt = at,
        Backfill = true,
        PartitionKey = payment.PartitionKey,
    };

    private static PaymentDisputed CreateDispute(PaymentAttempted payment, DateTimeOffset at) => new()
    {
        EventId = Guid.NewGuid(),
        PaymentId = payment.PaymentId,
        DisputedAt = at,
        ReceivedAt = at,
        Backfill = true,
        PartitionKey = payment.PartitionKey,
    };

    private void Add(DateTimeOffset at, Func<DateTimeOffset, object> make) => _events.Add((at, make(at)));
}
