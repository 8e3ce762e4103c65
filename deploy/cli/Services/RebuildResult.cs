namespace Ecom.Cli.Services;

/// <summary>What a rebuild did.</summary>
internal sealed record RebuildResult
{
    public required string Service { get; init; }

    /// <summary>The generation that serves now; null where there are none.</summary>
    public long? Generation { get; init; }

    /// <summary>Records that it was filled from: events, payments, lists, or profiles.</summary>
    public required long Records { get; init; }

    /// <summary>From the request to the switch.</summary>
    public required double Seconds { get; init; }

    /// <summary>Entities compared bit for bit with the generation before; null if none were.</summary>
    public int? Compared { get; init; }

    public int? Differing { get; init; }
}
