namespace Ecom.Console.Notifications;

/// <summary>A message that one replica has claimed for an attempt.</summary>
internal sealed record DueNotification
{
    public const string Test = "test";
    public const string PasswordLink = "password_link";

    public Guid Id { get; init; }

    public string? Email { get; init; }

    public string? Channel { get; init; }

    /// <summary>The name of a topic, or one of the constants.</summary>
    public required string Kind { get; init; }

    public required byte[] Content { get; init; }

    /// <summary>The number of attempts, including this one.</summary>
    public int Attempts { get; init; }

    public DateTimeOffset CreatedAt { get; init; }
}
