namespace Ecom.Training.Runs;

/// <summary>A page of runs.</summary>
internal sealed record RunPage
{
    public required IReadOnlyList<RunResponse> Runs { get; init; }

    /// <summary>Cursor of the next page; null at the end.</summary>
    public string? Next { get; init; }
}
