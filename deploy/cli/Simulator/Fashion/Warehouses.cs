namespace Ecom.Cli.Simulator.Fashion;

/// <summary>The stock of the two warehouses. An order ships from the nearer one, and the other helps out.</summary>
internal sealed class Warehouses(FashionOptions options, Assortment assortment)
{
    private readonly int[] _leeds = new int[assortment.Variants.Count];
    private readonly int[] _venlo = new int[assortment.Variants.Count];
    private readonly int[] _expected = new int[assortment.Variants.Count];
    private readonly PriorityQueue<(int Product, int Units), DateOnly> _arrivals = new();

    public int GetStock(int product, DateOnly day) => IsBlocked(product, day) ? 0 : _leeds[product] + _venlo[product];

    public Dictionary<string, int> GetStockByLocation(int product, DateOnly day) => new()
    {
        ["leeds"] = IsBlocked(product, day) ? 0 : _leeds[product],
        ["venlo"] = IsBlocked(product, day) ? 0 : _venlo[product],
    };

    /// <summary>Returns the units on hand and on their way.</summary>
    public int GetPosition(int product) => _leeds[product] + _venlo[product] + _expected[product];

    public bool CanShip(IEnumerable<CartLine> lines, DateOnly day) => ToParts(lines)
        .GroupBy(part => part.Product, part => part.Units).All(units => units.Sum() <= GetStock(units.Key, day));

    public void Ship(Session session)
    {
        var (near, far) = session.Customer.Country is "GB" or "US" ? (_leeds, _venlo) : (_venlo, _leeds);
        foreach (var (product, units) in ToParts(session.Cart))
        {
            var taken = Math.Min(units, near[product]);
            near[product] -= taken;
            far[product] -= units - taken;
        }
    }

    /// <summary>Schedules a delivery or a return.</summary>
    public void Expect(int product, int units, DateOnly day)
    {
        _expected[product] += units;
        _arrivals.Enqueue((product, units), day);
    }

    /// <summary>Shelves what has arrived by the start of a day, and returns these products.</summary>
    public HashSet<int> Receive(DateOnly day)
    {
        var received = new HashSet<int>();
        while (_arrivals.TryPeek(out _, out var due) && due <= day)
        {
            var (product, units) = _arrivals.Dequeue();
            _expected[product] -= units;
            _venlo[product] += units / 2;
            _leeds[product] += units - (units / 2);
            received.Add(product);
        }

        return received;
    }

    private bool IsBlocked(int product, DateOnly day) =>
        options.Has(IncidentKind.StockOut, day, assortment.Variants[product].Style.Group);

    private IEnumerable<(int Product, int Units)> ToParts(IEnumerable<CartLine> lines) =>
        from line in lines
        from part in assortment.GetParts(line.Product)
        select (part.Product, part.Quantity * line.Quantity);
}
