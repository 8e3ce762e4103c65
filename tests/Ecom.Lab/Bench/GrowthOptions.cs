namespace Ecom.Lab.Bench;

/// <summary>The two histories that are compared.</summary>
/// <param name="Events">Events of the short one.</param>
/// <param name="Times">The length of the long history as a multiple of the short one.</param>
/// <param name="Keep">Leaves both systems running.</param>
/// <param name="Resume">Adds to the long history that an earlier run kept.</param>
internal sealed record GrowthOptions(int Events, int Times, bool Keep, bool Resume);
