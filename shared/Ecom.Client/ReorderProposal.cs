namespace Ecom.Client;

/// <summary>An order that is due.</summary>
/// <param name="ProposalId">To accept it by.</param>
/// <param name="ProductId">The product.</param>
/// <param name="Name">Its name; null if the catalogue does not know it.</param>
/// <param name="Supplier">Who sells it to the shop; null if unknown.</param>
/// <param name="Quantity">Units to order.</param>
/// <param name="Stock">Units on hand.</param>
/// <param name="UnderWay">Units of earlier orders that have not come.</param>
/// <param name="State">open, accepted, dismissed or no_longer_due.</param>
public sealed record ReorderProposal(
    Guid ProposalId,
    string ProductId,
    string? Name,
    string? Supplier,
    int Quantity,
    int Stock,
    int UnderWay,
    string State)
{
    /// <summary>Why it is due, or no longer is, in words; null from a service that does not say.</summary>
    public string? Reason { get; init; }

    /// <summary>What a unit costs, or did when ordered, in minor units of the base currency; null if unknown.</summary>
    public long? UnitCost { get; init; }

    /// <summary>What the units that are proposed, or were ordered, cost together; null if unknown.</summary>
    public long? Value { get; init; }

    /// <summary>Units that were missing, before the supplier's minimum and packs.</summary>
    public int? Needed { get; init; }

    /// <summary>Units of earlier orders that should have come and do not count any more.</summary>
    public int LateUnits { get; init; }

    /// <summary>The part of the reorder point that guards against errors and late deliveries.</summary>
    public double SafetyStock { get; init; }

    /// <summary>Stock at which an order is due.</summary>
    public double ReorderPoint { get; init; }

    /// <summary>Stock that an order should lead to.</summary>
    public double OrderUpTo { get; init; }

    /// <summary>Days from an order to its arrival.</summary>
    public int LeadTimeDays { get; init; }

    /// <summary>Probability that the stock lasts until the next delivery.</summary>
    public double ServiceLevel { get; init; }

    /// <summary>The last day that stock and this order are expected to last.</summary>
    public DateOnly? LastsUntil { get; init; }

    /// <summary>The last day of sale of what is bought once; null for all else.</summary>
    public DateOnly? LastDay { get; init; }

    /// <summary>Units of unusually large orders that the forecast leaves out; null without any.</summary>
    public int? UnitsSetAside { get; init; }

    /// <summary>When it was proposed.</summary>
    public DateTimeOffset ProposedAt { get; init; }

    /// <summary>When it was accepted, dismissed or withdrawn.</summary>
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
}

/// <summary>The orders that are due with one supplier. Amounts are minor units of the base currency.</summary>
/// <param name="Supplier">Null for the products that have none.</param>
/// <param name="Name">For people.</param>
/// <param name="Proposals">Open proposals.</param>
/// <param name="Units">Their units.</param>
/// <param name="Value">What the goods cost, as far as that is known.</param>
/// <param name="ProposalsWithoutCost">Proposals that the value leaves out: the cost of a unit is unknown.</param>
/// <param name="OrderCosts">What placing the orders costs on top, one per proposal, as far as that is known.</param>
public sealed record DueWithSupplier(
    string? Supplier, string? Name, int Proposals, long Units, long Value, int ProposalsWithoutCost, long OrderCosts);
