using Ecom.Import.Tables;

namespace Ecom.Import.Mappings;

/// <summary>What the user says of files beyond what stands in them.</summary>
public sealed record ReadingChoice
{
    /// <summary>What stands first in a date; null to find out.</summary>
    public DateOrder? Dates { get; init; }

    /// <summary>What stands before the fraction; null to find out.</summary>
    public char? Point { get; init; }

    /// <summary>Whether 1,001 in a column of such ids is 1001; null to ask.</summary>
    public bool? IdsAreNumbers { get; init; }

    /// <summary>Whether identical rows of an order count; null leaves it to the mapping.</summary>
    public RepeatedRows? RepeatedRows { get; init; }

    /// <summary>Encoding of text; null to find out.</summary>
    public string? Encoding { get; init; }

    /// <summary>Zone of times that state none.</summary>
    public TimeZoneInfo Zone { get; init; } = TimeZoneInfo.Utc;

    /// <summary>Currency of amounts that state none; null: the shop's.</summary>
    public string? Currency { get; init; }

    /// <summary>The shop's currency: among those with the same sign it is meant.</summary>
    public string? ShopCurrency { get; init; }
}

/// <summary>Something that a file leaves open and only its owner knows.</summary>
/// <param name="Text">The question, with a value that may be read in two ways.</param>
/// <param name="Option">The option that answers it.</param>
/// <param name="Answers">What the option takes.</param>
public sealed record OpenQuestion(string Text, string Option, IReadOnlyList<string> Answers);
