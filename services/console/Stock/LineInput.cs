namespace Ecom.Console.Stock;

/// <summary>The fields of a line that is being written.</summary>
public sealed class LineInput
{
    public Guid? LineId { get; init; }

    public string? ProductId { get; set; }

    public int? Quantity { get; set; }

    public long? UnitPrice { get; set; }

    public DateOnly? ExpectedOn { get; set; }
}
