namespace Ecom.Console.Planning;

/// <summary>A proposed purchase order.</summary>
internal sealed record ProposedOrder(
    string ProductId,
    string? Name,
    string? Supplier,
    int Quantity,
    int Stock,
    int UnderWay,
    double ReorderPoint,
    string? Reason);

/// <summary>The orders that are due with one supplier. Amounts are in minor units of the base currency.</summary>
internal sealed record DueWithSupplier(
    string? Name, int Proposals, long Value, int ProposalsWithoutCost, long OrderCosts);

/// <summary>A product's stock compared with its expected sales.</summary>
internal sealed record StockState(
    string ProductId, string Name, string State, int Stock, double ExpectedPerDay, double? DaysOfCover);

/// <summary>A promotion, past or planned.</summary>
internal sealed record PlannedPromotion(
    string PromotionId, string Name, string? Category, string[]? Products, DateOnly FirstDay, DateOnly LastDay,
    double Discount);

/// <summary>The accuracy of earlier forecasts.</summary>
internal sealed record PastAccuracy(string Group, int Forecasts, double? Wape, double? PlainMeanWape, double? Bias);

/// <summary>The forecast of one product.</summary>
internal sealed record ProductPlan(
    string ProductId, string Method, DateOnly Origin, double Next28Days, PlanIntervals? Next28DaysIntervals,
    double ReorderPoint, double OrderUpTo, int? UnitsSetAside, IReadOnlyList<OneOffOrder>? OrdersSetAside);

/// <summary>An unusually large order that is excluded from a forecast.</summary>
internal sealed record OneOffOrder(string OrderId, DateOnly Day, int Units);

/// <summary>The 80% prediction interval of a total.</summary>
internal sealed record PlanIntervals(double Low80, double High80);

/// <summary>A product's price and cost, in minor units of the base currency.</summary>
internal sealed record ProductCost(string? Name, long? Price, long? Cost, long? ExpectedPrice, PriceEffect? Elasticity);

/// <summary>The price elasticity: the percentage change in demand when the price rises by 1%.</summary>
internal sealed record PriceEffect(double Expected, double Low95, double High95);
