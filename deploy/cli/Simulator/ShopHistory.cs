namespace Ecom.Cli.Simulator;

/// <summary>The result of a simulation.</summary>
public sealed record ShopHistory
{
    /// <summary>The catalogue as it is at the end.</summary>
    public required IReadOnlyList<ShopProduct> Products { get; init; }

    /// <summary>The same as objects for <c>PUT /v1/products/bulk</c>, UTF-8; empty if the shop keeps its own.</summary>
    public required IReadOnlyList<ReadOnlyMemory<byte>> Catalogue { get; init; }

    /// <summary>The events, in chronological order.</summary>
    public required IReadOnlyList<ShopEvent> Events { get; init; }

    /// <summary>The ground truth.</summary>
    public required ShopTruth Truth { get; init; }

    /// <summary>Returns this shop's products and registered customers as the basis for further simulation.</summary>
    public ImportedShop AsImportedShop() =>
        new() { Products = Products, CustomerIds = [.. Truth.CustomerKinds.Keys.Order(StringComparer.Ordinal)] };
}

/// <summary>An existing shop for which the simulator generates the data that its history is missing.</summary>
public sealed record ImportedShop
{
    /// <summary>The products on sale; at least one. Their stock is ignored and generated.</summary>
    public required IReadOnlyList<ShopProduct> Products { get; init; }

    /// <summary>Ids of known customers; at least one.</summary>
    public required IReadOnlyList<string> CustomerIds { get; init; }

    /// <summary>Whether the shop already has stock and costs, so that no catalogue is generated for it.</summary>
    public bool KeepsCatalogue { get; init; }
}

/// <summary>The options for simulating activity on top of an imported shop.</summary>
public sealed record OnTopOptions
{
    /// <summary>The random seed. Default 1.</summary>
    public int Seed { get; init; } = 1;

    /// <summary>Days before the end that are filled, at least 1. Default 2.</summary>
    public int Days { get; init; } = 2;

    /// <summary>Visits a day of known customers, at least 1; a quarter as many anonymous on top. Default 300.</summary>
    public int VisitsPerDay { get; init; } = 300;

    /// <summary>The newsletter that brings these visits; null for the usual mix of channels.</summary>
    public string? Campaign { get; init; }

    /// <summary>Rings of accounts. Default 1.</summary>
    public int Rings { get; init; } = 1;

    /// <summary>Device farms. Default 1.</summary>
    public int DeviceFarms { get; init; } = 1;

    /// <summary>Bursts of card tests. Default 1.</summary>
    public int CardTestingBursts { get; init; } = 1;

    /// <summary>Single frauds, half of them stolen cards, half stolen accounts. Default 4.</summary>
    public int SingleFrauds { get; init; } = 4;

    /// <summary>Customers' own payments that they will dispute. Default 1.</summary>
    public int FriendlyFrauds { get; init; } = 1;

    /// <summary>The ISO 4217 currency of all prices. Default "GBP".</summary>
    public string Currency { get; init; } = "GBP";

    /// <summary>Whether events are marked as history. Default false: they raise alerts.</summary>
    public bool Backfill { get; init; }

    internal void Validate()
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(Days, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(VisitsPerDay, 1);
        ArgumentOutOfRangeException.ThrowIfNegative(Rings);
        ArgumentOutOfRangeException.ThrowIfNegative(DeviceFarms);
        ArgumentOutOfRangeException.ThrowIfNegative(CardTestingBursts);
        ArgumentOutOfRangeException.ThrowIfNegative(SingleFrauds);
        ArgumentOutOfRangeException.ThrowIfNegative(FriendlyFrauds);
    }
}
