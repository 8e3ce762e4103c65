namespace Ecom.Storage.Retention;

/// <summary>A class of personal data and its retention period.</summary>
/// <param name="Name">Identifies the class within its service.</param>
/// <param name="Description">What the class contains, and from when its period counts.</param>
public sealed record DataClass(string Name, string Description)
{
    /// <summary>How many days the data is kept, or null if there is no limit.</summary>
    public int? Days { get; init; }

    /// <summary>A period in days that suits most shops, or null if the default does.</summary>
    public int? RecommendedDays { get; init; }

    /// <summary>The shortest period in days that can be set through the API.</summary>
    public int MinDays { get; init; } = 1;

    /// <summary>The setting that changes the period, if the configuration controls it.</summary>
    public string? Setting { get; init; }

    /// <summary>Whether the period can be set through the API.</summary>
    public bool IsEditable { get => field || Prune is not null; init; }

    internal Func<DateTimeOffset, CancellationToken, Task>? Prune { get; init; }
}
