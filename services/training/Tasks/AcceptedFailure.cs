namespace Ecom.Training.Tasks;

/// <summary>The last failure of a check that a run was told to ignore.</summary>
/// <param name="Name">The check.</param>
/// <param name="Version">The version that the run made.</param>
/// <param name="CheckedTo">The time of the newest row that was checked, in UTC.</param>
internal sealed record AcceptedFailure(string Name, int Version, DateTime CheckedTo);
