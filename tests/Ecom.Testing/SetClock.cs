namespace Ecom.Testing;

/// <summary>A clock that the test sets. Timers and delays still run in real time.</summary>
/// <param name="now">The initial time.</param>
public sealed class SetClock(DateTimeOffset now) : TimeProvider
{
    /// <summary>Gets or sets the current time.</summary>
    public DateTimeOffset Now { get; set; } = now;

    /// <inheritdoc />
    public override DateTimeOffset GetUtcNow() => Now;
}
