namespace Ecom.Console.Customers.Reports;

/// <summary>A row of a heat map. A cell is null if it has no value.</summary>
public sealed record HeatRow(string Title, IReadOnlyList<HeatCell?> Cells);

/// <summary>A cell of a heat map. Its query selects its people in the customer list.</summary>
public sealed record HeatCell(double Heat, string Text, string Help, string? Query = null);
