namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>
/// The part of the demo shop that a test changes. Tests of one lane run in turn, and the lanes run concurrently.
/// </summary>
public enum Lane
{
    Fraud,
    Planning,
    Recommendations,
    People,

    /// <summary>Runs after the lanes above, with the shop to itself. This is the default.</summary>
    Alone,

    /// <summary>Runs at the end, and may leave the shop in any state.</summary>
    Last,
}

/// <summary>Assigns a test of the demo shop, or all tests of a class, to a lane.</summary>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Method)]
public sealed class LaneAttribute(Lane lane) : Attribute
{
    public Lane Lane => lane;
}
