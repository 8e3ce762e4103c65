namespace Ecom.Storage.Audit;

/// <summary>A person's latest change to something that can affect sales, without its content.</summary>
public sealed record ConfigurationChange
{
    /// <summary>When the change was made.</summary>
    public required DateTimeOffset At { get; init; }

    /// <summary>The person's e-mail address.</summary>
    public required string Actor { get; init; }

    /// <summary>The kind and id of what changed, such as placement:home.</summary>
    public required string Subject { get; init; }

    /// <summary>The scopes that may see the change.</summary>
    public required IReadOnlyList<string> Scopes { get; init; }
}
