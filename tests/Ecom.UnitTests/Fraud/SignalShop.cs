using Ecom.Features;
using Ecom.Features.Payments;
using Ecom.Fraud.Features;

namespace Ecom.UnitTests.Fraud;

/// <summary>A shop in memory whose payments share nothing unless a test says so.</summary>
internal sealed class SignalShop
{
    private int _count;

    public DateTimeOffset Now { get; private set; } = new(2026, 3, 2, 12, 0, 0, TimeSpan.Zero);

    public FeatureMemory Memory { get; } = new(FraudFeatures.Set);

    public BaselineLearner Learner { get; } = new();

    public Baselines Baselines { get; set; } = Baselines.Prior;

    public ShopEvent Last { get; private set; } = null!;

    public void Wait(double days) => Now = Now.AddDays(days);

    /// <summary>Makes payments some minutes apart, and returns the vector of the last.</summary>
    public NamedVector Pay(Func<ShopEvent, int, ShopEvent> change, int times = 1, double minutes = 1)
    {
        NamedVector vector = null!;
        for (var at = 0; at < times; at++)
        {
            Now = Now.AddMinutes(minutes);
            var payment = change(Create(++_count), at);
            var states = PaymentVector.GetEntities(payment).Select(Memory.Find).OfType<EntityState>();
            vector = PaymentVector.Compute(payment, [.. states], [], baselines: Baselines);
            Last = PaymentVector.ToCounted(payment, vector, payment.IsBlocked == true, payment.IsStopped == true);
            Memory.Add(Last);
            Learner.Add(Last, vector);
            if (Last.IsBlocked == true)
            {
                Learner.Exclude(Last.Reference!);
            }
        }

        return vector;
    }

    public ShopEvent Dispute()
    {
        var label = PaymentVector.ToLabelEvent(Last, fraud: true, Now);
        Memory.Add(label);
        Learner.Exclude(Last.Reference!);
        return label;
    }

    private ShopEvent Create(int number) => new()
    {
        Kind = ShopEventKind.PaymentAttempted,
        Id = Guid.NewGuid(),
        AtMs = Now.ToUnixTimeMilliseconds(),
        Reference = $"payment{number}",
        Amount = 2_500,
        Customer = $"customer{number}",
        Card = $"card{number}",
        CardBin = $"{500_000 + number}",
        Email = $"email{number}",
        Device = $"device{number}",
        ShippingAddress = $"address{number}",
    };
}
