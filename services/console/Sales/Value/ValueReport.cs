namespace Ecom.Console.Sales.Value;

/// <summary>What Ecom earned in a period, as analytics reports it.</summary>
public sealed record ValueReport(
    DateOnly From,
    DateOnly To,
    ValueColumn Measured,
    ValueColumn Credited,
    ValueColumn Estimated,
    ValueColumn LostSales);

/// <summary>An amount in minor units, which is null if it is unknown. A measured one has an interval.</summary>
public abstract record ValueFigure
{
    public long? Amount { get; init; }

    public long? Low { get; init; }

    public long? High { get; init; }

    public bool? IncludesZero { get; init; }

    public string Method { get; init; } = "";

    public string? Note { get; init; }
}

public sealed record ValueColumn(bool IsAvailable, ValueItem[] Items) : ValueFigure;

public sealed record ValueItem(string Kind, string? Id, string Name, DateOnly? From, DateOnly? To) : ValueFigure;
