using Ecom.Recommendation.Experiments;
using Ecom.Recommendation.Lists;

namespace Ecom.Recommendation.Placements;

/// <summary>An answer without its products.</summary>
internal readonly ref struct AnswerHead
{
    public string Id { get; init; }

    /// <summary>Null outside experiments.</summary>
    public required Arm? Arm { get; init; }

    /// <summary>The placement's name: letters, digits and hyphens.</summary>
    public required ReadOnlySpan<byte> Placement { get; init; }

    public required bool Personalised { get; init; }

    /// <summary>Name of the visitor's segment; empty if unknown.</summary>
    public ReadOnlySpan<byte> Segment { get; init; }

    public required ServedModel? Model { get; init; }

    public required double ModelAgeSeconds { get; init; }

    /// <summary>Empty if nothing is amiss.</summary>
    public required ReadOnlySpan<byte> DegradedBecause { get; init; }

    /// <summary>What became of the filter; empty without one.</summary>
    public required ReadOnlySpan<byte> Filtered { get; init; }

    public required int Fitting { get; init; }

    public required PageCursor? Cursor { get; init; }

    /// <summary>Parts of the question that changed nothing; null or empty without any.</summary>
    public IReadOnlyList<string>? Ignored { get; init; }
}
