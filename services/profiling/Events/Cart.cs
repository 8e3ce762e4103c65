namespace Ecom.Profiling.Events;

/// <summary>A customer's cart, which results from applying their cart events in the order of their times.</summary>
internal sealed class Cart
{
    public const string Added = "Product Added";
    public const string Removed = "Product Removed";
    public const string Viewed = "Cart Viewed";

    /// <summary>The names of the cart events as a SQL array, in the order that applies at equal times.</summary>
    public const string EventNames = $"array['{Added}', '{Removed}', '{Viewed}', 'Checkout Started']";

    /// <summary>How long after an order the steps that led to it may be dated, because clocks differ.</summary>
    public const string ClockSkew = "interval '2 minutes'";

    private const int MaxQuantity = 1_000_000;

    /// <summary>How long a cart stays open after its last event.</summary>
    public static TimeSpan Lifetime { get; } = TimeSpan.FromDays(30);

    /// <summary>The units of each product, and the last unit price with which it was added.</summary>
    public Dictionary<string, (int Quantity, long? Price)> Lines { get; private set; } = [];

    public DateTimeOffset UpdatedAt { get; private set; }

    public void Apply(string name, DateTimeOffset at, string? product, int quantity, long? price, string[]? products)
    {
        if (at - UpdatedAt > Lifetime)
        {
            Lines.Clear();
        }

        UpdatedAt = at;
        if (name == Viewed && products is not null)
        {
            Lines = products.Distinct().ToDictionary(id => id, id => Lines.GetValueOrDefault(id, (1, null)));
        }
        else if (name is Added or Removed && product is not null)
        {
            Lines.Remove(product, out var line);
            var units = (long)line.Quantity + (name == Added ? quantity : -quantity);
            if (units > 0)
            {
                Lines[product] = ((int)Math.Min(units, MaxQuantity), name == Added ? price ?? line.Price : line.Price);
            }
        }
    }
}
