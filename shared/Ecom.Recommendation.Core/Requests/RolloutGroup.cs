namespace Ecom.Recommendation.Requests;

/// <summary>A visitor's group in a rollout.</summary>
internal readonly record struct RolloutGroup(int Rollout, bool IsNewVersion);
