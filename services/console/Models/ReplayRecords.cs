namespace Ecom.Console.Models;

/// <summary>How well the placements would have served the visits and orders of a held-back period.</summary>
public sealed record Replay(DateTimeOffset From, DateTimeOffset To, ReplayRow[] Rows);

/// <summary>One placement in one situation. The gain is the hit rate minus that of the best baseline.</summary>
public sealed record ReplayRow(
    string Placement,
    string Task,
    string Targets,
    int Cases,
    int Visitors,
    ReplayScore Served,
    ReplayScore? SignedOut,
    Dictionary<string, ReplayScore> Baselines,
    string? BestBaseline,
    double? GainLow,
    double? GainHigh,
    string Verdict)
{
    public bool HasTooFew => Verdict == "too-few";

    public ReplayScore? Best => Baselines.GetValueOrDefault(BestBaseline ?? "");
}

public sealed record ReplayScore(double HitRate, double Mrr, double Coverage);
