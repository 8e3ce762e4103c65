namespace Ecom.Profiling.Storage;

/// <summary>What rules tell of a product.</summary>
internal sealed record RuleProduct
{
    public required string ProductId { get; init; }

    public required string Name { get; init; }

    /// <summary>A path such as "Home / Lights", or empty if the product has no category.</summary>
    public required string Category { get; init; }
}
