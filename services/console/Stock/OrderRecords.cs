namespace Ecom.Console.Stock;

/// <summary>A proposal to order a product. Amounts here and below are in minor units of the shop's currency.</summary>
public sealed record Proposal(
    Guid ProposalId,
    string ProductId,
    string? Name,
    string? Supplier,
    int Quantity,
    long? UnitCost,
    long? NetRevenueAtRisk,
    int Stock,
    int UnderWay,
    int BackOrders,
    int LateUnits,
    DateOnly? OrderBy,
    string Reason,
    string? OrderNumber);

/// <summary>The open proposals of one supplier, or of the products without one.</summary>
public sealed record SupplierTotal(
    string? Supplier,
    int Proposals,
    long Value,
    int ProposalsWithoutCost,
    long OrderCosts,
    long NetRevenueAtRisk,
    string? Currency,
    long Shortfall);
