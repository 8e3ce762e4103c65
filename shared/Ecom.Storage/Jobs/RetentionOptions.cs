using System.ComponentModel.DataAnnotations;

namespace Ecom.Storage.Jobs;

/// <summary>The <c>Retention</c> configuration section, validated at startup.</summary>
public sealed class RetentionOptions
{
    /// <summary>Name of the section.</summary>
    public const string Section = "Retention";

    /// <summary>
    /// The days that an inbox row is retained after its message was processed. It must exceed the longest time between
    /// processing and redelivery, which is seconds while consumers run. Rows of parked messages are not pruned.
    /// </summary>
    [Range(1, 3_650)]
    public int InboxDays { get; init; } = 14;

    /// <summary>
    /// The days that a failed message is retained after it was replayed or discarded. Parked messages are not pruned.
    /// </summary>
    [Range(1, 3_650)]
    public int FailedDays { get; init; } = 30;
}
