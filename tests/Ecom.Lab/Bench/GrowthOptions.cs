namespace Ecom.Lab.Bench;

/// <summary>The two histories that are compared.</summary>
/// <param name="Events">Events of the short one.</param>
/// <param name="Times">How many times as long the long one is.</param>
/// <param name="Keep">Leaves both systems running.</param>
/// <param name="Resume">Adds to the long history that an earlier run kept.</param>
internal sealed record GrowthOptions(int Events, int Times, bool Keep, bool Resume);
