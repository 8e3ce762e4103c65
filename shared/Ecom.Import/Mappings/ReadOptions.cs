namespace Ecom.Import.Mappings;

/// <summary>The user's options for reading files.</summary>
public sealed record ReadOptions
{
    /// <summary>Whether identical rows of an order count; null leaves it to the mapping.</summary>
    public RepeatedRows? RepeatedRows { get; init; }

    /// <summary>The time zone of times without one.</summary>
    public TimeZoneInfo Zone { get; init; } = TimeZoneInfo.Utc;

    /// <summary>The currency of amounts without one; null for the shop's currency.</summary>
    public string? Currency { get; init; }

    /// <summary>The shop's currency, which is preferred when a currency symbol is ambiguous.</summary>
    public string? ShopCurrency { get; init; }

    /// <summary>Returns the stored product that has an id or an alias; null if there is none.</summary>
    public Func<string, string?> FindProduct { get; init; } = _ => null;

    /// <summary>Answers by <see cref="FormatPrompt.Id"/>. An id without the file name applies to all files.</summary>
    public IReadOnlyDictionary<string, string> Answers { get; init; } = new Dictionary<string, string>();
}
