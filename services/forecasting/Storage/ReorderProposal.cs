using System.Text.Json.Serialization;

namespace Ecom.Forecasting.Storage;

/// <summary>A proposal to order stock, with what it rests on.</summary>
internal sealed record ReorderProposal
{
    public required Guid ProposalId { get; init; }

    public required string ProductId { get; init; }

    /// <summary>Null if the catalogue does not know the product.</summary>
    public string? Name { get; init; }

    /// <summary>Who sells it to the shop, if known.</summary>
    public string? Supplier { get; init; }

    /// <summary>The number of units to order.</summary>
    public required int Quantity { get; init; }

    /// <summary>What a unit costs, or did when ordered, in minor units of the base currency; null if unknown.</summary>
    public long? UnitCost { get; init; }

    /// <summary>What the units that are proposed, or were ordered, cost together; null if unknown.</summary>
    public long? Value =>
        UnitCost is { } cost ? long.CreateSaturating((Int128)cost * (OrderedQuantity ?? Quantity)) : null;

    /// <summary>Units that were missing, before the supplier's minimum and packs.</summary>
    public int? Needed { get; init; }

    /// <summary>Why that many, or why none any more.</summary>
    public string Reason => ReorderReason.Of(this);

    /// <summary>Units on hand when it was last revised.</summary>
    public required int Stock { get; init; }

    /// <summary>Units of earlier proposals that were on their way then.</summary>
    public int UnderWay { get; init; }

    /// <summary>Units of earlier orders that should have come by then and do not count any more.</summary>
    [JsonPropertyName("lateUnits")]
    public int Late { get; init; }

    /// <summary>The units kept in reserve against uncertain demand and late deliveries.</summary>
    public required double SafetyStock { get; init; }

    /// <summary>The stock level, in units, at which an order is due.</summary>
    public required double ReorderPoint { get; init; }

    /// <summary>The stock level, in units, that an order restores.</summary>
    public required double OrderUpTo { get; init; }

    /// <summary>The number of days from an order to its arrival.</summary>
    public required int LeadTimeDays { get; init; }

    /// <summary>The target probability, from 0 to 1, that the stock lasts until the next delivery.</summary>
    public required double ServiceLevel { get; init; }

    /// <summary>The last day that stock and this order are expected to last.</summary>
    public DateOnly? LastsUntil { get; init; }

    /// <summary>The last day of sale of what is bought once; null of all else.</summary>
    public DateOnly? LastDay { get; init; }

    /// <summary>Units of unusually large orders that the forecast leaves out; null without any.</summary>
    public int? UnitsSetAside { get; init; }

    /// <summary>open, accepted, dismissed or no_longer_due.</summary>
    public required string State { get; init; }

    public required DateTimeOffset ProposedAt { get; init; }

    public DateTimeOffset? DecidedAt { get; init; }

    /// <summary>Client of the key that decided.</summary>
    public string? DecidedBy { get; init; }

    /// <summary>Units that were ordered; null unless it was accepted.</summary>
    public int? OrderedQuantity { get; init; }

    /// <summary>When they are expected; null unless it was accepted.</summary>
    public DateTimeOffset? ExpectedAt { get; init; }

    /// <summary>Units of them that have come.</summary>
    public int ReceivedQuantity { get; init; }

    /// <summary>placed, partly_received, received or cancelled; null unless it was accepted.</summary>
    public string? OrderState { get; init; }

    /// <summary>Days until an order placed at the next look at the stock would be there.</summary>
    [JsonIgnore]
    public int? DaysToLast { get; init; }

    /// <summary>Stock when it was withdrawn; null if that was unknown.</summary>
    [JsonIgnore]
    public int? WithdrawnStock { get; init; }

    [JsonIgnore]
    public int? WithdrawnUnderWay { get; init; }

    /// <summary>Units at which an order was due then; null if nothing was expected to sell.</summary>
    [JsonIgnore]
    public int? WithdrawnDueAt { get; init; }

    /// <summary>Null if it was withdrawn before that was kept.</summary>
    [JsonIgnore]
    public bool? WithdrawnOnSale { get; init; }
}
